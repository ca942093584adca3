import {
  type Exchange,
  fail,
  failRequest,
  format,
  groupBy,
  memoizePerRun,
  type Run,
  type Step,
  skip,
  step,
} from '#checks'
import { convergeWithinMs } from '#scenarios'
import {
  checkSettledReads,
  describeDeviation,
  describeRejection,
  describeStoreChange,
  describeWrite,
  type EntrySpan,
  explainMissingWrite,
  findUnreadableStore,
  formatKeyValue,
  getStoreHistory,
  hasSeenWrite,
  isKeyNotFound,
  listSettledKeys,
  type SettledKey,
  type StoreEntry,
} from '#stores'
import {
  canonicalJson,
  findStoreWrites,
  isToOtherNode,
  type Json,
  type StoreWrite,
  type TracePoint,
} from '#trace'
import { findEndOfHandler } from '../../../shared/delayed-replies.ts'
import { indexWrites } from '../../../shared/stores.ts'

/** Rounding allowances for `msgs_per_write`. The larger one applies. */
const ratioTolerance = { relative: 0.01, absolute: 0.01 }

/** The allowed error in a delay. The sender and the receiver may each round their clock to whole milliseconds. */
export const clockToleranceMs = 2

const maxEventsShown = 3

/** In order of arrival. */
export const getWrites = memoizePerRun((run) => findStoreWrites(run.index, 'bench_write'))

const { getKeyWrites, getEntryWrites, findOnlyWrite } = indexWrites(getWrites)

export { findOnlyWrite, getKeyWrites }

/** The writes of an entry before an event. There are several if clients repeated a value. */
const listEntryWrites = (run: Run, { entryId }: StoreEntry, eventId: number) =>
  getEntryWrites(run, entryId).filter(({ received }) => received.id < eventId)

export const findLastWrite = (run: Run, entry: StoreEntry | undefined, eventId: number) =>
  entry && listEntryWrites(run, entry, eventId).at(-1)

/** Reads must have no side effects, and must return the value that the observer saw. */
export function* readsMatchStore(run: Run) {
  yield findUnreadableStore(run)
  const history = getStoreHistory(run)
  for (const read of run.requests('bench_read')) {
    const { request, node, sent, reply } = read
    const key = String(request.key)
    const arrival = sent.deliveries[0]
    // Skip delayed replies, because the store may have changed in the meantime.
    if (!arrival || !reply || reply.at > arrival.at || !history.observedKeys.includes(key)) continue
    const stored = history.entryAt(node, key, arrival.id)
    const returned = isKeyNotFound(read) ? undefined : canonicalJson(reply.body.value ?? null)
    if (returned === (stored && canonicalJson(stored.value))) continue
    yield failRequest(read, {
      reason: 'inconsistent-read',
      message: `${node} returned ${formatKeyValue(stored)} to the workbench, but gave a client a different result at the same moment.`,
      value: stored?.entryId,
    })
  }
}

export function* writesAreVisible(run: Run) {
  const history = getStoreHistory(run)
  for (const write of getWrites(run)) {
    const { node, key, entryId, received, acknowledged } = write
    if (!acknowledged || !history.observedKeys.includes(key)) continue
    const previous = history.entryAt(node, key, received.id)
    const changes = history
      .spans(node, key)
      .filter(({ startEvent }) => startEvent.id > received.id && startEvent.at <= acknowledged.at)
    // If the reply was delayed, a newer write may have won in the meantime.
    // That changes nothing visible if it repeats the previous value.
    const mayBeRepeated = previous !== undefined && listEntryWrites(run, previous, acknowledged.id).length > 1
    if (acknowledged.at > received.at && (changes.length > 0 || mayBeRepeated)) continue
    if ([previous, ...changes].some((entry) => entry?.entryId === entryId)) continue
    yield fail({
      reason: 'write-not-visible',
      message:
        `${node} acknowledged ${formatKeyValue(write)} but still had ${formatKeyValue(previous)}. ` +
        'A write must be visible on its node once acknowledged.',
      value: entryId,
      expected: write.value,
      actual: previous?.value,
      steps: [
        previous && describeStoreChange(run, previous.startEvent),
        describeWrite(write),
        step.replied(write.operation),
      ],
    })
  }
}

