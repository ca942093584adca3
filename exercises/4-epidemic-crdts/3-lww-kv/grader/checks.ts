import {
  fail,
  failRequest,
  format,
  formatDifference,
  memoizePerRun,
  pairwise,
  type Run,
  type Step,
  skip,
  step,
  type Violation,
} from '#checks'
import { convergeWithinMs } from '#scenarios'
import {
  checkSettledReads,
  compareEntries,
  compareKey,
  describeDeviation,
  describeStoreChange,
  describeWrite,
  explainMissingWrite,
  findEntryToken,
  findUnreadableStore,
  formatKeyValue,
  getStoreHistory,
  isKeyNotFound,
  listSettledKeys,
  omitUnseenFields,
  type SettledKey,
} from '#stores'
import { canonicalJson, createClockReader, formatStoreEntry, type Json, type TraceEvent } from '#trace'
import {
  type Entry,
  findNextInputId,
  findRestampedUpdate,
  findStoredCandidates,
  findStoredUpdates,
  findUpdate,
  formatEntry,
  getKeyWrites,
  getUpdates,
  isStoredAfter,
  type ModelResult,
  runReferenceModel,
  storedUpdateAt,
  storedVersionsAt,
  type Update,
} from './model.ts'

/** Allows for truncated milliseconds and for the increment that makes a write win. */
const toleranceSeconds = 0.01

/** Message loss may continue for this long after the last update or heal. */
const extraLossMs = 1000

export function* hasNumericTimestamps(run: Run) {
  for (const { operation, reply } of run.exchanges('write', 'kv_read')) {
    const { type, ts } = reply
    if (typeof ts === 'number') continue
    const kind = typeof ts === 'string' ? 'the string ' : ''
    yield failRequest(operation, {
      reason: 'non-numeric-field',
      message: `"ts" in "${type}" should be a number, but was ${kind}${format.value(ts)}.`,
      actual: ts,
    })
  }
}

/** Reads must have no side effects, and must return the value that the observer saw with its original timestamp. */
export function* readsMatchStore(run: Run) {
  yield findUnreadableStore(run)
  for (const read of run.requests('kv_read')) {
    const { node, request, reply, sent } = read
    const [arrival] = sent.deliveries
    // Skip delayed replies, because the store may have changed in the meantime.
    if (!arrival || reply?.at !== arrival.at) continue
    const { type, key, value, ts } = reply.body
    const update = findRestampedUpdate(run, read)
    // The reply may mix two updates. The field that came from the losing one is the wrong one.
    const owner =
      update &&
      getKeyWrites(run, update.key).findLast(
        ({ entry, received }) => entry.ts === ts && entry.ts > update.entry.ts && received.id < arrival.id,
      )
    if (owner) {
      const [wanted, returned] = formatDifference(owner.value, value)
      yield failRequest(read, {
        reason: 'value-changed',
        message:
          `${node} returned the wrong value for ${format.value(owner.key)}. ` +
          `The entry with ts ${ts} has the value ${wanted}, not ${returned}.`,
        value: getStoreHistory(run).observedKeys.includes(owner.key) ? owner.entryId : undefined,
        key: owner.key,
        expected: owner.value,
        actual: value,
        steps: [describeUpdate(update), describeUpdate(owner)],
      })
    } else if (update)
      yield failRequest(read, {
        reason: 'timestamp-changed',
        message: `${node} returned ${formatKeyValue(update)} with ts ${ts}. ${describeOriginalTs(update, arrival.id)}`,
        // An entry ID only identifies events for an observed key.
        value: getStoreHistory(run).observedKeys.includes(update.key) ? update.entryId : undefined,
        key: update.key,
        expected: update.entry.ts,
        actual: ts,
        steps: [describeUpdate(update)],
      })
    if (type === 'kv_read_ok' && key !== request.key)
      yield failRequest(read, {
        reason: 'wrong-key',
        replyField: 'key',
        message: `The reply should echo the key ${formatDifference(request.key, key).join(', but had ')}.`,
      })
    const stored = storedUpdateAt(run, node, request.key as string, arrival.id)
    if (!stored || (type === 'kv_read_ok' && canonicalJson(value as Json) === canonicalJson(stored.value)))
      continue
    yield failRequest(read, {
      reason: 'inconsistent-read',
      message: `${node} returned ${formatKeyValue(stored)} to the workbench, but gave a client a different result at the same moment.`,
      value: stored.entryId,
      steps: [describeUpdate(stored)],
    })
  }
}

