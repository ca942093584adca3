import { isCounter, type NetworkView } from '../cluster/network-view.ts'
import { getNodeMarker, type NetworkCursor, type NodeMarker } from '../cluster/node-marker.ts'
import { formatStored, formatValueLabel, presenceAt } from '../cluster/propagation.ts'
import type { DirectedLink } from '../cluster/route.ts'
import type { ValueFlow } from '../cluster/value-flow.ts'
import { listWrongTreeNodes } from '../evidence/tree.ts'
import { buildCounterModel } from '../table/counter-table.ts'
import { judgeKey } from '../table/key-marks.ts'
import type { CellMark, TableCursor } from '../table/table-model.ts'
import { createValueJudge } from '../table/value-marks.ts'

export type PictureCursor = NetworkCursor &
  Pick<TableCursor, 'failure'> & {
    /** The node whose reply or message failed the check. It's marked only once `failure` is set. */
    blamedNode?: string | undefined
    /** The link of the step that caused the failure. It's set even before the clock gets there. */
    failedLink?: DirectedLink | undefined
  }

export type NodeStatus = {
  marker: NodeMarker
  /** What the table says is wrong with the node. It's drawn instead of `marker`. */
  mark?: CellMark | undefined
  /** The node's state has no mark, but its reply or message failed the check. */
  isBlamed?: boolean
  /** For a key, the stored value that `mark` is about, which needn't be the selected one. */
  markedValue?: string | undefined
  /** What the node has or reads, if the marker doesn't say. */
  holding?: string | undefined
  /** When the node got the selected value, if it has it. */
  storedAt?: number | undefined
  /** How many messages that carried the value to the node were dropped, if it lacks the value. */
  drops?: number
  /** The time from the client's write until the node stored the value. Unset for the origin. */
  latencyMs?: number | undefined
}

/** The status of every node. It uses the table's rules, but only for the selected value, its key or the counter. */
export function judgeNodes(
  network: NetworkView,
  flow: ValueFlow,
  cursor: PictureCursor,
): Map<string, NodeStatus> {
  const judge = createNodeJudge(network, flow, cursor)
  const statuses = new Map(
    network.propagation.nodes.map((node): [string, NodeStatus] => {
      const marker = getNodeMarker(network, flow, node, cursor)
      const status = { marker, ...findArrival(flow, node, cursor.at) }
      return [node, marker === 'down' ? status : judge(node, status)]
    }),
  )
  // `never` and `missing` share a glyph, so without color, a node that still has time would look like one that failed.
  if ([...statuses.values()].some(({ mark }) => mark === 'missing'))
    for (const status of statuses.values()) if (status.marker === 'never') status.marker = 'pending'
  const blamed = cursor.failure && statuses.get(cursor.blamedNode ?? '')
  if (blamed && blamed.mark === undefined && blamed.marker !== 'down') blamed.isBlamed = true
  return statuses
}

type NodeJudge = (node: string, status: NodeStatus) => NodeStatus

function createNodeJudge(network: NetworkView, { value }: ValueFlow, cursor: PictureCursor): NodeJudge {
  const { at, failure } = cursor
  if (failure?.result.shows === 'tree') {
    const wrong = listWrongTreeNodes(failure, network.shape.invalidEdges ?? [])
    return (node, status) => (wrong.includes(node) ? { ...status, mark: 'wrong' } : status)
  }
  if (isCounter(network)) return createCounterJudge(network, cursor)
  if (value === undefined) return (_, status) => status
  const { observe } = network.trace.plan
  if (!observe || !('keys' in observe)) {
    const { findMark } = createValueJudge(network, cursor)(value)
    return (node, status) => {
      const mark = findMark(node)
      const presence = presenceAt(value, node, at)
      const isUnexpected = mark === 'wrong' || mark === 'resurrected'
      return {
        ...status,
        mark,
        holding: isUnexpected ? `has ${formatValueLabel(value)}` : undefined,
        latencyMs: presence?.hops && value.written ? presence.from - value.written.at : undefined,
      }
    }
  }
  const key = String(value.record?.key)
  const writes = network.propagation.values.filter(({ record }) => String(record?.key) === key)
  const { replicas } = judgeKey(network, key, writes, cursor)
  return (node, status) => {
    const { held = [], error } = replicas.get(node) ?? {}
    const showsState = held.length > 0 && (error !== undefined || !presenceAt(value, node, at))
    return {
      ...status,
      mark: error?.mark,
      markedValue: error && formatStored(error.entry),
      holding: showsState ? `has ${held.map(formatStored).join(', ')}` : undefined,
    }
  }
}

function createCounterJudge(network: NetworkView, cursor: PictureCursor): NodeJudge {
  const { getCell, findMark } = buildCounterModel(network, cursor)
  return (node, status) => {
    const { shortText: reading, isCorrect } = getCell(node, 0)
    if (reading === undefined) return status
    const marker = isCorrect ? 'total' : 'stale'
    return {
      marker: status.marker === 'paused' ? 'paused' : marker,
      mark: findMark(node, 0),
      holding: `reads ${reading}`,
    }
  }
}

/** When the node got the value, or else how many messages that carried it there were dropped. */
function findArrival(
  { value, transmissions }: ValueFlow,
  node: string,
  at: number,
): Pick<NodeStatus, 'storedAt' | 'drops'> {
  if (value === undefined) return {}
  const presence = presenceAt(value, node, at)
  if (presence) return { storedAt: presence.from }
  const drops = transmissions.filter(
    ({ to, endsAt, outcome }) => to === node && endsAt <= at && outcome !== 'arrives',
  )
  return { drops: drops.length }
}
