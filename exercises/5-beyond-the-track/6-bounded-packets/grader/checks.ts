import {
  fail,
  failRequest,
  format,
  groupBy,
  maxBy,
  measureTrafficRate,
  type Run,
  type Step,
  skip,
  step,
  sum,
} from '#checks'
import { describeWrite, formatKeyValue, getStoreHistory } from '#stores'
import {
  createClockReader,
  formatStoreEntry,
  getMessageBytes,
  isOpenAt,
  type Json,
  type SentMessage,
  type StoreWrite,
} from '#trace'
import { explainMissing } from './explain.ts'
import {
  convergeWithinMs,
  findRestartBefore,
  getWrites,
  listQuietIntervals,
  listWinners,
  type QuietInterval,
  type TimedWrite,
} from './model.ts'

/** How far a write's `ts` may be from its node's clock. A hybrid clock runs ahead during a burst. */
const clockToleranceSeconds = 1

/** How long idle traffic is measured, starting at a convergence deadline. */
export const idleWindowMs = 20_000
/** The largest allowed ratio of a large store's idle traffic to a small store's. */
const maxIdleGrowth = 2
/** Idle traffic up to this rate always passes, because one message more or less would decide the ratio. */
const freeIdleBytesPerSecond = 100

/** The most that a node may send to repair one key. The whole store takes 35 to 60 kB, depending on its encoding. */
const maxRepairBytes = 20_000
/** Steady traffic may exceed its idle volume by this factor, because timers have jitter and counters gain digits. */
const steadyTolerance = 1.1

/** How soon a new write must reach a node that is still catching up on a backlog. */
export const fairWithinMs = 3000

export function* timestampsFollowClock(run: Run) {
  const readClock = createClockReader(run.trace)
  for (const { operation, node, reply, arrival } of run.exchanges('write')) {
    const clock = readClock(node, arrival) / 1000
    if (typeof reply.ts === 'number' && Math.abs(reply.ts - clock) <= clockToleranceSeconds) continue
    const roundedClock = Number(clock.toFixed(3))
    yield failRequest(operation, {
      reason: 'wrong-timestamp',
      replyField: 'ts',
      message:
        `A write's ts should be within 1 s of its node's clock, which read ${roundedClock}. ` +
        `${node} replied with ${format.value(reply.ts)}.`,
    })
  }
}

export function* converges(run: Run, withinMs = convergeWithinMs) {
  const intervals = listQuietIntervals(run.plan, withinMs).filter(({ deadline }) => deadline <= run.endsAt)
  // A crash is early if it follows a write without a quiet interval in which that write could spread.
  // The task promises that this doesn't happen, but shrinking can produce such a plan.
  const followsWrite = (at: number) => getWrites(run).some(({ received }) => received.at <= at)
  const endsQuietInterval = (at: number) => intervals.some(({ until }) => until === at)
  const hasEarlyCrash = run.plan.faults.some(
    (fault) => fault.kind === 'crash' && followsWrite(fault.at) && !endsQuietInterval(fault.at),
  )
  if (hasEarlyCrash) yield skip('a node crashed before the writes had to have spread')
  else if (intervals.length === 0) yield skip('the run ends before the convergence deadline')
  else {
    for (const interval of intervals) yield* findMissingWinners(run, interval, withinMs)
    for (const interval of intervals) yield* findOldTimestamps(run, interval, withinMs)
  }
}

const causeClauses: Partial<Record<QuietInterval['cause'], string>> = {
  write: 'the last write',
  partition: 'the partition healed',
  loss: 'message loss stopped',
  crash: 'the restart',
}

/**
 * Fails for each winning write that some node lacks during the interval. The oldest comes first, because that is where
 * replication went wrong. Writes that a node accepted after a restart go ahead of the rest, because they reveal more.
 */
