import { formatValue, getWritesByValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { copiesOf } from '../checks/copies.ts'

export const directToAll: Mistake = {
  slug: 'direct-to-all',
  title: 'Whoever has a value from a client sends it to everybody',
  cause:
    'The node at which a value starts sends it to all others, and nobody passes it on. Each gets one copy; but a node has as many neighbours as there are others, whatever tree_info says.',
  fix: 'Send to the neighbours in the tree only, and let each node pass a new value on to its own neighbours, except the one it came from.',
  supersedes: ['star'],
  /** Every copy of every value was sent by the node that the client had given it to, and there were several such nodes. */
  evidence(run) {
    const { length: nodes } = run.trace.plan.nodes
    const writes = getWritesByValue(run, workload)
    const copies = copiesOf(run, workload)
    if (nodes < leastNodes || copies.some(({ key, sent }) => writes.get(key)?.[0]?.node !== sent.event.src))
      return undefined
    const complete = [...writes].filter(
      ([key]) =>
        new Set(copies.filter((copy) => copy.key === key).map(({ sent }) => sent.event.dest)).size ===
        nodes - 1,
    )
    const [one, other] = complete.map(([key, [write]]) => ({
      write,
      value: run.index.replicaState.get(key)?.value,
    }))
    const origins = new Set(complete.map(([, [write]]) => write?.node))
    if (one === undefined || other === undefined || origins.size < 2) return undefined
    return `${one.write?.node} sent ${formatValue(one.value)} to all ${nodes - 1} others itself, and ${other.write?.node} so ${formatValue(other.value)}. Of ${pluralize(copies.length, 'copy', 'copies')} in this run no node passed one on.`
  },
}

/** In smaller networks a tree may well have a node that is everybody's neighbour. */
const leastNodes = 4
