import { fail, failRequest, format, groupBy, maxBy, type Run, type Step, skip, step, sum } from '#checks'
import { checkCausalPaths, describeWrite, formatKeyValue, getStoreHistory, getWritesByEntry } from '#stores'
import { createClockReader, formatStoreEntry, type Json, type StoreWrite } from '#trace'
import { explainMissing, getSize } from './explain.ts'
import {
  convergeWithinMs,
  findRestartBefore,
  getWrites,
  listQuietIntervals,
  listWinners,
  type QuietInterval,
} from './model.ts'

/** Leaves room for a hybrid clock, which runs ahead during a burst. */
const clockToleranceSeconds = 1

export const idleWindowMs = 20_000
const maxIdleGrowth = 2
/** Below this, one message more or less would decide the ratio. */
const freeIdleBytesPerSecond = 100

export const fairWithinMs = 3000

export function* timestampsFollowClock(run: Run) {
  const readClock = createClockReader(run.trace)
  for (const { operation, node, reply, arrival } of run.exchanges('write')) {
    const clock = readClock(node, arrival) / 1000
    if (typeof reply.ts === 'number' && Math.abs(reply.ts - clock) <= clockToleranceSeconds) continue
    yield failRequest(operation, {
      reason: 'wrong-timestamp',
      replyField: 'ts',
      message: `A write's ts should be within 1 s of its node's clock, which read ${Number(clock.toFixed(3))}. ${node} replied with ${format.value(reply.ts)}.`,
    })
  }
}

export const storesOnlyReceivedValues = (run: Run) => checkCausalPaths(run, getWritesByEntry(run))

export function* converges(run: Run, withinMs = convergeWithinMs) {
  const intervals = listQuietIntervals(run.plan, withinMs).filter(({ deadline }) => deadline <= run.endsAt)
  // Shrinking can produce such a plan, but the task promises that it doesn't happen.
  const hasEarlyCrash = run.plan.faults.some(
    (fault) =>
      fault.kind === 'crash' &&
      getWrites(run).some(({ received }) => received.at <= fault.at) &&
      !intervals.some(({ until }) => until === fault.at),
  )
  if (hasEarlyCrash) yield skip('a node crashed before the writes had to have spread')
  else if (intervals.length === 0) yield skip('the run ends before the convergence deadline')
  else for (const interval of intervals) yield* findMissingWinners(run, interval, withinMs)
}

const causeClauses: Partial<Record<QuietInterval['cause'], string>> = {
  write: 'the last write',
  partition: 'the partition healed',
  loss: 'message loss stopped',
  crash: 'the restart',
}

/** The oldest missing write is where replication went wrong. After a restart, the node's own writes say more. */
function* findMissingWinners(run: Run, interval: QuietInterval, withinMs: number) {
  const { deadline, cause } = interval
  const listStates = createStateReader(run, interval)
  const rank = (write: StoreWrite) => (findRestartBefore(run, write) ? 0 : 1)
  const winners = listWinners(run, deadline)
  for (const write of run.events('crash').length > 0 ? winners.sort((a, b) => rank(a) - rank(b)) : winners) {
    const { key, entryId } = write
    const wrong = listStates(key).filter(
      ({ value }) => value === undefined || formatStoreEntry(key, value) !== entryId,
    )
    const first = wrong.find(({ node }) => node === write.node) ?? wrong[0]
    if (first === undefined) continue
    const { node, value: actual, at } = first
    const restart = findRestartBefore(run, write)
    yield fail({
      reason: restart && node !== write.node ? 'write-after-restart-missing' : 'not-converged',
      message: `${format.time(withinMs)} after ${causeClauses[cause] ?? 'the last fault'}, every node should have ${formatKeyValue(write)}. ${node} had ${actual === undefined ? 'no value' : format.value(actual)} at ${format.time(at)}.`,
      at: deadline,
      key,
      // An entry ID only identifies events for an observed key.
      value: getStoreHistory(run).observedKeys.includes(key) ? entryId : undefined,
      nodes: [node],
      expected: write.value,
      actual,
      steps: [...describeRestart(run, write), ...explainMissing(run, { write, node, deadline })],
    })
  }
}