function* findMissingWinners(run: Run, interval: QuietInterval, withinMs: number) {
  const { deadline, cause } = interval
  const listStates = createStateReader(run, interval)
  const rank = (write: StoreWrite) => (findRestartBefore(run, write) ? 0 : 1)
  const winners = listWinners(run, deadline)
  if (run.events('crash').length > 0) winners.sort((a, b) => rank(a) - rank(b))
  for (const write of winners) {
    const { key, entryId } = write
    const wrongStates = listStates(key).filter(
      ({ value }) => value === undefined || formatStoreEntry(key, value) !== entryId,
    )
    const example = wrongStates.find(({ node }) => node === write.node) ?? wrongStates[0]
    if (example === undefined) continue
    yield* findMisreportedTimestamps(run, key)
    const { node, value: actual, at } = example
    const restart = findRestartBefore(run, write)
    const causeClause = causeClauses[cause] ?? 'the last fault'
    const held = actual === undefined ? 'no value' : format.value(actual)
    const rival = findTiedWrite(run, write, actual, deadline)
    const missing = { write, node, deadline }
    const path = rival
      ? [describeTimedWrite(rival), ...explainMissing(run, missing, describeTimedWrite(write))]
      : explainMissing(run, missing)
    yield fail({
      reason: restart && node !== write.node ? 'write-after-restart-missing' : 'not-converged',
      message:
        `${format.time(withinMs)} after ${causeClause}, every node should have ${formatKeyValue(write)}. ` +
        `${node} had ${held} at ${format.time(at)}.` +
        (rival ? ` ${describeTie(write, rival)}` : ''),
      at: deadline,
      key,
      // An entry ID only identifies events for an observed key.
      value: getStoreHistory(run).observedKeys.includes(key) ? entryId : undefined,
      nodes: [node],
      expected: write.value,
      actual,
      steps: [...describeRestart(run, write), ...path],
    })
  }
}

/** The write that lost a tie with `winner`, if that is where the value `held` came from. */
function findTiedWrite(
  run: Run,
  winner: TimedWrite,
  held: Json | undefined,
  deadline: number,
): TimedWrite | undefined {
  if (held === undefined) return undefined
  const heldId = formatStoreEntry(winner.key, held)
  return getWrites(run).findLast(
    ({ entryId, ts, received }) => entryId === heldId && ts === winner.ts && received.at <= deadline,
  )
}

function describeTie(winner: TimedWrite, loser: TimedWrite): string {
  const rule =
    winner.node === loser.node
      ? `${winner.node} accepted both, so the later one wins`
      : `The higher node ID wins, and "${winner.node}" > "${loser.node}"`
  return `The two writes tie, because both replies had ts ${winner.ts}. ${rule}.`
}

const describeTimedWrite = (write: TimedWrite): Step =>
  step.decisive(describeWrite(write, ` and got ts ${write.ts}`))

/** The replies' timestamps decide which write should win. If a node stored another, then the replicas may be right. */
function* findMisreportedTimestamps(run: Run, key: string) {
  for (const write of getWrites(run).filter((other) => other.key === key)) {
    const { node, entryId, ts, received, operation } = write
    const stored = run.events('learn').find(({ cause, value }) => cause === received.id && value === entryId)
    if (stored?.version === undefined || stored.version === ts) continue
    yield failRequest(operation, {
      reason: 'misreported-timestamp',
      replyField: 'ts',
      message:
        `${node} replied to a write with ts ${ts}, but its reads had ${formatKeyValue(write)} ` +
        `with ts ${format.value(stored.version)}. The two must match, because the ts decides which write wins.`,
    })
  }
}

