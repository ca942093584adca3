import {
  formatTime,
  formatValue,
  formatVector,
  getVectorEntry,
  type Mistake,
  type VersionedWrite,
} from '#checks'
import { keyText } from '../checks/version-words.ts'
import { consequencesOfWrongVectors, vectorsIn } from '../checks/wrong-vectors.ts'

export const counterAcrossKeys: Mistake = {
  slug: 'counter-across-keys',
  title: 'One counter serves all keys',
  cause: "A client's writes are numbered through all keys, so the first one of a key is not its first.",
  fix: 'Keep the largest number for each key and client: a Map of vectors, by key.',
  supersedes: consequencesOfWrongVectors,
  /** Each first write of a key got the number after that of its client's last write, of another key. */
  evidence(run) {
    const last = new Map<string, VersionedWrite>()
    const firsts = vectorsIn(run).flatMap((written) => {
      const { client } = written.operation
      const before = last.get(client)
      last.set(client, written)
      const isFirst =
        getVectorEntry(written.vc, client) === 1 && before !== undefined && before.key !== written.key
      return isFirst ? [{ written, before }] : []
    })
    const goOn = firsts.every(({ written, before }) => entryIn(written) === entryIn(before) + 1)
    const [first] = firsts
    if (first === undefined || firsts.length < enough || !goOn) return undefined
    const { before, written } = first
    const { operation, arrival, key, value, reportedVc = {} } = written
    const { client, node } = operation
    return `At ${formatTime(arrival.at)} ${client} wrote ${keyText(key)} = ${formatValue(value)} at ${node}, its first write of this key, and was answered ${formatVector(reportedVc)}. Its last write had been of ${keyText(before.key)}, and had got ${client}:${entryIn(before)}.`
  },
}

/** So often, at least; once it may be chance. */
const enough = 2

/** The number that a client's write was given. */
function entryIn({ reportedVc = {}, operation }: VersionedWrite): number {
  return getVectorEntry(reportedVc, operation.client)
}