function describeOriginalTs({ entry, isMerge, received }: Update, readId: number): string {
  if (received.id > readId) return 'No client had written that value yet.'
  // We saw the ts in the reply to a write, which may not be the one that its node stored.
  return isMerge
    ? `The entry must keep its original ts, ${entry.ts}, on every node.`
    : `The reply to that write had ts ${entry.ts}, and the two must match.`
}

type Mismatch = Pick<Violation, 'reason' | 'message' | 'expected' | 'actual'> | undefined

/** A rule that compares each reply of an isolated node with the reference model's, using one of the next three functions. */
export const matchesModel = (findMismatch: (result: ModelResult) => Mismatch) =>
  function* (run: Run) {
    const results = runReferenceModel(run)
    for (const [index, result] of results.entries()) {
      const mismatch = findMismatch(result)
      if (mismatch === undefined) continue
      const { node, request, invokedAt } = result.operation
      const earlier = results
        .slice(0, index)
        .flatMap(({ merges }) => merges)
        .filter(({ update }) => update.node === node && update.key === request.key)
      // If a write got too low a timestamp, the bug is the timestamp, and not that the node stored the write.
      if (mismatch.reason === 'wrong-entry' && earlier.some(isLosingWrite)) continue
      const steps = [
        ...earlier.slice(-3).map(({ update }) => describeUpdate(update)),
        step.requested(result.operation),
        ...(request.type === 'kv_read' ? explainFirstDeviation(run, earlier) : []),
        step.replied(result.operation),
      ]
      yield fail({ ...mismatch, at: invokedAt, steps })
    }
  }

export function findWrongKeyStatus({ operation, expected }: ModelResult): Mismatch {
  if (operation.request.type !== 'kv_read' || isKeyNotFound(operation) === !expected) return undefined
  const key = format.value(operation.request.key)
  const actual = operation.reply?.body
  if (expected === undefined) {
    const message = `${key} was never written, so reading it should return error 20.`
    return { reason: 'unwritten-key-found', message, actual }
  }
  const hint = expected.value ? '' : ` ${format.value(expected.value)} is a valid value.`
  const message = `Reading ${key} should return ${formatEntry(expected)}, not error 20.${hint}`
  return { reason: 'key-not-found', message, expected, actual }
}

export function findWrongEntry({ operation: { request, reply }, expected }: ModelResult): Mismatch {
  const actual = reply?.body
  if (expected === undefined || actual?.type !== 'kv_read_ok') return undefined
  const hasValue = canonicalJson(actual.value as Json) === canonicalJson(expected.value)
  if (hasValue && actual.ts === expected.ts) return undefined
  const [wanted, returned] = formatDifference(expected.value, actual.value)
  const difference = hasValue
    ? `that value with ts ${format.value(actual.ts)}`
    : actual.ts === expected.ts
      ? `the value ${returned} with that ts`
      : `${returned} (ts ${format.value(actual.ts)})`
  const message =
    `Reading ${format.value(request.key)} should return ${wanted} (ts ${expected.ts}, node ${expected.node}), ` +
    `but returned ${difference}. ` +
    'The higher ts wins, and the higher node ID breaks ties.'
  return { reason: 'wrong-entry', message, expected, actual }
}

const isLosingWrite = ({ update, after }: ModelResult['merges'][number]) =>
  !update.isMerge && after !== update.entry

export function findLosingWrite({ merges: [merge] }: ModelResult): Mismatch {
  if (!merge || !isLosingWrite(merge)) return undefined
  const { node, entry } = merge.update
  const message = `A write must beat the stored entry, ${formatEntry(merge.before)}, but ${node} assigned it ts ${entry.ts}.`
  return { reason: 'write-loses', message, actual: entry }
}

/** The first merge after which the observer saw a different value than the model has. */
function explainFirstDeviation(run: Run, merges: ModelResult['merges']): Step[] {
  for (const { update, before, after: expected } of merges) {
    const isWrong = [update.entry, before, undefined].some((entry) => isStoredAfter(run, update, entry))
    if (isWrong && !isStoredAfter(run, update, expected))
      return explainDeviation(run, update, update.entry, expected)
  }
  return []
}