/** Message loss never ends in a benchmark, so it doesn't extend a deadline. */
const getSettledKeys = memoizePerRun((run) =>
  listSettledKeys(run, getWrites(run), { withinMs: convergeWithinMs, lossyMs: Infinity }),
)

const convergenceRule = `Replicas should converge within ${format.time(convergeWithinMs)} of a key's last write or a heal`

/** By each of a key's deadlines, all replicas must agree on it, and not change it until its next write. */
export function* converges(run: Run) {
  const settledKeys = getSettledKeys(run)
  if (settledKeys.length === 0)
    yield skip('there were no writes, or the run ended before the convergence deadline')
  const observed = settledKeys.filter(({ isObserved }) => isObserved)
  for (const settled of observed) yield checkAgreement(run, settled)
  for (const settled of observed) yield checkUnchanged(run, settled)
  for (const settled of settledKeys)
    if (!settled.isObserved) yield checkSettledReads(settled, listPossibleWinners(settled))
}

/** Without a key's history, a write is known to replace only a settled value, and its own node's earlier writes. */
const listPossibleWinners = ({ recentWrites }: SettledKey) =>
  recentWrites.filter((write) => !recentWrites.some((later) => hasSeenWrite(later, write)))

/** The IDs of the entries that an observed key may settle on. A write also replaces the values that its node had stored. */
function listAllowedEntries(run: Run, settled: SettledKey): string[] {
  const isOverwritten = (write: StoreWrite) =>
    findOnlyWrite(run, write.entryId) !== undefined &&
    settled.recentWrites.some((later) =>
      hasSeenWrite(later, write, getStoreHistory(run).spansOfEntry(later.node, write)[0]?.startEvent.id),
    )
  return listPossibleWinners(settled).flatMap((write) => (isOverwritten(write) ? [] : write.entryId))
}

function checkAgreement(run: Run, settled: SettledKey) {
  const { deadline, fromId } = settled
  const divergence = findDivergence(run, settled)
  if (divergence === undefined) return undefined
  const { newest, holders, node, stale, isUndecided } = divergence
  const write = findLastWrite(run, newest, fromId)
  const staleWrite = findLastWrite(run, stale, fromId)
  const steps = write
    ? explainWrite(run, write, node, deadline)
    : [describeStoreChange(run, newest.startEvent)]
  const otherSide =
    isUndecided && staleWrite && findOnlyWrite(run, staleWrite.entryId)
      ? describeRejection(run, staleWrite, newest.startEvent.node, deadline, steps)
      : []
  const choice = isUndecided ? ' Either write may win, but every node must pick the same one.' : ''
  return fail({
    reason: 'not-converged',
    message: `${convergenceRule}. ${format.list(holders)} had ${formatKeyValue(newest)}, but ${node} had ${formatKeyValue(stale)}.${choice}`,
    isUndecided: isUndecided || undefined,
    at: deadline,
    value: newest.entryId,
    expected: newest.value,
    actual: stale?.value,
    steps: [
      staleWrite && describeWrite(staleWrite),
      ...otherSide,
      describeSource(run, stale, steps),
      ...steps.map((cited) => showSender(run, cited)),
    ],
  })
}

/** The write, and why the node lacks it. A message or a change with a repeated value may be about an earlier write. */
/** If a failure needs many writes, a bulk transfer may have changed their timestamps. */
const hasBacklog = (run: Run): boolean => getWrites(run).length > 10

/** Adds the code that sent the step's message. */
const showSender = (run: Run, cited: Step): Step =>
  cited.kind === 'deliver' && hasBacklog(run) ? { ...cited, showsCode: true } : cited

/** The message that brought a node its entry, if a newer one lost to it. */
function describeSource(run: Run, stale: EntrySpan | undefined, steps: Step[]): Step | undefined {
  const { message } = stale ? run.triggerOf(stale.startEvent) : {}
  const hasLost = steps.some(({ kind, node }) => kind === 'deliver' && node === stale?.startEvent.node)
  const isSuspect = message && hasLost && hasBacklog(run) && run.nodes.includes(message.event.src)
  return isSuspect ? showSender(run, step.received(message)) : undefined
}

