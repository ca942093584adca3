import {
  areVectorsEqual,
  type Finding,
  fail,
  formatKeyValue,
  formatValue,
  formatVector,
  holds,
  isVersionVector,
  mergeVectors,
  type Run,
} from '#checks'
import type { Json } from '#trace'
import { describeRead, getReads } from './reads.ts'
import { describeWrites, getWrites, isLwwMode, type VersionedWrite } from './writes.ts'

/** Empty in lww mode, where vectors aren't graded. */
export function getVvModeWrites(run: Run): VersionedWrite[] {
  return isLwwMode(run) ? [] : getWrites(run)
}

export function checkWriteVectors(run: Run): Finding {
  for (const write of getWrites(run)) {
    const { operation, received, key, vc, reportedVc } = write
    if (operation.reply === undefined || (reportedVc !== undefined && areVectorsEqual(reportedVc, vc)))
      continue
    const actual = operation.reply.body.vc
    return fail({
      reason: reportedVc === undefined ? 'malformed-vector' : 'wrong-vector',
      message: `The vector for ${formatKeyValue(write)} should be ${formatVector(vc)}, but was ${formatVectorField(actual)}. Copy the context and set ${operation.client}'s entry to its number of writes to this key, including this one.`,
      at: received.at,
      value: write.entryId,
      expected: vc,
      actual,
      steps: describeWrites(run, key, received),
    })
  }
  return holds
}

/** A read must return the context that lets the client's next write replace all the siblings. */
export function checkReadContext(run: Run): Finding {
  for (const read of getReads(run)) {
    const { operation, versions = [], key, received } = read
    if (versions.length === 0) continue
    const expected = mergeVectors(versions.map(({ vc }) => vc))
    const actual = operation.reply?.body.context
    if (isVersionVector(actual) && areVectorsEqual(actual, expected)) continue
    return fail({
      reason: actual === undefined ? 'missing-context' : 'wrong-context',
      message: `The read's context should be ${formatVector(expected)}, the element-wise maximum of its vectors, but was ${formatVectorField(actual)}.`,
      at: received.at,
      expected,
      actual,
      steps: [...describeWrites(run, key, received), describeRead(read)],
    })
  }
  return holds
}

function formatVectorField(field: Json | undefined): string {
  if (field === undefined) return 'missing'
  return isVersionVector(field) ? formatVector(field) : `${formatValue(field)}, which is not a vector`
}