/**
 * A write's timestamp must come from a clock or from an earlier timestamp. The trace doesn't show which timestamps a
 * node has seen, so any clock and any earlier timestamp in the cluster count.
 */
export function* timestampsFollowClock(run: Run) {
  const readClock = createClockReader(run.trace)
  let highestTs = 0
  for (const update of getUpdates(run)) {
    const { node, key, received, acknowledged, entryId, isMerge } = update
    const { ts } = update.entry
    const readSeconds = (id: string) => [readClock(id, received) / 1000, readClock(id, acknowledged) / 1000]
    const clock = Math.min(...readSeconds(node))
    const mayExceedClock = highestTs >= clock - toleranceSeconds
    highestTs = Math.max(highestTs, ts)
    if (isMerge) continue
    const blame = (reason: string, rule: string) => {
      const message = `${node} assigned ts ${ts} when its clock read ${clock.toFixed(3)} s. ${rule}`
      const steps = [describeUpdate(update)]
      return fail({ reason, message, at: acknowledged.at, key, value: entryId, actual: ts, steps })
    }
    if (ts < clock - toleranceSeconds)
      yield blame('timestamp-too-low', 'A timestamp must not be behind the clock.')
    if (mayExceedClock || ts <= Math.max(...run.nodes.flatMap(readSeconds)) + toleranceSeconds) continue
    yield Math.abs(ts / 1000 - clock) < 10
      ? blame('timestamp-in-milliseconds', 'Timestamps are in seconds, not milliseconds.')
      : blame('timestamp-too-high', 'Every earlier timestamp was lower, so it should have used its clock.')
  }
}

/** Each time that a node replaced one update with another, in time order. */
export function findReplacements(run: Run) {
  return run.nodes
    .flatMap((node) => getStoreHistory(run).observedKeys.map((key) => findStoredUpdates(run, node, key)))
    .flatMap((stored) => pairwise(stored))
    .map(([previous, { update, event }]) => ({ before: previous.update, after: update, event }))
    .sort((a, b) => a.event.id - b.event.id)
}

export function* neverRegresses(run: Run) {
  for (const { before, after, event } of findReplacements(run)) {
    if (compareEntries(after.entry, before.entry) >= 0) continue
    // `writesWin` reports the timestamp that led to this, but it judges only finished runs.
    const isOwnLosingWrite =
      event.node === after.node && getLosingWrites(run).some(({ write }) => write === after)
    if (isOwnLosingWrite && run.trace.end.kind === 'finished') continue
    const had = [before.entry]
    const has = [after.entry]
    const states = { had, received: has, expected: had, has }
    const trigger = run.trace.events[event.cause ?? -1]
    const deviation = describeDeviation(run, trigger, before.key, states, before.entryId)
    const order = explainOrder(before.entry, after.entry)
    yield fail({
      reason: 'winner-overwritten',
      message:
        `${event.node} replaced ${formatKeyValue(before)} with ${format.value(after.value)}. ` +
        `It should have kept its entry, because ${order}.`,
      at: event.at,
      value: before.entryId,
      expected: before.entry,
      actual: after.entry,
      steps: [describeUpdate(before), describeUpdate(after), ...deviation],
    })
  }
}

/** The event by which a write had taken effect. A node may store a write and reply later, after newer entries have arrived. */
function findAppliedId(run: Run, write: Update): number {
  const { node, received, acknowledged } = write
  const span = getStoreHistory(run)
    .spansOfEntry(node, write)
    .find(({ endEvent }) => endEvent === undefined || endEvent.id > received.id)
  if (span === undefined || span.startEvent.id > acknowledged.id) return acknowledged.id
  // If the write repeats the stored value, its span starts before the request.
  return Math.max(received.id, span.startEvent.id)
}

/** The writes that fail to beat an entry that their node had already seen. */
export const getLosingWrites = memoizePerRun((run) =>
  getUpdates(run).flatMap((write) => {
    const { node, key, received, isMerge } = write
    if (isMerge) return []
    // Concurrent requests have no defined order, so only completed ones count.
    const completed = getKeyWrites(run, key).filter(
      (update) => update.node === node && update.acknowledged.id < received.id,
    )
    const appliedId = findAppliedId(run, write)
    const stored = findStoredUpdates(run, node, key)
      .filter(({ update, event }) => update !== write && event.id < appliedId)
      .map(({ update }) => update)
    const winner = findWinner([...completed, ...stored])
    return winner && compareEntries(write.entry, winner.entry) <= 0 ? { write, winner } : []
  }),
)