function explainWrite(run: Run, write: StoreWrite, node: string, deadline: number): Step[] {
  const isRepeat = findLastWrite(run, write, write.received.id) !== undefined
  return [describeWrite(write), ...(isRepeat ? [] : explainMissingWrite(run, write, node, deadline))]
}

const getChanges = memoizePerRun((run) => run.events('learn', 'forget'))

function checkUnchanged(run: Run, { key, deadline, fromId, toId }: SettledKey) {
  const event = getChanges(run).find(({ id, record }) => fromId <= id && id < toId && record?.key === key)
  if (event === undefined) return undefined
  return fail({
    reason: 'changed-after-deadline',
    message: `${convergenceRule}, but ${event.node} changed ${format.value(key)} after the deadline at ${format.time(deadline)}.`,
    value: event.value,
    steps: [describeStoreChange(run, event)],
  })
}

/**
 * The newest entry for the key that some node lacks, if there is one. A node with no value or an overwritten one comes
 * first, because it's certainly wrong. Then comes a write that never reached the node, because one that did may have
 * rightly lost a conflict.
 */
function findDivergence(run: Run, settled: SettledKey) {
  const { key, fromId: eventId } = settled
  const history = getStoreHistory(run)
  const getEntry = (node: string) => history.entryAt(node, key, eventId)
  const getWriteOrder = (span: EntrySpan) =>
    findLastWrite(run, span, eventId)?.received.id ?? span.startEvent.id
  const entries = run.nodes
    .flatMap((node) => getEntry(node) ?? [])
    .sort((a, b) => getWriteOrder(b) - getWriteOrder(a))
  const gaps = [...groupBy(entries, ({ entryId }) => entryId).values()].flatMap(([newest]) => {
    const holders = run.nodes.filter((node) => getEntry(node)?.entryId === newest.entryId)
    const others = run.nodes.filter((node) => !holders.includes(node))
    return others.map((node) => ({ newest, holders, node, stale: getEntry(node) }))
  })
  if (gaps.length === 0) return undefined
  const allowed = listAllowedEntries(run, settled)
  const isAllowed = (entry: EntrySpan | undefined) => entry !== undefined && allowed.includes(entry.entryId)
  const decided = gaps.filter(({ newest, stale }) => isAllowed(newest) && !isAllowed(stale))
  const candidates = decided.length > 0 ? decided : gaps
  const undelivered = candidates.find(({ newest, node }) => {
    const write = findLastWrite(run, newest, eventId)
    return write && !history.everStored(node, newest) && findFirstDeliveryId(run, write, node) === undefined
  })
  const gap = undelivered ?? candidates[0]
  return gap && { ...gap, isUndecided: isAllowed(gap.stale) }
}

/** The text that every message with this value contains. Escapes and the order of fields vary, so many values have none. */
function toSearchText(value: Json): string {
  const text = typeof value === 'object' ? '' : String(value)
  return /^[\w ]*$/.test(text) ? text : ''
}

/** The first delivery to the node of a message that may contain the write's value, even as part of a longer string. */
function findFirstDeliveryId(run: Run, { value, received }: StoreWrite, node: string): number | undefined {
  const text = toSearchText(value)
  let first: number | undefined
  for (const { event, deliveries } of run.messages({ to: node })) {
    const id = deliveries[0]?.id
    if (id === undefined || event.at < received.at || id > (first ?? Infinity)) continue
    if (JSON.stringify(event.body).includes(text)) first = id
  }
  return first
}