/** Fails for each read that has the winning value, but with the `ts` of an earlier write of that value. */
function* findOldTimestamps(run: Run, interval: QuietInterval, withinMs: number) {
  const { deadline, cause } = interval
  const writesByEntry = groupBy(getWrites(run), ({ entryId }) => entryId)
  const reads = groupSettledReads(run, interval)
  for (const write of listWinners(run, deadline)) {
    const { key, entryId, ts } = write
    for (const read of reads.get(key) ?? []) {
      const { node, reply } = read
      const old = writesByEntry.get(entryId)?.find((other) => other.ts < ts && other.ts === reply?.body.ts)
      if (old === undefined) continue
      const heard = run
        .messages({ from: write.node, to: node, since: deadline - withinMs, until: deadline })
        .find(({ deliveries }) => deliveries.length > 0)
      yield fail({
        reason: 'old-timestamp',
        message:
          `${format.time(withinMs)} after ${causeClauses[cause] ?? 'the last fault'}, ` +
          `every node should have ${formatKeyValue(write)} with ts ${ts}. ${node} still had the earlier write's ts, ${old.ts}.`,
        at: read.invokedAt,
        key,
        nodes: [node],
        expected: ts,
        actual: old.ts,
        steps: [
          describeWrite(old, ` and got ts ${old.ts}`),
          describeTimedWrite(write),
          heard && step.cause(step.received(heard)),
          step.decisive(step.replied(read)),
        ],
      })
    }
  }
}

/** The clients' reads during the interval, by key. */
function groupSettledReads(run: Run, { deadline, until }: QuietInterval) {
  const reads = run
    .requests('kv_read')
    .filter(({ invokedAt, reply }) => invokedAt >= deadline && reply && reply.at < until)
  return groupBy(reads, ({ request }) => request.key)
}

/** Steps for the writer's restart, if any, and its first write before it. That may be why peers ignore it now. */
function describeRestart(run: Run, write: StoreWrite): Step[] {
  const restart = findRestartBefore(run, write)
  if (restart === undefined) return []
  const earlier = getWrites(run).find(({ node, received }) => node === write.node && received.id < restart.id)
  return [...(earlier ? [describeWrite(earlier)] : []), step.fault(restart)]
}

type KeyState = { node: string; at: number; value: Json | undefined }

/** Returns what the nodes had for a key during the interval, as far as the observer or a client saw. */
function createStateReader(run: Run, interval: QuietInterval): (key: string) => KeyState[] {
  const { deadline, until } = interval
  const history = getStoreHistory(run)
  const reads = groupSettledReads(run, interval)
  const observe = (node: string, key: string): KeyState[] => {
    const spans = history.spans(node, key)
    const findSpanAt = (at: number) => spans.find((span) => isOpenAt(span, at))
    const changeTimes = spans
      .flatMap(({ endEvent }) => (endEvent?.kind === 'forget' ? endEvent.at : []))
      .filter((at) => deadline < at && at < until)
    return [deadline, ...changeTimes].map((at) => ({ node, at, value: findSpanAt(at)?.value }))
  }
  return (key) => {
    const isObserved = history.observedKeys.includes(key)
    const seenByObserver = isObserved ? run.nodes.flatMap((node) => observe(node, key)) : []
    const seenByClients = (reads.get(key) ?? []).map(({ node, invokedAt, reply }) => ({
      node,
      at: invokedAt,
      value: reply?.body.value,
    }))
    return [...seenByObserver, ...seenByClients]
  }
}

/** Compares the idle traffic of two quiet intervals: the first with a small store, and the second with a large one. */
export function* idlesCheaply(run: Run) {
  const [small, large] = listQuietIntervals(run.plan).map(({ deadline }) => ({
    keys: listWinners(run, deadline).length,
    messages: run.messages({ since: deadline, before: deadline + idleWindowMs }),
    rate: measureTrafficRate(run, deadline, deadline + idleWindowMs).bytes,
  }))
  if (!small || !large) return
  const limit = Math.max(maxIdleGrowth * small.rate, freeIdleBytesPerSecond)
  const largest = maxBy(large.messages, getMessageBytes)
  if (large.rate <= limit || largest === undefined) return
  const [lagging] = converges(run)
  if (lagging) {
    yield skip("the replicas hadn't converged, so the nodes weren't idle")
    return
  }
  const { src, dest, body } = largest.event
  const formatRate = (rate: number) => `${format.count(Math.round(rate), 'byte')}/s`
  const totalSize = format.count(sum(large.messages.map(getMessageBytes)), 'byte')
  const largestSize = format.count(getMessageBytes(largest), 'byte')
  yield fail({
    reason: 'idle-traffic-grows',
    message:
      `An idle node sent ${formatRate(small.rate)} with ${format.count(small.keys, 'key')}, ` +
      `and ${formatRate(large.rate)} with ${format.number(large.keys)}. ` +
      `The limit is ${formatRate(limit)}. ` +
      `In ${format.time(idleWindowMs)}, the ${run.nodes.length} nodes sent ${totalSize}.`,
    at: run.endsAt,
    expected: Math.round(limit),
    actual: Math.round(large.rate),
    counted: { noun: 'message', messages: large.messages, sizeOf: getMessageBytes },
    steps: [
      step.event(
        largest.event,
        `${src} sent ${dest} the largest idle message, ${format.type(body.type)} with ${largestSize}.`,
      ),
    ],
  })
}

