import {
  fail,
  format,
  formatDifference,
  formatExcerpt,
  groupBy,
  memoizePerRun,
  type Run,
  type Step,
  skip,
  step,
  type Violation,
} from '#checks'
import { convergeWithinMs } from '#scenarios'
import {
  areVectorsEqual,
  compareKey,
  describeRejection,
  describeStoreChange,
  dominates,
  dominatesOrEquals,
  explainMissingWrite,
  findMaximalVersions,
  findUnreadableStore,
  formatKeyValue,
  formatVector,
  getStoreHistory,
  getVectorEntry,
  isKeyNotFound,
  isLwwMode,
  isVersionVector,
  listSettledKeys,
  mergeVectors,
  type VersionedValue,
  type VersionVector,
} from '#stores'
import { canonicalJson, type Json, type TracePoint, type Value } from '#trace'
import { storesOnlyReceivedValues } from '../../../shared/stores.ts'
import { findPossibleWinners, overwrites, winsByClock } from './lww-order.ts'
import {
  describeTimedWrite,
  describeVersionedWrite,
  explainDeviation,
  findStoredWrites,
  findSurvivors,
  formatVersion,
  formatVersions,
  getReads,
  getWritesUntil,
  isSameVersion,
  type Read,
  returnsWrite,
} from './model.ts'
import { findOnlyWrite, getWrites, type Write } from './writes.ts'

export function* assignsVectors(run: Run) {
  for (const write of getWrites(run)) {
    const { operation, received, key, vc, reportedVc } = write
    if (!operation.reply || (reportedVc && areVectorsEqual(reportedVc, vc))) continue
    const actual = operation.reply.body.vc
    const { node, value, context } = write
    const comparison = compareKey(node, key, {
      received: [{ value, vc: context, reason: 'context' }],
      expected: [{ value, vc }],
      assigned: [{ value, vc: reportedVc }],
    })
    yield fail({
      reason: reportedVc ? 'wrong-vector' : 'malformed-vector',
      message:
        `The vector for ${formatKeyValue(write)} ${contrastVectors(vc, actual)}. ` +
        `Copy the context and set ${operation.client}'s entry to its number of writes to this key, ` +
        'including this one.',
      at: received.at,
      key,
      value: write.entryId,
      expected: vc,
      actual,
      steps: describeWrites(run, key, received).with(-1, { ...describeVersionedWrite(write), comparison }),
    })
  }
}

/** A read must return only written versions, each once, and must find a key that its node has acknowledged. */
export function* readsWrittenVersions(run: Run) {
  for (const read of getReads(run)) {
    const { node, versions = [] } = read
    if (read.versions === undefined) {
      const message = 'Expected a "vv_read_ok" whose "values" is an array of {"value": …, "vc": {…}}.'
      yield failRead(run, read, 'malformed-versions', message)
    }
    const latest = getAckedWrites(read).at(-1)
    if (latest && versions.length === 0) {
      const message = `${node} returned no versions after acknowledging ${formatKeyValue(latest)}.`
      yield failRead(run, read, 'key-not-found', message, latest)
    }
    yield* matchVersionsToWrites(run, read)
  }
  yield* findObservedDuplicates(run)
}

/** Each version in a read must have the value and the vector of a different write. */
function* matchVersionsToWrites(run: Run, read: Read) {
  const { versions = [] } = read
  const known = hasHeardFromPeer(run, read) ? read.earlierWrites : getLocalWrites(read)
  for (const [index, version] of versions.entries()) {
    const { value, vc } = version
    const sameValue = known.filter((write) => canonicalJson(write.value) === canonicalJson(value))
    const write = sameValue.find((write) => areVectorsEqual(write.vc, vc)) ?? sameValue.at(-1)
    // A version may mix two writes. Unless its vector is the outdated part, its value is wrong.
    const owner = known.find((other) => areVectorsEqual(other.vc, vc))
    if (write === undefined) {
      const message = `No write of ${format.value(value)} had reached this node.`
      yield failRead(run, read, 'phantom-value', message)
    } else if (owner && !dominatesOrEquals(write.vc, vc)) {
      const [wanted, returned] = formatDifference(owner.value, value)
      const message =
        `The version with the vector ${formatVector(vc)} should have the value ${wanted}, ` +
        `but the read returned ${returned}.`
      yield failRead(run, read, 'value-changed', message, owner)
    } else if (!areVectorsEqual(write.vc, vc)) {
      const message = `In the read, the vector for ${format.value(value)} ${contrastVectors(write.vc, vc)}.`
      yield failRead(run, read, 'vector-changed', message, write)
    } else if (versions.slice(0, index).some((other) => isSameVersion(other, version))) {
      const message = `${formatVersion(version)} appears more than once.`
      yield failRead(run, read, 'duplicate-version', message, write)
    }
  }
}

