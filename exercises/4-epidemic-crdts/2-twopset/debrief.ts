import { type DebriefSpec, format } from '#checks'
import { partition, partitionInHalf } from '#scenarios'
import { addRequest, findLargestMessage, removeRequest } from '../../shared/sets.ts'
import { plan } from './scenarios.ts'

const nodes = ['n1', 'n2']
const addAgainAt = 3000

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (removed: number) => {
      const result = await run(() => planRemovals(removed))
      const { bytes } = findLargestMessage(result, 0, addAgainAt)
      return {
        removed,
        bytes,
        returned: new Set(nodes.flatMap((node) => result.replicas.valuesAt(node))).size,
      }
    }
    const [few, some, many] = await Promise.all([measure(1), measure(10), measure(100)])
    const cost =
      many.bytes > 2 * few.bytes
        ? `your largest message still grew from ${format.bytes(few.bytes)} to ${format.bytes(many.bytes)}`
        : 'your nodes have to remember every one'
    return {
      summary: `One node added and removed up to ${many.removed} elements during a partition. Removing them frees nothing: ${cost}. A tombstone is what stops old gossip from bringing an element back, and it stops a new add too.`,
      table: {
        columns: [
          { heading: 'elements removed' },
          { heading: 'largest message', unit: 'bytes' },
          { heading: 'back after adding again' },
        ],
        rows: [few, some, many].map(({ removed, bytes, returned }) => [removed, bytes, returned]),
      },
      limitation:
        'you can never add an element again (5.3 fixes that), and tombstones pile up. A store can drop one only when every replica has it and no older message is in flight.',
    }
  },
}

/** The partition makes n2 catch up on everything at once, so that programs that send deltas show their state too. */
function planRemovals(count: number) {
  const requests = Array.from({ length: count }, (_, i) => 1000 + i).flatMap((element) => [
    { at: 100, node: 'n1', body: addRequest(element) },
    { at: 400, node: 'n1', body: removeRequest(element) },
    { at: addAgainAt, node: 'n1', body: addRequest(element) },
  ])
  return plan({ nodes, requests, faults: [partition('halves', 0, 700, partitionInHalf(nodes))] })
}