/** A write must beat every entry that its node has seen for the key, and be visible there once acknowledged. */
export function* writesWin(run: Run) {
  for (const { write, winner } of getLosingWrites(run)) {
    const { node, acknowledged } = write
    const [span] = getStoreHistory(run).spansOfEntry(node, winner)
    const jumps = run.events('clock').filter((jump) => jump.node === node && jump.id < acknowledged.id)
    const order = explainOrder(winner.entry, write.entry)
    yield fail({
      reason: 'write-loses',
      message:
        `The write ${formatKeyValue(write)} must beat ${format.value(winner.value)}, ` +
        `which ${node} had already seen, but ${order}.`,
      at: acknowledged.at,
      key: write.key,
      value: write.entryId,
      actual: write.entry,
      steps: [
        describeUpdate(winner),
        winner.node !== node && span && describeStoreChange(run, span.startEvent),
        ...jumps.map(step.fault),
        describeLosingWrite(run, write, winner.entry),
      ],
    })
  }
  yield* findInvisibleUpdates(run)
}

export function* findInvisibleUpdates(run: Run) {
  for (const update of getUpdates(run)) {
    const { node, key, entry, acknowledged } = update
    if (!getStoreHistory(run).observedKeys.includes(key)) continue
    const nextId = findNextInputId(run, node, acknowledged)
    if (findStoredCandidates(run, node, key, nextId).some((other) => compareEntries(other.entry, entry) >= 0))
      continue
    const stored = storedUpdateAt(run, node, key, nextId)
    const [actual] = storedVersionsAt(run, node, key, nextId)
    const before = storedUpdateAt(run, node, key, update.received.id) ?? update
    const deviation = explainDeviation(run, update, entry, (findWinner([before, update]) as Update).entry)
    yield fail({
      reason: 'write-not-visible',
      message:
        `After acknowledging ${formatKeyValue(update)}, ${node} should have that entry or one that beats it. ` +
        `It had ${formatEntry(actual && { value: actual.value })}.`,
      at: acknowledged.at,
      value: update.entryId,
      expected: entry,
      actual,
      steps: [stored && describeUpdate(stored), describeUpdate(update), ...deviation],
    })
  }
}

/** By each of a key's deadlines, every node must store the winning entry, and then keep it until the next update. */
export function* converges(run: Run) {
  const updates = getUpdates(run)
  const settledKeys = listSettledKeys(run, updates, { withinMs: convergeWithinMs, lossyMs: extraLossMs })
  if (updates.length === 0) yield skip('no "write" or "kv_merge" was acknowledged')
  if (settledKeys.length === 0) yield skip('the run ends before the convergence deadline')
  for (const settled of settledKeys) {
    const winner = findWinner(settled.writes) as Update
    if (settled.isObserved) yield* findMissingWinners(run, settled, winner)
    else yield checkSettledReads(settled, [winner])
    yield* findOutdatedTimestamps(run, settled, winner)
  }
}

function* findMissingWinners(run: Run, { key, deadline, fromId, toId }: SettledKey, winner: Update) {
  const isAfterHeal = run.partitions.some(({ to }) => to + convergeWithinMs === deadline)
  for (const node of run.nodes) {
    const wrongAtId = [fromId, toId].find((id) => !findStoredCandidates(run, node, key, id).includes(winner))
    if (wrongAtId === undefined) continue
    const stored = storedUpdateAt(run, node, key, wrongAtId)
    const [actual] = storedVersionsAt(run, node, key, wrongAtId)
    const lastChange = isAfterHeal ? 'last partition healed' : "key's last update"
    yield fail({
      reason: 'not-converged',
      message:
        `${format.time(convergeWithinMs)} after the ${lastChange}, ` +
        `every node should have the winning entry for ${format.value(key)}, ${formatEntry(winner.entry)}. ` +
        `${node} had ${formatEntry(actual && { value: actual.value })}.`,
      at: deadline,
      value: winner.entryId,
      expected: winner.entry,
      actual,
      steps: [
        stored && describeUpdate(stored),
        describeUpdate(winner),
        ...explainMissingWinner(run, winner, node, deadline),
      ],
    })
  }
}