/** Checks the observer's reads too. Duplicates can multiply so fast that the run is stopped before any client reads them. */
function* findObservedDuplicates(run: Run) {
  for (const event of run.events('repeat')) {
    const write = findOnlyWrite(run, event.value)
    if (write === undefined) continue
    const { message } = run.triggerOf(event)
    yield fail({
      reason: 'duplicate-version',
      message: `${event.node} returned ${formatVersion(write)} more than once, although it was written only once.`,
      at: event.at,
      value: write.entryId,
      steps: [
        describeVersionedWrite(write),
        message && step.received(message, undefined, { value: write.value as Value }),
        step.event(event, `${event.node} listed ${format.value(write.value)} again.`),
      ],
    })
  }
}

/** Reads must have no side effects, and must return the values that the observer saw. */
export function* readsConsistently(run: Run) {
  yield findUnreadableStore(run)
  const listValues = (versions: VersionedValue[]) =>
    [...new Set(versions.map(({ value }) => canonicalJson(value)))].sort()
  for (const read of getReads(run)) {
    const { reply, received, key, node, versions } = read
    // Skip delayed replies, because the store may have changed in the meantime.
    if (!versions || reply.at !== received.at || !getStoreHistory(run).observedKeys.includes(key)) continue
    const observed = listValues(findStoredWrites(run, node, key, received))
    if (observed.join() === listValues(versions).join()) continue
    const message = `${node} returned ${format.list(observed)} to the workbench, but gave a client different values at the same moment.`
    yield failRead(run, read, 'inconsistent-read', message)
  }
  yield storesOnlyReceivedValues(run)
}

/** A read must include its node's acknowledged writes unless they're dominated, and nothing dominated. */
export function* readsSiblings(run: Run) {
  for (const read of getReads(run)) {
    const { versions = [], earlierWrites } = read
    for (const version of versions) {
      const newer = findNewerVersion(version, versions)
      if (newer === undefined) continue
      const write = earlierWrites.find((write) => isSameVersion(write, version))
      const message =
        `${formatVersion(version)} should be gone, ` +
        `because ${formatVersion(newer)} dominates it: no count is lower, and one is higher.`
      yield failRead(run, read, 'dominated-sibling', message, write)
    }
    for (const write of findMaximalVersions(getAckedWrites(read))) {
      if (versions.some(({ vc }) => dominatesOrEquals(vc, write.vc))) continue
      const message =
        `${write.node} lost an acknowledged write. ` +
        `The read should include ${formatVersion(write)} or a version that dominates it.`
      yield failRead(run, read, 'missing-sibling', message, write)
    }
  }
}

export function* dropsOnlyDominatedVersions(run: Run) {
  for (const event of run.events('forget')) {
    const write = findOnlyWrite(run, event.value)
    if (write === undefined) continue
    // A handler's `learn` events precede its `forget` events, so this includes any replacement.
    const remaining = findStoredWrites(run, event.node, write.key, event)
    if (findNewerVersion(write, remaining)) continue
    const deviation = explainDeviation(run, write, event.node, event.at) ?? [describeStoreChange(run, event)]
    yield fail({
      reason: 'version-dropped',
      message:
        `${event.node} discarded ${formatVersion(write)} and kept ${formatVersions(remaining)}. ` +
        'A version must stay until another one dominates it.',
      at: event.at,
      value: write.entryId,
      steps: [...describeWrites(run, write.key, event, write), ...deviation],
    })
  }
}

