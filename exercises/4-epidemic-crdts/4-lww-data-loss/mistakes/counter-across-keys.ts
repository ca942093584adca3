import { formatValue, getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite, type VersionedWrite } from '../checks/writes.ts'

export const counterAcrossKeys: Mistake = {
  slug: 'counter-across-keys',
  title: 'One counter shared by all keys',
  cause:
    "The node shares one counter across all the keys that a client writes, so the count for a new key doesn't start at 1.",
  fix: 'Keep a separate counter for each (key, client) pair, for example in a Map from key to vector.',
  supersedes: consequencesOfWrongVectors,
  /** Every first write to a key continues the count from the client's previous write to another key. */
  evidence(run) {
    const lastByClient = new Map<string, VersionedWrite>()
    const firstWrites = getVvModeWrites(run).flatMap((write) => {
      const { client } = write.operation
      const previous = lastByClient.get(client)
      lastByClient.set(client, write)
      const isFirst =
        getVectorEntry(write.vc, client) === 1 && previous !== undefined && previous.key !== write.key
      return isFirst ? [{ write, previous }] : []
    })
    const continuesCount = firstWrites.every(
      ({ write, previous }) => getReportedCounter(write) === getReportedCounter(previous) + 1,
    )
    const [first] = firstWrites
    if (first === undefined || firstWrites.length < minOccurrences || !continuesCount) return undefined
    const { previous, write } = first
    const { client } = write.operation
    return `${formatWrite(write)} That was its first write to this key. Its previous write, to ${formatValue(previous.key)}, got ${client}:${getReportedCounter(previous)}.`
  },
}

/** A single occurrence could be a coincidence. */
const minOccurrences = 2

function getReportedCounter({ reportedVc = {}, operation }: VersionedWrite): number {
  return getVectorEntry(reportedVc, operation.client)
}