/** The observer sees only values, so it takes a read to tell the winner from an older entry with the same value. */
function* findOutdatedTimestamps(
  run: Run,
  { key, writes, reads, deadline }: SettledKey<Update>,
  winner: Update,
) {
  for (const operation of reads) {
    const ts = operation.reply?.body.ts
    const older = writes.find(({ entryId, entry }) => entryId === winner.entryId && entry.ts === ts)
    if (older === undefined || ts === winner.entry.ts) continue
    yield fail({
      reason: 'outdated-timestamp',
      message:
        `By ${format.time(deadline)}, every node should have the winning entry for ${format.value(key)}, ` +
        `${formatEntry(winner.entry)}. ` +
        `${operation.node} had the same value, but with the older ts ${older.entry.ts}.`,
      key,
      value: winner.entryId,
      expected: winner.entry,
      actual: older.entry,
      steps: [
        describeUpdate(older),
        describeUpdate(winner),
        ...explainSilence(run, winner, operation.node),
        step.replied(operation),
      ],
    })
  }
}

/** Shows the node rejecting the winner, if it did, and otherwise why the winner never arrived. */
function explainMissingWinner(run: Run, winner: Update, node: string, deadline: number): Step[] {
  // A message that carries a repeated value may be about another update.
  if (findUpdate(run, winner.entryId) === undefined) return explainSilence(run, winner, node)
  const steps = explainMissingWrite(run, winner, node, deadline)
  const token = findEntryToken(run, winner)
  if (token === undefined) return steps
  const messages = run.messages({ to: node, carrying: token })
  const first = messages.find(({ deliveries }) => deliveries.length > 0)
  const delivery = first?.deliveries[0]
  if (!delivery || first.drops.length > 0 || getStoreHistory(run).everStored(node, winner)) return steps
  const handling = { node, key: winner.key, received: delivery, acknowledged: delivery }
  return explainDeviation(run, handling, winner.entry, winner.entry)
}

/** Blames the handling of an update that `staleNode` lacks, if the node that accepted it then sent no message at all. */
function explainSilence(run: Run, { node, received }: Update, staleNode: string): Step[] {
  const sent = run.messages({ from: node, since: received.at, before: received.at + convergeWithinMs })
  if (node === staleNode || sent.length > 0) return []
  const text = `${node} sent nothing to its peers in the next ${format.time(convergeWithinMs)}.`
  return [step.cause({ ...step.missing(received.at, text, { node }), eventId: received.id })]
}

function findWinner(updates: Update[]): Update | undefined {
  let [winner] = updates
  for (const update of updates) if (winner && compareEntries(update.entry, winner.entry) > 0) winner = update
  return winner
}

/** A clause that names the field that decides between two entries. */
export function explainOrder(winner: Entry, loser: Entry): string {
  if (winner.ts !== loser.ts) return `ts ${winner.ts} > ${loser.ts}`
  if (winner.node !== loser.node) return `the timestamps tie and "${winner.node}" > "${loser.node}"`
  return 'both have the same timestamp and node ID'
}

function describeUpdate(update: Update): Step {
  const { ts, node } = update.entry
  const detail = update.isMerge ? ` (kv_merge: ts ${ts}, node ${node})` : ` and got ts ${ts}`
  return describeWrite(update, detail)
}

function describeLosingWrite(run: Run, write: Update, winner: Entry): Step {
  const { node, key, value, entry, received } = write
  const had = storedVersionsAt(run, node, key, received.id).filter((stored) => stored === winner)
  const seen = had.length > 0 ? { had } : { received: [winner] }
  const states = { ...seen, expected: [{ value, tsAbove: winner.ts }], assigned: [entry] }
  const comparison = omitUnseenFields(run, compareKey(node, key, states), received)
  return step.cause({ ...describeUpdate(write), comparison })
}

type Handling = { node: string; key: string; received: TraceEvent; acknowledged: TraceEvent }

/** The step in which a replica received an entry, and ended up with a different one than the model. */
function explainDeviation(run: Run, handling: Handling, incoming: Entry, expected: Entry): Step[] {
  const { node, key, received, acknowledged } = handling
  const had = storedVersionsAt(run, node, key, received.id)
  const has = storedVersionsAt(run, node, key, findNextInputId(run, node, acknowledged))
  const states = { had, received: [incoming], expected: [expected], has }
  return describeDeviation(run, received, key, states, formatStoreEntry(key, expected.value))
}