/** Replicas must never return to a value that they replaced, end on an overwritten one, or lose a key. */
export function* neverReverts(run: Run) {
  const history = getStoreHistory(run)
  for (const span of history.allSpans) {
    const { node, id, cause = -1 } = span.startEvent
    const earlier = history.spansOfEntry(node, span).filter(({ startEvent }) => startEvent.id < id)
    const original = earlier.at(-1)
    // A value may appear once for each time that a client wrote it.
    if (!original || earlier.length < listEntryWrites(run, span, id).length) continue
    const replacement = history.entryAt(node, span.key, id)
    const before = formatKeyValue(replacement)
    const after = formatKeyValue(span)
    const had = replacement && [{ value: replacement.value }]
    const states = { had, expected: had, has: [{ value: span.value }] }
    const [deviation] = describeDeviation(run, run.trace.events[cause], span.key, states)
    yield fail({
      reason: 'value-reverted',
      message: `${node} went from ${before} back to ${after}. A replaced value must never return.`,
      value: span.entryId,
      expected: replacement?.value,
      actual: span.value,
      steps: [
        describeStoreChange(run, original.startEvent),
        showSender(run, deviation ?? describeStoreChange(run, span.startEvent)),
      ],
    })
  }
  for (const settled of getSettledKeys(run)) if (settled.isObserved) yield* findLostWrites(run, settled)
}

function* findLostWrites(run: Run, { key, writes, deadline, toId }: SettledKey) {
  const history = getStoreHistory(run)
  const finalEntries = run.nodes.flatMap((node) => history.entryAt(node, key, toId) ?? [])
  const end = run.trace.events[toId]
  const when = end ? `at ${format.time(end.at)}` : 'at the end of the run'
  for (const write of writes.filter(({ acknowledged }) => acknowledged)) {
    const explain = (node: string) => explainWrite(run, write, node, deadline)
    // A key that is missing on only some nodes is left to the convergence check.
    if (finalEntries.length === 0)
      yield fail({
        reason: 'key-lost',
        message: `${write.node} acknowledged ${formatKeyValue(write)}, but no node had that key ${when}.`,
        at: deadline,
        value: write.entryId,
        steps: explain(write.node),
      })
    const previous = history.entryAt(write.node, write.key, write.received.id)
    const stale = finalEntries.find(({ entryId }) => entryId === previous?.entryId)
    if (!previous || !stale || previous.entryId === write.entryId) continue
    // So is an old value on only some nodes. If it had come back on one of them, that would be reported first.
    if (finalEntries.some(({ entryId }) => entryId !== stale.entryId)) continue
    // Another write of the same value may have rightly won.
    if (listEntryWrites(run, stale, toId).length > 1) continue
    yield fail({
      reason: 'overwritten-value-kept',
      message:
        `${stale.startEvent.node} had ${formatKeyValue(stale)} ${when}, ` +
        `although a client had overwritten that value with ${format.value(write.value)} on ${write.node}.`,
      at: deadline,
      value: write.entryId,
      expected: write.value,
      actual: stale.value,
      steps: [describeStoreChange(run, previous.startEvent), ...explain(stale.startEvent.node)],
    })
  }
}

const counters = {
  total_writes: 'client writes it received',
  total_gossip_msgs: 'messages it sent to other nodes, excluding replies',
  keys_stored: 'keys it stores',
}

export type Counter = keyof typeof counters

const getGossipByNode = memoizePerRun((run) =>
  groupBy(run.forwards().filter(isToOtherNode), ({ event }) => event.src),
)

/** What each of a node's counters should include just before an event. */
export function listCounted(run: Run, node: string, { id }: TracePoint) {
  const history = getStoreHistory(run)
  return {
    total_writes: getWrites(run).filter((write) => write.node === node && write.received.id < id),
    total_gossip_msgs: (getGossipByNode(run).get(node) ?? []).filter(({ event }) => event.id < id),
    keys_stored: history.observedKeys.flatMap((key) => history.entryAt(node, key, id) ?? []),
  }
}

/** The keys that the observer doesn't read. With any, the workbench knows only bounds on `keys_stored` and the delays. */
const getUnobservedKeys = memoizePerRun((run) => {
  const { observedKeys } = getStoreHistory(run)
  return new Set(getWrites(run).flatMap(({ key }) => (observedKeys.includes(key) ? [] : key)))
})

