import { formatObserved } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import type { Mistake } from './mistake.ts'

export const neverForwards: Mistake = {
  slug: 'never-forwards',
  title: 'Values are never forwarded',
  cause: 'The node stores a value but never sends it to another node.',
  fix: "Check that each new value is sent to peers, at once or from a timer, and that the list of peers isn't empty.",
  exampleTask: '1.1',
  /** Detects a cluster that stores values but never sends a message between nodes. */
  *evidence(run) {
    const { topology, nodes, until } = run.trace.plan
    const linkCount = nodes.length * (nodes.length - 1)
    // Without a topology, every node can send to every other.
    const hasNeighbors = nodes.some((node) => (topology?.[node] ?? nodes.slice(1)).length > 0)
    if (!hasNeighbors || run.index.serverMessages.length > 0) return
    // Nodes that are isolated for the whole run have no reason to send.
    if (run.partitions.some(({ from, to, links }) => from <= 0 && to >= until && links.size >= linkCount))
      return
    for (const event of run.events('learn')) {
      const label = formatObserved(event)
      yield cite([event], `${event.node} stored ${label}, but no node ever sent a message to a peer.`)
    }
  },
  isRefutedBy: (run) => run.messages().length > 0,
}