/** If the writer had restarted, what it wrote before may be why its peers ignore it now. */
function describeRestart(run: Run, write: StoreWrite): Step[] {
  const restart = findRestartBefore(run, write)
  if (restart === undefined) return []
  const earlier = getWrites(run).find(({ node, received }) => node === write.node && received.id < restart.id)
  return [...(earlier ? [describeWrite(earlier)] : []), step.fault(restart)]
}

type KeyState = { node: string; at: number; value: Json | undefined }

/** Returns what the nodes had for a key during the interval, as far as the observer or a client saw. */
function createStateReader(run: Run, { deadline, until }: QuietInterval): (key: string) => KeyState[] {
  const history = getStoreHistory(run)
  const reads = groupBy(
    run
      .requests('kv_read')
      .filter(({ invokedAt, reply }) => invokedAt >= deadline && reply && reply.at < until),
    ({ request }) => request.key,
  )
  const observe = (node: string, key: string): KeyState[] => {
    const spans = history.spans(node, key)
    const changes = spans.flatMap(({ endEvent }) => (endEvent?.kind === 'forget' ? endEvent.at : []))
    return [deadline, ...changes.filter((at) => deadline < at && at < until)].map((at) => ({
      node,
      at,
      value: spans.find(({ startEvent, endEvent }) => startEvent.at <= at && at < (endEvent?.at ?? Infinity))
        ?.value,
    }))
  }
  return (key) => [
    ...(history.observedKeys.includes(key) ? run.nodes.flatMap((node) => observe(node, key)) : []),
    ...(reads.get(key) ?? []).map(({ node, invokedAt, reply }) => ({
      node,
      at: invokedAt,
      value: reply?.body.value,
    })),
  ]
}

/** The messages sent in an interval, and their bytes per second and node. */
export function measureTraffic(run: Run, from: number, durationMs: number) {
  const messages = run.messages({ since: from }).filter(({ event }) => event.at < from + durationMs)
  return { messages, rate: sum(messages.map(getSize)) / run.nodes.length / (durationMs / 1000) }
}

export function* idlesCheaply(run: Run) {
  const [small, large] = listQuietIntervals(run.plan).map(({ deadline }) => ({
    keys: listWinners(run, deadline).length,
    ...measureTraffic(run, deadline, idleWindowMs),
  }))
  if (!small || !large) return
  const limit = Math.max(maxIdleGrowth * small.rate, freeIdleBytesPerSecond)
  const largest = maxBy(large.messages, getSize)
  if (large.rate <= limit || largest === undefined) return
  const [lagging] = converges(run)
  if (lagging) {
    yield skip("the replicas hadn't converged, so the nodes weren't idle")
    return
  }
  const { src, dest, body } = largest.event
  const formatRate = (rate: number) => `${format.count(Math.round(rate), 'byte')}/s`
  yield fail({
    reason: 'idle-traffic-grows',
    message: `An idle node sent ${formatRate(small.rate)} with ${format.count(small.keys, 'key')}, and ${formatRate(large.rate)} with ${format.number(large.keys)}. The limit is ${formatRate(limit)}. In ${format.time(idleWindowMs)}, the ${run.nodes.length} nodes sent ${format.count(sum(large.messages.map(getSize)), 'byte')}.`,
    at: run.endsAt,
    expected: Math.round(limit),
    actual: Math.round(large.rate),
    counted: { noun: 'message', messages: large.messages, sizeOf: getSize },
    steps: [
      step.event(
        largest.event,
        `${src} sent ${dest} the largest idle message, ${format.type(body.type)} with ${format.count(getSize(largest), 'byte')}.`,
      ),
    ],
  })
}

/** The last node has the backlog. Only the writes that compete with it are observed. */
export function* spreadsPastBacklog(run: Run) {
  const node = run.nodes.at(-1) as string
  const history = getStoreHistory(run)
  for (const write of getWrites(run).filter(({ key }) => history.observedKeys.includes(key))) {
    const deadline = write.received.at + fairWithinMs
    const hasWrite = history.spansOfEntry(node, write).some(({ startEvent }) => startEvent.at <= deadline)
    if (hasWrite || deadline > run.endsAt) continue
    yield fail({
      reason: 'write-starved',
      message: `${format.time(fairWithinMs)} after ${write.node} accepted ${formatKeyValue(write)}, ${node} didn't have it.`,
      at: deadline,
      value: write.entryId,
      nodes: [node],
      steps: explainMissing(run, { write, node, deadline }),
    })
  }
}
