import {
  areVectorsEqual,
  type Finding,
  fail,
  findMaximalVersions,
  formatKeyValue,
  formatValue,
  formatVector,
  holds,
  isKeyNotFound,
  pluralize,
  type Run,
  type VersionedValue,
} from '#checks'
import { canonicalJson } from '#trace'
import { explainDeviation } from './model.ts'
import {
  describeRead,
  getLocalWrites,
  getReads,
  isAckedBefore,
  returnsWrite,
  type VersionedRead,
} from './reads.ts'
import {
  describeWrites,
  findNewerVersion,
  formatVersion,
  isLost,
  isLwwMode,
  isSameVersion,
  type VersionedWrite,
} from './writes.ts'

type Problem = { reason: string; message: string; write?: VersionedWrite | undefined }

/**
 * A read must return only written versions, with no duplicates or dominated ones, and the correct conflict flag. It must
 * also reflect every write that its node has acknowledged.
 */
export function checkReadSiblings(run: Run): Finding {
  for (const read of getReads(run)) {
    const problem = findProblem(run, read)
    if (problem === undefined) continue
    const { reason, message, write } = problem
    const deviation = write && explainDeviation(run, write, read.node, read.received.at)
    const steps = [
      ...describeWrites(run, read.key, read.received, write),
      ...(deviation ?? []),
      describeRead(read),
    ]
    return fail({ reason, message, at: read.received.at, value: write?.entryId, steps })
  }
  return holds
}

function findProblem(run: Run, read: VersionedRead): Problem | undefined {
  const { operation, earlierWrites, key, node, versions } = read
  const localWrites = getLocalWrites(read)
  // A write may be visible once it arrives, and must be once it is acknowledged.
  const acked = localWrites.filter((write) => isAckedBefore(write, read))
  const latest = acked.at(-1)
  if (isKeyNotFound(operation)) {
    if (latest === undefined) return undefined
    const message = `${node} returned error 20 after acknowledging ${formatKeyValue(latest)}.`
    return { reason: 'key-not-found', message, write: latest }
  }
  if ((hasPeerMessageBefore(run, read) ? earlierWrites : localWrites).length === 0) {
    const message = `No write to ${formatValue(key)} had reached ${node}, so the read should return error 20.`
    return { reason: 'unwritten-key-found', message }
  }
  if (versions === undefined) {
    const message =
      'Expected a "vv_read_ok" whose "values" is an array of {"value": …, "vc": {…}}, with no other fields.'
    return { reason: 'malformed-versions', message }
  }
  return (
    findInvalidVersion(versions, earlierWrites) ??
    (isLwwMode(run) ? findLwwProblem(run, read, latest) : findSiblingProblem(read, acked)) ??
    findWrongConflictFlag(read, versions.length)
  )
}

/** Whether the node received a message from a peer between event `sinceId` and the read. */
function hasPeerMessageBefore({ index }: Run, { node, received }: VersionedRead, sinceId = -1): boolean {
  return index.serverMessages.some(
    ({ event, deliveries }) =>
      event.dest === node && deliveries.some(({ id }) => sinceId < id && id < received.id),
  )
}

function findInvalidVersion(versions: VersionedValue[], writes: VersionedWrite[]): Problem | undefined {
  if (versions.length === 0)
    return { reason: 'empty-versions', message: 'A read must return at least one version, or error 20.' }
  const seen = new Set<VersionedWrite>()
  for (const version of versions) {
    const write = writes.find((candidate) => isSameVersion(candidate, version))
    if (write === undefined) return explainUnknownVersion(version, writes)
    if (seen.has(write))
      return {
        reason: 'duplicate-version',
        message: `${formatVersion(version)} appears more than once.`,
        write,
      }
    seen.add(write)
  }
  return undefined
}

function explainUnknownVersion({ value, vc }: VersionedValue, writes: VersionedWrite[]): Problem {
  const candidates = writes.filter((write) => canonicalJson(write.value) === canonicalJson(value))
  const misnumbered = candidates.find(({ reportedVc }) => reportedVc && areVectorsEqual(reportedVc, vc))
  const write = misnumbered ?? candidates.at(-1)
  if (write === undefined) {
    const original = writes.find((other) => typeof other.value === 'number' && String(other.value) === value)
    const detail = original ? ` The number ${value} came back as a string.` : ''
    return { reason: 'phantom-value', message: `No client wrote ${formatValue(value)} to this key.${detail}` }
  }
  return {
    reason: misnumbered ? 'wrong-vector' : 'vector-changed',
    message: `${formatValue(value)} should have the vector ${formatVector(write.vc)}, but the ${misnumbered ? 'write was assigned' : 'read returned'} ${formatVector(vc)}.`,
    write,
  }
}

function findSiblingProblem(
  { versions = [], earlierWrites }: VersionedRead,
  acked: VersionedWrite[],
): Problem | undefined {
  for (const version of versions) {
    const newer = findNewerVersion(version, versions)
    if (newer === undefined) continue
    const message = `${formatVersion(version)} should be gone, because ${formatVersion(newer)} dominates it: every entry of its vector is at least as high.`
    return {
      reason: 'dominated-sibling',
      message,
      write: earlierWrites.find((write) => isSameVersion(write, version)),
    }
  }
  const lost = findMaximalVersions(acked).find((write) => isLost(write, versions))
  if (lost === undefined) return undefined
  const message = `${lost.node} lost an acknowledged write. The read should include ${formatVersion(lost)} or a version that dominates it.`
  return { reason: 'missing-sibling', message, write: lost }
}

function findLwwProblem(
  run: Run,
  read: VersionedRead,
  latest: VersionedWrite | undefined,
): Problem | undefined {
  const { versions = [], node } = read
  if (versions.length > 1)
    return { reason: 'siblings-in-lww-mode', message: 'In lww mode, a read must return a single value.' }
  // A peer may have sent a newer version since the write.
  if (latest === undefined || hasPeerMessageBefore(run, read, latest.received.id)) return undefined
  if (
    getLocalWrites(read).some((write) => write.received.id >= latest.received.id && returnsWrite(read, write))
  )
    return undefined
  const message = `${node} should return its latest write, ${formatVersion(latest)}. In lww mode, a write replaces the stored value.`
  return { reason: 'stale-read', message, write: latest }
}

function findWrongConflictFlag({ conflict }: VersionedRead, versionCount: number): Problem | undefined {
  const expected = versionCount > 1
  if (conflict === expected) return undefined
  const message = `The read returned ${pluralize(versionCount, 'value')}, so "conflict" should be ${expected}.`
  return { reason: 'wrong-conflict-flag', message }
}
