import { type DebriefSpec, format, ungradedRuns } from '#checks'
import { countEdges } from '#gossip'
import {
  broadcastDefaults,
  broadcastRequest,
  definePlans,
  fullMeshTopology,
  gridTopology,
  lineTopology,
} from '#scenarios'
import type { Topology } from '#trace'

/** Long enough for a program that holds a value at each of the line's 24 hops. */
const plan = definePlans({
  ...broadcastDefaults,
  requests: [broadcastRequest(100, 'n1', 42)],
  readAt: 'never',
  until: 10_000,
})

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (network: string, topology: Topology) => {
      const result = await run(() => plan({ topology }))
      const reached = result.replicas.learned(42).size - 1
      const sent = result.forwards({ since: 0 }).length
      const redundant = sent > reached ? 1 - reached / sent : 0
      return { network, edges: countEdges(result.plan), reached, sent, redundant }
    }
    const rows = await Promise.all([
      measure('line', lineTopology(25)),
      measure('5×5 grid', gridTopology(5)),
      measure('full mesh', fullMeshTopology(25)),
    ])
    const [line, grid, mesh] = rows
    const trend =
      line.sent < grid.sent && grid.sent < mesh.sent
        ? ' With the same 25 nodes, more links cost more messages.'
        : ''
    const messageCount = format.count(grid.sent, 'message')
    const otherNodes = format.count(grid.reached, 'other node')
    const redundantShare = format.percent(grid.redundant)
    return {
      summary:
        `On the grid, you sent ${messageCount} to reach ${otherNodes}, ` +
        `so ${redundantShare} of the messages were redundant.${trend}`,
      table: {
        columns: [
          { heading: 'network' },
          { heading: 'links' },
          { heading: 'other nodes reached' },
          { heading: 'messages' },
          { heading: 'redundant', unit: 'fraction' },
        ],
        rows: rows.map((row) => [row.network, row.edges, row.reached, row.sent, row.redundant]),
      },
      ...(rows.some(({ reached }) => reached < 24) && ungradedRuns),
      method: "One value, 25 nodes, no faults. Replies aren't counted.",
      limitation:
        'a flood never resends a value. If every copy bound for a node is lost, that node never gets the value.',
    }
  },
}