/** A node stores at least the unobserved keys that it has returned to clients. */
function countUnobservedKeysRead(run: Run, node: string, until: TracePoint): number {
  const reads = run
    .exchanges('bench_read')
    .filter((read) => read.node === node && read.replyEvent.id < until.id)
  const keys = reads.map(({ request }) => String(request.key))
  return new Set(keys.filter((key) => getUnobservedKeys(run).has(key))).size
}

export function* reportsExactCounts(run: Run) {
  for (const report of run.exchanges('bench_report')) {
    yield* checkCounters(run, report)
    yield checkMessagesPerWrite(report)
  }
}

/** A counter may have any value that it had between the request and the reply. */
function* checkCounters(run: Run, report: Exchange) {
  const { node, reply, arrival, replyEvent } = report
  const before = listCounted(run, node, arrival)
  const { keys_stored } = listCounted(run, node, findEndOfHandler(run, replyEvent))
  const after = { ...listCounted(run, node, replyEvent), keys_stored }
  // A write that is still in progress doesn't have to count yet.
  const acked = before.total_writes.filter(({ acknowledged }) => acknowledged && acknowledged.id < arrival.id)
  for (const field of Object.keys(counters) as Counter[]) {
    const observed = (field === 'total_writes' ? acked : before[field]).length
    const unobserved = field === 'keys_stored' ? getUnobservedKeys(run).size : 0
    const min = observed + (unobserved > 0 ? countUnobservedKeysRead(run, node, arrival) : 0)
    const max = after[field].length + unobserved
    const count = Number(reply[field])
    if (Number.isInteger(reply[field]) && count >= min && count <= max) continue
    const range = unobserved > 0 && min < max ? `or up to ${format.number(max)}, ` : ''
    const steps = unobserved > 0 ? [] : describeCounted(run, node, arrival, field)
    yield failField(report, field, min, `${range}the number of ${counters[field]}`, steps)
  }
}

/** `msgs_per_write` must match the report's own counters, and may be rounded. */
function checkMessagesPerWrite(report: Exchange) {
  const actual = report.reply.msgs_per_write
  const writes = Number(report.reply.total_writes)
  const messages = Number(report.reply.total_gossip_msgs)
  const ratio = writes === 0 ? 0 : messages / writes
  const tolerance = writes === 0 ? 0 : Math.max(ratioTolerance.relative * ratio, ratioTolerance.absolute)
  if (typeof actual === 'number' && Math.abs(actual - ratio) <= tolerance) return undefined
  const explanation = `for ${format.count(messages, 'message')} and ${format.count(writes, 'write')}`
  return failField(report, 'msgs_per_write', ratio, explanation)
}

function failField(
  { operation, node, reply }: Exchange,
  field: string,
  expected: number,
  explanation: string,
  steps: Step[] = [],
) {
  const reason = `wrong-${field.replaceAll('_', '-')}`
  const actual = reply[field]
  const typeNote = typeof actual === 'string' ? ', which is a string' : ''
  const message =
    `${node} reported ${field}: ${format.value(actual)}${typeNote}. ` +
    `Expected ${format.number(expected)}, ${explanation}.`
  return failRequest(operation, { reason, replyField: field, message, expected, actual, steps })
}

/** A few of the events that the workbench counted, with one message of each type, and the total. */
function describeCounted(run: Run, node: string, until: TracePoint, field: Counter): Step[] {
  const counted = listCounted(run, node, until)
  const steps = {
    total_writes: counted.total_writes.map((write) => describeWrite(write)),
    total_gossip_msgs: counted.total_gossip_msgs.map((message) => step.sent(message)),
    keys_stored: counted.keys_stored.map(({ startEvent }) => describeStoreChange(run, startEvent)),
  }[field].sort((a, b) => a.at - b.at)
  if (steps.length <= maxEventsShown) return steps
  const byType = groupBy(counted.total_gossip_msgs, ({ event }) => event.body.type)
  const types = [...byType].map(([type, { length }]) => `${length} × "${type}"`).join(', ')
  const amount = field === 'total_gossip_msgs' ? types : steps.length
  const total = `For ${field}, the workbench counted ${amount}. Some are shown above.`
  const examples =
    field === 'total_gossip_msgs' ? [...byType.values()].map(([first]) => step.sent(first)) : steps
  return [...examples.slice(-maxEventsShown), step.note(until.at, total, { node })]
}