/** A version must be gone once its node has stored one that dominates it, even if no client reads it then. */
export function* dropsDominatedVersions(run: Run) {
  const history = getStoreHistory(run)
  for (const { key, entryId, startEvent, endEvent } of history.allSpans) {
    const { node } = startEvent
    const write = findOnlyWrite(run, entryId)
    for (const other of history.spans(node, key)) {
      const last = other.startEvent.id > startEvent.id ? other.startEvent : startEvent
      if (endEvent && endEvent.at <= last.at) continue
      const newer = findOnlyWrite(run, other.entryId)
      if (!write || !newer || !findNewerVersion(write, [newer])) continue
      yield fail({
        reason: 'dominated-sibling',
        message: `${node} returned ${formatVersion(write)} after storing ${formatVersion(newer)}, which dominates it.`,
        at: last.at,
        value: entryId,
        steps: [
          ...describeWrites(run, key, last, write),
          ...(explainDeviation(run, write, node, last.at) ??
            [startEvent, other.startEvent].map((event) => describeStoreChange(run, event))),
        ],
      })
    }
  }
}

/** A write must be visible on its node once acknowledged, even if no client reads it. */
export function* storesAckedWrites(run: Run) {
  for (const write of getWrites(run)) {
    const { operation, received, node, key } = write
    const completed = operation.reply && operation.sent.reply?.deliveries[0]
    if (!completed || !getStoreHistory(run).observedKeys.includes(key)) continue
    const stored = findStoredWrites(run, node, key, completed)
    // A message that arrived in the meantime could have legitimately replaced the write.
    const wasInterrupted = run.trace.events
      .slice(received.id + 1, completed.id)
      .some((event) => event.kind === 'deliver' && event.dest === node)
    // Late replies can hold a client back, until its write arrives after one that was planned to replace it.
    const earlier = stored.filter((other) => other.received.id < received.id)
    const isOutdated = !isLwwMode(run) && findNewerVersion(write, earlier) !== undefined
    if (stored.includes(write) || wasInterrupted || isOutdated) continue
    const deviation = explainDeviation(run, write, node, completed.at) ?? []
    yield fail({
      reason: 'write-not-visible',
      message:
        `${node} acknowledged ${formatKeyValue(write)}, so reads should include it. ` +
        `The workbench read the key and got ${formatVersions(stored)}.`,
      at: received.at,
      value: write.entryId,
      steps: [...describeWrites(run, key, received), ...deviation],
    })
  }
}

/** A read must return one version: its node's last write, unless a peer may have sent a newer one since. */
export function* readsLastWrite(run: Run) {
  for (const read of getReads(run)) {
    if (read.versions && read.versions.length > 1)
      yield failRead(run, read, 'siblings-in-lww-mode', 'In lww mode, a read must return a single value.')
    const latest = getAckedWrites(read).at(-1)
    if (!latest || hasHeardFromPeer(run, read, latest.received.id)) continue
    const allowed = getLocalWrites(read).filter(({ received }) => received.id >= latest.received.id)
    if (allowed.some((write) => returnsWrite(read, write))) continue
    const message = `${read.node} should return its latest write, ${formatVersion(latest)}. In lww mode, a write replaces the stored value.`
    yield failRead(run, read, 'stale-read', message, latest)
  }
}

/** Once a node has stored a write, it must never store a value that the write overwrote. */
export function* neverUndoesOverwrites(run: Run) {
  const history = getStoreHistory(run)
  for (const { key, entryId, startEvent } of history.allSpans) {
    const { node, at } = startEvent
    const old = findOnlyWrite(run, entryId)
    if (old === undefined) continue
    const overwrite = history
      .spans(node, key)
      .filter((span) => span.startEvent.id < startEvent.id)
      .flatMap((span) => findOnlyWrite(run, span.entryId) ?? [])
      .findLast((write) => overwrites(run, write, old))
    if (overwrite === undefined) continue
    yield fail({
      reason: 'overwrite-undone',
      message: `${node} stored ${formatKeyValue(old)} after ${format.value(overwrite.value)}. ${explainOverwrite(overwrite, old)}`,
      at,
      value: overwrite.entryId,
      expected: overwrite.value,
      actual: old.value,
      steps: [
        describeVersionedWrite(old),
        describeVersionedWrite(overwrite),
        describeStoreChange(run, startEvent),
      ],
    })
  }
}

function explainOverwrite(write: Write, old: Write): string {
  const rule = `${format.value(write.value)} overwrote ${format.value(old.value)} on ${write.node}, so it must win on every node.`
  if (write.clock > old.clock) return rule
  const clocks =
    write.clock === old.clock
      ? `both were written at a clock time of ${format.clockReading(write.clock)}`
      : `its clock time, ${format.clockReading(write.clock)}, is before ${format.clockReading(old.clock)}`
  return `${rule} It needs the higher timestamp, although ${clocks}.`
}

