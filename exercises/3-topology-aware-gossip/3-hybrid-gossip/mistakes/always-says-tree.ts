import { formatAllOf, formatTime, formatType, formatValue, type Mistake, treeMessageType } from '#checks'
import { findRouteReports } from '../checks/route-reports.ts'

export const alwaysReportsTree: Mistake = {
  slug: 'always-says-tree',
  title: 'delivered_via is always "tree"',
  cause: 'Nodes don\'t record how a value arrived, or record "tree" in both handlers.',
  fix: 'Record how each value arrived. If a peer\'s message isn\'t a "tree_broadcast", record the route as "gossip".',
  evidence(run) {
    const reports = findRouteReports(run)
    const gossip = reports.filter(({ arrival }) => arrival.via === 'gossip')
    const [first] = gossip
    if (first === undefined || reports.some(({ via }) => via !== 'tree')) return undefined
    // If no value arrived in a tree message, the bug may be the message type instead.
    if (!reports.some(({ arrival }) => arrival.type === treeMessageType)) return undefined
    const { arrival, at } = first
    return `${arrival.node} first received ${formatValue(arrival.value)} from ${arrival.from} at ${formatTime(arrival.delivery.at)}, in ${formatType(arrival.type)}, but reported "tree" at ${formatTime(at)}. The route was "tree" in ${formatAllOf(reports.length, 'reply', 'replies')}, including ${gossip.length} about gossiped values.`
  },
}