/** The nearest-rank percentile, or the value `offset` ranks away from it. 0 if there are no times. */
export function findPercentile(times: number[], percent: number, offset = 0): number {
  const rank = Math.ceil((percent * times.length) / 100) + offset
  return times.toSorted((a, b) => a - b)[Math.min(Math.max(rank, 1), times.length) - 1] ?? 0
}

const percentiles = { p50: 50, p95: 95, max: 100 }

function readNumber(summary: Json | undefined, field: string): number | undefined {
  const value = typeof summary === 'object' && !Array.isArray(summary) ? summary?.[field] : undefined
  return typeof value === 'number' ? value : undefined
}

/** The part of the check that doesn't depend on timing. */
export function* reportsDelaySummary(run: Run) {
  for (const { operation, node, reply } of run.exchanges('bench_report')) {
    const summary = reply.convergence_ms
    if (Object.keys(percentiles).every((field) => readNumber(summary, field) !== undefined)) continue
    const found = summary === undefined ? 'the field was missing' : `it was ${format.value(summary)}`
    const message =
      `${node}'s report should have convergence_ms, an object with the numbers p50, p95 and max, ` +
      `but ${found}.`
    yield failRequest(operation, {
      reason: 'missing-delay-summary',
      replyField: 'convergence_ms',
      message,
      actual: summary,
    })
  }
}

/** `convergence_ms` must summarize how long writes took to arrive at the node, as of some moment between the request and the reply. */
export function* reportsDelays(run: Run) {
  if (getWrites(run).some(({ entryId }) => getEntryWrites(run, entryId).length > 1)) {
    yield skip("a key got the same value twice, so reads don't show when a node stored each write")
    return
  }
  if (getUnobservedKeys(run).size > 0) return yield* coversObservedDelays(run)
  for (const { operation, node, reply, arrival, replyEvent } of run.exchanges('bench_report')) {
    const summary = reply.convergence_ms
    const end = findEndOfHandler(run, replyEvent)
    const sampleSets = [getEarliestStart, getLatestStart].map((getStartTime) => ({
      required: measureDelays(run, node, arrival, getStartTime),
      optional: [
        ...measureDelays(run, node, end, getStartTime, arrival),
        ...measureHiddenDelays(run, node, end, getStartTime),
      ],
    }))
    for (const [field, percent] of Object.entries(percentiles)) {
      const actual = readNumber(summary, field)
      if (actual === undefined) continue
      if (isAccurate(actual, percent, sampleSets)) continue
      const delays = measureDelays(run, node, arrival)
      const expected = findPercentile(delays, percent)
      const stored = `It had stored ${format.count(delays.length, 'write')} from other nodes`
      const delayDetail =
        delays.length === 0 ? '' : `, which took ${formatDelays(delays)} ms from the client's write`
      const message =
        `${node} reported convergence_ms.${field}: ${format.value(actual)}. ` +
        `Expected ${format.number(expected)} ± ${clockToleranceMs}. ` +
        `${stored}${delayDetail}.`
      yield failRequest(operation, {
        reason: `wrong-delay-${field}`,
        replyField: 'convergence_ms',
        message,
        expected,
        actual,
      })
    }
  }
}

/** A writer may read its clock at any moment between a write's arrival and its reply. */
const getEarliestStart = (write: StoreWrite): number => write.received.at
const getLatestStart = (write: StoreWrite): number => (write.operation.sent.reply?.event ?? write.received).at

/** The reported maximum must cover every observed delay. A sample of the keys says nothing certain about a percentile. */
function* coversObservedDelays(run: Run) {
  for (const { operation, node, reply, arrival } of run.exchanges('bench_report')) {
    const actual = readNumber(reply.convergence_ms, 'max')
    const expected = findPercentile(measureDelays(run, node, arrival, getLatestStart), 100)
    if (actual === undefined || actual >= expected - clockToleranceMs) continue
    yield failRequest(operation, {
      reason: 'wrong-delay-max',
      replyField: 'convergence_ms',
      message:
        `${node} reported convergence_ms.max: ${format.value(actual)}, ` +
        `but it had stored a write ${format.number(expected)} ms after the client wrote it. ` +
        'The maximum covers every write since the node started.',
      expected,
      actual,
    })
  }
}