/** Reads after the deadline must return exactly the versions that survive conflict resolution. */
export function* converges(run: Run) {
  const finalReads = findFinalReads(run)
  if (finalReads.length === 0) yield skip('no client read a key after the convergence deadline')
  const undecided: Violation[] = []
  for (const finalRead of finalReads) {
    const violation = checkFinalRead(run, finalRead, finalReads)
    if (violation?.isUndecided) undecided.push(violation)
    else yield violation
  }
  // These come last, because they don't show which replica is wrong.
  yield* undecided
}

type FinalRead = ReturnType<typeof findFinalReads>[number]

function checkFinalRead(
  run: Run,
  { read, quietMs, expected }: FinalRead,
  all: FinalRead[],
): Violation | undefined {
  const { versions = [], earlierWrites, node, key, received } = read
  const missing = expected.find((write) => !returnsWrite(read, write))
  const hasExtra = versions.some((version) => !expected.some((write) => isSameVersion(write, version)))
  if (!missing && !hasExtra) return undefined
  const culprit =
    missing ?? earlierWrites.find((write) => returnsWrite(read, write) && !expected.includes(write))
  const deviation = culprit && explainDeviation(run, culprit, node, received.at)
  const cause = deviation ?? (missing ? explainMissingWrite(run, missing, node, received.at) : [])
  const winners = isLwwMode(run) ? findPossibleWinners(run, earlierWrites) : []
  const rival = missing && winners.find((write) => returnsWrite(read, write))
  const detail = rival
    ? `${node} returned ${format.value(rival.value)}, but another read returned ${format.value(missing.value)}. ` +
      'Either write may win, but every node must pick the same one.'
    : `${node} should return ${formatVersions(expected)}. ${explainSurvivors(run, expected, read)}`
  const isUndecided = rival !== undefined && deviation === undefined
  const other = all.find(
    (final) => final.expected === expected && missing && returnsWrite(final.read, missing),
  )
  const otherSide = isUndecided && other ? describeOtherSide(run, other.read, rival, cause) : []
  return fail({
    reason: missing ? 'missing-version' : 'extra-version',
    message: `After ${format.time(quietMs)} without writes to ${format.value(key)} or faults, ${detail}`,
    at: received.at,
    key,
    value: missing?.entryId,
    winners: rival && winners.map(({ entryId }) => entryId),
    isUndecided: isUndecided || undefined,
    expected: expected.map(({ value, vc }) => ({ value, vc })),
    actual: versions,
    steps: [
      ...describeWrites(run, key, received, missing),
      ...otherSide,
      ...cause,
      step.decisive(describeRead(read)),
    ],
  })
}

/** A read that returned another possible winner than `rival`, and how its node passed `rival` over. */
function describeOtherSide(run: Run, read: Read, rival: Write, shown: Step[]): Step[] {
  return [
    ...describeRejection(run, rival, read.node, read.received.at, shown),
    step.decisive(describeRead(read)),
  ]
}

/** The reads after a key's deadline, with the versions that they should return. The key had `quietMs` to converge. */
export function findFinalReads(run: Run) {
  const readsByOperation = new Map(getReads(run).map((read) => [read.operation, read]))
  return listSettledKeys(run, getWrites(run), { withinMs: convergeWithinMs, lossyMs: 0 }).flatMap(
    (settled) => {
      const { writes, deadline } = settled
      const reads = settled.reads.flatMap((operation) => readsByOperation.get(operation) ?? [])
      const chosen = reads.flatMap((read) => writes.filter((write) => returnsWrite(read, write)))
      const expected = findSurvivors(run, writes, chosen)
      const nextFaultAt = run.partitions.find(({ from }) => from > deadline)?.from ?? Infinity
      const quietSince = deadline - convergeWithinMs
      return reads.map((read) => ({
        read,
        expected,
        quietMs: Math.min(read.received.at, nextFaultAt) - quietSince,
      }))
    },
  )
}

