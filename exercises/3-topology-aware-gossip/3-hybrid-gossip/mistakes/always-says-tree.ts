import { formatAllOf, formatTime, formatType, formatValue, type Mistake, treeMessageType } from '#checks'
import { toldIn } from '../checks/told-ways.ts'

export const alwaysSaysTree: Mistake = {
  slug: 'always-says-tree',
  title: 'Everything came by the tree, it is said',
  cause: 'Nodes do not remember how a value came, or note "tree" on both ways.',
  fix: 'Store the way with the value: "gossip" in the handler of whatever is no "tree_broadcast".',
  /** Values came by gossip, and of all values all nodes say that they came by the tree. */
  evidence(run) {
    const told = toldIn(run)
    const gossip = told.filter(({ arrival }) => arrival.via === 'gossip')
    const [first] = gossip
    if (first === undefined || told.some(({ via }) => via !== 'tree')) return undefined
    // Where no message has the tree's type, it may be the type that is wrong.
    if (!told.some(({ arrival }) => arrival.type === treeMessageType)) return undefined
    const { arrival, at } = first
    return `${arrival.node} first got ${formatValue(arrival.value)} from ${arrival.from} at ${formatTime(arrival.delivery.at)}, in ${formatType(arrival.type)}. At ${formatTime(at)} it said "tree", as all nodes did in ${formatAllOf(told.length, 'answer')}, ${gossip.length} of them about values that had come by gossip.`
  },
}