function formatDelays(delays: number[]): string {
  const sorted = delays.toSorted((a, b) => a - b).map((delay) => format.number(delay))
  return sorted.length <= maxEventsShown ? format.list(sorted) : `${sorted[0]} to ${sorted.at(-1)}`
}

type SampleSet = { required: number[]; optional: number[] }

/**
 * Definitions of percentiles vary, so all but the maximum may be off by one rank. The samples may include any of the
 * `optional` ones. A percentile is lowest with only the shortest of those, and highest with only the longest.
 */
function isAccurate(actual: number, percent: number, sampleSets: SampleSet[]): boolean {
  const samples = sampleSets.flatMap(({ required, optional }) => {
    const sorted = optional.toSorted((a, b) => a - b)
    const extras = sorted.flatMap((_, i) => [sorted.slice(0, i + 1), sorted.slice(i)])
    return [required, ...extras.map((extra) => [...required, ...extra])]
  })
  const min = Math.min(...samples.map((times) => findPercentile(times, percent, percent < 100 ? -1 : 0)))
  const max = Math.max(...samples.map((times) => findPercentile(times, percent, 1)))
  return actual >= min - clockToleranceMs && actual <= max + clockToleranceMs
}

/**
 * A node that applies a batch may store a write and replace it in the same handler, which the observer can't see. These
 * are the delays of the writes that the node could have stored in that way before `until`.
 */
function measureHiddenDelays(
  run: Run,
  node: string,
  until: TracePoint,
  getStartTime: typeof getEarliestStart,
): number[] {
  return getHiddenStores(run).flatMap(({ write, changes }) => {
    const earlier = changes.filter((event) => event.node === node && event.id < until.id)
    // The first and the last change bound the delay.
    const bounds = earlier.filter((_, index) => index === 0 || index === earlier.length - 1)
    return bounds.map(({ at }) => at - getStartTime(write))
  })
}

/** Whether a message that has the text of this write's value must be about this write. */
function isTraceable(run: Run, write: StoreWrite): boolean {
  const text = toSearchText(write.value)
  const isElsewhere = (other: StoreWrite) => (other === write ? other.key : other.entryId).includes(text)
  return text.length >= 3 && /\d/.test(text) && !getWrites(run).some(isElsewhere)
}

/** Each write that reached a node but never appeared there, with the changes to its key that could have hidden it. */
const getHiddenStores = memoizePerRun((run) => {
  const history = getStoreHistory(run)
  return getWrites(run).flatMap((write) =>
    run.nodes.flatMap((node) => {
      if (write.node === node || history.everStored(node, write)) return []
      const deliveryId = findFirstDeliveryId(run, write, node) ?? Infinity
      const changes = history
        .spans(node, write.key)
        .flatMap(({ startEvent }) => (startEvent.id > deliveryId ? startEvent : []))
      return { write, changes: isTraceable(run, write) ? changes.slice(0, 1) : changes }
    }),
  )
})

/** Whether every number in a report's `convergence_ms` fits these delays. */
export function summarizesDelays(summary: Json | undefined, delays: number[]): boolean {
  return Object.entries(percentiles).every(([field, percent]) =>
    isAccurate(readNumber(summary, field) ?? Number.NaN, percent, [{ required: delays, optional: [] }]),
  )
}

/** How long each write to another node took to be stored on this one, for those stored between `since` and `until`. */
export function measureDelays(
  run: Run,
  node: string,
  until: TracePoint,
  getStartTime = getEarliestStart,
  since = { id: -1 },
): number[] {
  const firstWrites = getWrites(run).filter((write) => getEntryWrites(run, write.entryId)[0] === write)
  return firstWrites.flatMap((write) => {
    const stored = run.replicas.learned(write.entryId).get(node)
    return write.node !== node && stored && since.id < stored.id && stored.id < until.id
      ? stored.at - getStartTime(write)
      : []
  })
}
