import { formatValue } from '../../../common/format.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Exchange, Run } from '../run.ts'
import { type Step, step } from '../steps.ts'

/** The tree neighbors in each node's first reply. Omits nodes that weren't queried. */
export function getReportedNeighbors(run: Run): Map<string, string[]> {
  const reported = new Map<string, string[]>()
  for (const { node, reply } of run.exchanges('tree_info')) {
    if (!reported.has(node) && Array.isArray(reply.neighbors)) reported.set(node, reply.neighbors.map(String))
  }
  return reported
}

export function describeTreeInfo({ node, reply, replyEvent }: Exchange): Step {
  return step.event(replyEvent, `${node} reported ${formatValue(reply.neighbors)} as its neighbors.`)
}

/** Requires `neighbors` to be an array of distinct peers that stays the same between replies. */
export function checkNeighborLists(run: Run): Finding {
  const firstReports = new Map<string, { info: Exchange; neighbors: string[] }>()
  for (const info of run.exchanges('tree_info')) {
    const { node, at, reply } = info
    const neighbors: unknown = reply.neighbors
    const reject = (reason: string, detail: string) =>
      fail({
        reason,
        message: `"neighbors" in ${node}'s "tree_info" reply should list other nodes once each, but ${detail}.`,
        at,
        steps: [describeTreeInfo(info)],
      })
    if (!Array.isArray(neighbors)) return reject('neighbors-not-array', "it isn't an array")
    const unknown = neighbors.find((id) => !run.trace.plan.nodes.includes(id))
    if (unknown !== undefined) return reject('unknown-neighbor', `${formatValue(unknown)} isn't a node ID`)
    if (neighbors.includes(node)) return reject('self-neighbor', `it includes ${node} itself`)
    const duplicate = neighbors.find((id, index) => neighbors.indexOf(id) !== index)
    if (duplicate !== undefined) return reject('duplicate-neighbor', `it repeats ${duplicate}`)
    const first = firstReports.get(node)
    if (first === undefined) firstReports.set(node, { info, neighbors })
    else if (
      first.neighbors.length !== neighbors.length ||
      first.neighbors.some((id) => !neighbors.includes(id))
    ) {
      return fail({
        reason: 'tree-changed',
        message:
          `${node}'s tree neighbors changed from ${formatValue(first.neighbors)} to ${formatValue(neighbors)}. ` +
          'The tree should stay fixed.',
        at,
        steps: [describeTreeInfo(first.info), describeTreeInfo(info)],
      })
    }
  }
  return holds
}