function explainSurvivors(run: Run, [winner, ...siblings]: Write[], read: Read): string {
  if (!winner || siblings.length > 0) return 'These versions are concurrent.'
  if (!isLwwMode(run)) return 'Its vector dominates all others.'
  const losers = read.earlierWrites.filter((write) => write !== winner)
  const returned = losers.find((write) => returnsWrite(read, write))
  if (returned && overwrites(run, winner, returned)) return explainOverwrite(winner, returned)
  if (findPossibleWinners(run, read.earlierWrites).length > 1)
    return 'Another write could have won instead, but every node must pick the same one.'
  if (!losers.every((write) => winsByClock(run, winner, write)))
    return 'Every other write was overwritten, or has a lower timestamp.'
  const tied = losers.find((write) => write.clock === winner.clock)
  return tied
    ? `It ties with ${tied.node}'s ${format.value(tied.value)} at ${format.clockReading(winner.clock)}, ` +
        `and ${winner.node} is the higher node ID.`
    : `It has the latest timestamp, ${format.clockReading(winner.clock)} on ${winner.node}'s clock.`
}

/** A read must return the context that lets the client's next write replace all the siblings. */
export function* returnsContext(run: Run) {
  for (const read of getReads(run)) {
    const { reply, versions = [] } = read
    const expected = mergeVectors(versions.map(({ vc }) => vc))
    const actual = reply.body.context
    if (versions.length === 0 || (isVersionVector(actual) && areVectorsEqual(actual, expected))) continue
    const reason = actual === undefined ? 'missing-context' : 'wrong-context'
    const message =
      `The read's context should be ${formatVector(expected)}, the element-wise maximum of its vectors, ` +
      `but was ${formatVectorField(actual)}.`
    yield { ...failRead(run, read, reason, message), expected, actual }
  }
}

const getLocalWrites = ({ earlierWrites, node }: Read) => earlierWrites.filter((write) => write.node === node)

/** A write may be visible on its node once it arrives, and must be once it is acknowledged. */
const getAckedWrites = (read: Read) =>
  getLocalWrites(read).filter(({ operation: { reply } }) => reply && reply.at <= read.received.at)

const getPeerDeliveries = memoizePerRun((run) =>
  groupBy(
    run.messages().flatMap(({ deliveries }) => deliveries),
    ({ dest }) => dest,
  ),
)

/** Whether the node received a message from a peer between event `sinceId` and the read. */
const hasHeardFromPeer = (run: Run, { node, received }: Read, sinceId = -1) =>
  (getPeerDeliveries(run).get(node) ?? []).some(({ id }) => sinceId < id && id < received.id)

/** The first candidate that dominates the version. */
const findNewerVersion = ({ vc }: VersionedValue, candidates: VersionedValue[]) =>
  candidates.find((other) => dominates(other.vc, vc))

/** `write` is the one that the read got wrong. */
function failRead(run: Run, read: Read, reason: string, message: string, write?: Write) {
  const deviation = write && explainDeviation(run, write, read.node, read.received.at)
  const steps = [
    ...describeWrites(run, read.key, read.received, write),
    ...(deviation ?? []),
    describeRead(read),
  ]
  return fail({ reason, message, at: read.received.at, key: read.key, value: write?.entryId, steps })
}

/** The last four writes to a key, up to and including `until`. Always includes `failing`, however old it is. */
function describeWrites(run: Run, key: string, until: TracePoint, failing?: Write): Step[] {
  return getWritesUntil(run, key, until)
    .filter((write, index, writes) => write === failing || index >= writes.length - 4)
    .map(isLwwMode(run) ? describeTimedWrite : describeVersionedWrite)
}

function describeRead({ operation, reply, key, node, versions }: Read): Step {
  const { client, sent } = operation
  const body = versions ? formatVersions(versions) : formatExcerpt(reply.body)
  const result = isKeyNotFound(operation) ? 'error 20' : body
  const text = `${client} read ${format.value(key)} from ${node} and got ${result}.`
  return step.event((sent.reply ?? sent).event, text)
}

/** Past this size, a difference is hard to spot in two whole vectors. */
const maxComparedEntries = 3

function contrastVectors(expected: VersionVector, actual: Json | undefined): string {
  if (isVersionVector(actual)) {
    const clients = Object.keys({ ...expected, ...actual })
    const wrong = clients.find(
      (client) => getVectorEntry(expected, client) !== getVectorEntry(actual, client),
    )
    if (wrong !== undefined && clients.length > maxComparedEntries)
      return `should have ${getVectorEntry(expected, wrong)} for ${wrong}, but had ${actual[wrong] ?? 'no entry'}`
  }
  return `should be ${formatVector(expected)}, but was ${formatVectorField(actual)}`
}

function formatVectorField(field: Json | undefined): string {
  if (field === undefined) return 'missing'
  return isVersionVector(field) ? formatVector(field) : `${format.value(field)}, which is not a vector`
}