/**
 * Limits what each node sends after a partition that hid one write. The run's first quiet interval shows its idle traffic.
 * Counting continues until the deadline, because a program may go on sending its store after the key has arrived.
 */
export function* repairsCheaply(run: Run) {
  const [idle, ...repairs] = listQuietIntervals(run.plan)
  if (!idle) return
  const listSent = (from: string, since: number) =>
    run.messages({ from, since, before: since + convergeWithinMs })
  for (const { deadline } of repairs) {
    const healAt = deadline - convergeWithinMs
    const winners = listWinners(run, healAt)
    const write = winners.at(-1)
    if (write === undefined) continue
    for (const node of run.nodes) {
      const messages = omitSteadyTraffic(listSent(node, healAt), listSent(node, idle.deadline))
      const bytes = sum(messages.map(getMessageBytes))
      if (bytes <= maxRepairBytes) continue
      const [lagging] = findMissingWinners(run, idle, convergeWithinMs)
      if (lagging) {
        yield skip("the replicas hadn't converged, so more than one key needed repair")
        return
      }
      yield fail({
        reason: 'repair-too-large',
        message:
          `One key out of ${format.number(winners.length)} changed during a partition. ` +
          `In the ${format.time(convergeWithinMs)} after it healed, ` +
          `${node} sent ${format.count(bytes, 'byte')}, not counting its steady traffic. ` +
          `The limit is ${format.count(maxRepairBytes, 'byte')}.`,
        at: deadline,
        expected: maxRepairBytes,
        actual: bytes,
        counted: { noun: 'message', messages, sizeOf: getMessageBytes },
        steps: [describeWrite(write)],
      })
    }
  }
}

/**
 * Leaves out as many bytes of each message type as an idle period of the same length had. The smallest messages go
 * first, so if one type carries both digests and entries, the entries remain.
 */
function omitSteadyTraffic(messages: SentMessage[], idleMessages: SentMessage[]): SentMessage[] {
  const getType = ({ event }: SentMessage) => event.body.type
  const idleByType = groupBy(idleMessages, getType)
  return [...groupBy(messages, getType)].flatMap(([type, group]) => {
    let allowance = steadyTolerance * sum((idleByType.get(type) ?? []).map(getMessageBytes))
    return group
      .toSorted((a, b) => getMessageBytes(a) - getMessageBytes(b))
      .filter((message) => {
        allowance -= getMessageBytes(message)
        return allowance < 0
      })
  })
}

/** Requires new writes to reach the last node in time, although it has a backlog. Only their keys are observed. */
export function* spreadsPastBacklog(run: Run) {
  const node = run.nodes.at(-1) as string
  const history = getStoreHistory(run)
  for (const write of getWrites(run).filter(({ key }) => history.observedKeys.includes(key))) {
    const deadline = write.received.at + fairWithinMs
    const hasWrite = history.spansOfEntry(node, write).some(({ startEvent }) => startEvent.at <= deadline)
    if (hasWrite || deadline > run.endsAt) continue
    yield fail({
      reason: 'write-starved',
      message:
        `${format.time(fairWithinMs)} after ${write.node} accepted ${formatKeyValue(write)}, ` +
        `${node} didn't have it.`,
      at: deadline,
      value: write.entryId,
      nodes: [node],
      steps: explainMissing(run, { write, node, deadline }),
    })
  }
}
