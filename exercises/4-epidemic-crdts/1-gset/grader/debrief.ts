import { type DebriefSpec, format } from '#checks'
import type { Value } from '#trace'
import { sampleSets } from './scenarios.ts'

/** Each law as an equation, with the node that computes each side in the merge-laws scenario. */
const equations = [
  { law: 'commutative', sides: { n1: 'A+B', n2: 'B+A' }, allows: 'reordered' },
  { law: 'associative', sides: { n4: '(A+B)+C', n5: 'A+(B+C)' }, allows: 'relayed, batched' },
  { law: 'idempotent', sides: { n1: 'A+B', n3: 'A+B+B' }, allows: 'duplicated, resent' },
]

const formatSet = (elements: Value[]) => `{${elements.toSorted().join()}}`

export const debrief: DebriefSpec = {
  scenarios: ['merge-laws', 'lossy'],
  measure({ getGradedRuns }) {
    const [isolated] = getGradedRuns('merge-laws')
    const [lossy] = getGradedRuns('lossy')
    const { nodes, replicas } = lossy
    const lost = lossy.messages({ droppedBy: 'loss' }).length
    const duplicated = lossy.messages().filter(({ deliveries }) => deliveries.length > 1).length
    const orders = new Set(nodes.map((node) => replicas.valuesAt(node).join())).size
    const { A, B, C } = sampleSets
    const orderCount = orders === 1 ? 'one order' : `${orders} different orders`
    return {
      summary:
        `Your ${nodes.length} nodes ended with the same ${replicas.stored.size} elements, ` +
        `in a run that lost ${format.count(lost, 'message')} and duplicated ${format.number(duplicated)}. ` +
        `They learned the elements in ${orderCount}. ` +
        'Gossip is safe because your merge obeys three laws.',
      table: {
        columns: ['your merge is', 'on one node', 'on another', 'so gossip can be'].map((heading) => ({
          heading,
        })),
        rows: equations.map(({ law, sides, allows }) => {
          const results = Object.entries(sides).map(
            ([node, side]) => `${side} = ${formatSet(isolated.replicas.valuesAt(node))}`,
          )
          return [law, ...results, allows]
        }),
      },
      method: `Your merge (+), run on A=${formatSet(A)}, B=${formatSet(B)} and C=${formatSet(C)}.`,
      limitation:
        'this works because the set only grows. Delete an element from one node, and merging any set that still has it brings it back.',
    }
  },
}
