import { formatValue } from '../../../common/format.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'

/** A node's reply to `tree_info`. */
export type TreeInfo = {
  node: string
  /** When the request arrived. */
  at: number
  /** Unvalidated; see `checkNeighborLists`. */
  neighbors: unknown
  replyEventId: number
}

export function findTreeInfos({ index }: Run): TreeInfo[] {
  return index.operations.flatMap(({ request, node, sent, reply }): TreeInfo[] => {
    const [arrival] = sent.deliveries
    if (request.type !== 'tree_info' || reply?.body.type !== 'tree_info_ok' || arrival === undefined)
      return []
    const { neighbors } = reply.body
    const replyEventId = sent.reply?.event.id ?? arrival.id
    return [{ node, at: arrival.at, neighbors, replyEventId }]
  })
}

/** The tree neighbors in each node's first reply, or in a later one by time `until`. Omits nodes that weren't queried. */
export function getReportedNeighbors(run: Run, until = -Infinity): Map<string, string[]> {
  const reported = new Map<string, string[]>()
  for (const { node, neighbors, at } of findTreeInfos(run)) {
    if ((!reported.has(node) || at <= until) && Array.isArray(neighbors))
      reported.set(node, neighbors.map(String))
  }
  return reported
}

export function describeTreeInfo({ trace }: Run, { node, neighbors, replyEventId }: TreeInfo): Step {
  const reply = trace.events[replyEventId] as TraceEvent
  return step.event(reply, `${node} reported ${formatValue(neighbors as Json)} as its neighbors.`)
}

/** Requires `neighbors` to be an array of distinct peers that stays the same between replies. */
export function checkNeighborLists(run: Run): Finding {
  const firstReports = new Map<string, { info: TreeInfo; neighbors: string[] }>()
  for (const info of findTreeInfos(run)) {
    const { node, at, neighbors } = info
    const reject = (reason: string, detail: string) =>
      fail({
        reason,
        message: `"neighbors" in ${node}'s "tree_info" reply should list other nodes once each, but ${detail}.`,
        at,
        steps: [describeTreeInfo(run, info)],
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
        expected: first.neighbors,
        actual: neighbors,
        steps: [describeTreeInfo(run, first.info), describeTreeInfo(run, info)],
      })
    }
  }
  return holds
}
