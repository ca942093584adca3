import { type DebriefSpec, format, ungradedRuns } from '#checks'
import { convergeWithinMs, partition, partitionInHalf } from '#scenarios'
import { addRequest, findLargestMessage, removeRequest } from '../../../shared/sets.ts'
import { plan } from './scenarios.ts'

const nodes = ['n1', 'n2']
const healAt = 700
const addAgainAt = healAt + convergeWithinMs

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (removed: number) => {
      const result = await run(() => planRemovals(removed))
      const { bytes } = findLargestMessage(result, healAt, addAgainAt)
      return {
        removed,
        bytes,
        returned: new Set(nodes.flatMap((node) => result.replicas.valuesAt(node))).size,
      }
    }
    const [few, some, many] = await Promise.all([measure(1), measure(10), measure(100)])
    const cost =
      many.bytes > 2 * few.bytes
        ? `your largest message after healing was ${format.bytes(few.bytes)} for ${few.removed} removed element ` +
          `and ${format.bytes(many.bytes)} for ${many.removed}`
        : 'your nodes still had to remember each removed element'
    return {
      summary: `Your set was empty, but ${cost}. A tombstone stops old gossip from bringing an element back, and it stops a new add too.`,
      table: {
        columns: [
          { heading: 'elements removed' },
          { heading: 'largest message after healing', unit: 'bytes' },
          { heading: 'back after adding again' },
        ],
        rows: [few, some, many].map(({ removed, bytes, returned }) => [removed, bytes, returned]),
      },
      ...([few, some, many].some(({ returned }) => returned > 0) && ungradedRuns),
      method: 'Two nodes. During a partition, one adds the elements and removes them all.',
      limitation:
        'you can never add an element again (5.3 fixes that), and tombstones pile up. ' +
        "A 2P-Set can't drop one even when every replica has it, because a later add would bring the element back.",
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
  return plan({ nodes, requests, faults: [partition('halves', 0, healAt, partitionInHalf(nodes))] })
}
