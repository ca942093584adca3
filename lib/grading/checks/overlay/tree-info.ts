import { type Finding, holds } from '../finding.ts'
import { formatList, formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'

/** What a node answered to a client's `tree_info`. */
export type TreeInfo = {
  node: string
  /** When the request reached the node, and the id of that event. */
  at: number
  arrivalEventId: number
  /** As it was answered; `checkNeighborLists` judges it. */
  neighbors: unknown
  messageCount: unknown
  /** The id of the event by which the answer left. */
  replyEventId: number
}

/** Every answered `tree_info` of a run, in the order in which they were asked. */
export function findTreeInfos({ index }: Run): TreeInfo[] {
  return index.operations.flatMap(({ request, node, sent, reply }): TreeInfo[] => {
    const [arrival] = sent.deliveries
    if (request.type !== 'tree_info' || reply?.body.type !== 'tree_info_ok' || arrival === undefined)
      return []
    const { neighbors, message_count: messageCount } = reply.body
    const answeredId = sent.reply?.event.id ?? arrival.id
    return [
      { node, at: arrival.at, arrivalEventId: arrival.id, neighbors, messageCount, replyEventId: answeredId },
    ]
  })
}

/** By node, the neighbours in the tree that it named when it was first asked. A node that was not asked is missing. */
export function getReportedNeighbors(run: Run): Map<string, string[]> {
  const named = new Map<string, string[]>()
  for (const { node, neighbors } of findTreeInfos(run)) {
    if (!named.has(node) && Array.isArray(neighbors)) named.set(node, neighbors.map(String))
  }
  return named
}

/** `neighbors` is a list of other nodes, each of them once, and the same whenever a node is asked. */
export function checkNeighborLists(run: Run): Finding {
  const before = new Map<string, { at: number; list: string[] }>()
  for (const { node, at, neighbors } of findTreeInfos(run)) {
    const fails = (what: string): Finding => ({
      kind: 'fails',
      at,
      message: `At ${formatTime(at)} ${node} was asked for its "tree_info". Its "neighbors" should be a list of other nodes, each of them once; ${what}`,
    })
    if (!Array.isArray(neighbors)) return fails(`it was ${formatValue(neighbors as never)}.`)
    const stranger = neighbors.find((id) => !run.trace.plan.nodes.includes(id))
    if (stranger !== undefined) return fails(`${formatValue(stranger)} in it is not the name of a node.`)
    if (neighbors.includes(node)) return fails(`${node} itself stood in it.`)
    const list = neighbors as string[]
    const twice = list.find((id, index) => list.indexOf(id) !== index)
    if (twice !== undefined) return fails(`${twice} stood in it more than once.`)
    const first = before.get(node)
    if (first === undefined) before.set(node, { at, list })
    else if (first.list.length !== list.length || first.list.some((id) => !list.includes(id))) {
      return {
        kind: 'fails',
        at,
        message: `${node} named ${formatList(first.list)} as its neighbours in the tree at ${formatTime(first.at)}, and ${formatList(list)} at ${formatTime(at)}. The tree should stay as it is.`,
      }
    }
  }
  return holds
}
