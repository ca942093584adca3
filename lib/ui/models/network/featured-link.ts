import type { NetworkView } from '../cluster/network-view.ts'
import type { NetworkCursor } from '../cluster/node-marker.ts'
import { presenceAt } from '../cluster/propagation.ts'
import { type DirectedLink, listFirstDeliveries } from '../cluster/route.ts'
import type { ValueFlow } from '../cluster/value-flow.ts'
import type { NodeStatus } from './node-status.ts'

/**
 * The link that best explains the selected node's state: the current step's link if the node is on it, or else the one
 * on which the value reached the node or should have. For the origin, it's a link on which the value left.
 */
export function pickFeaturedLink(
  { shape }: NetworkView,
  { value, transmissions }: ValueFlow,
  { at, node = '', focus }: NetworkCursor,
  statuses: Map<string, NodeStatus>,
): DirectedLink | undefined {
  const isWrong = (name: string) => statuses.get(name)?.mark !== undefined
  const isUpToDate = (name: string) =>
    value ? presenceAt(value, name, at) !== undefined : statuses.get(name)?.marker === 'total'
  const neighbors =
    shape.edges.length > 0 ? shape.edges.filter((edge) => edge.includes(node)).flat() : shape.order
  const used = [
    ...listFirstDeliveries(value),
    ...transmissions.filter(({ sentAt }) => sentAt <= at).reverse(),
  ]
  const inbound = [...used.filter(({ to }) => to === node), ...neighbors.map((from) => ({ from, to: node }))]
  const outbound = [
    ...used.filter(({ from }) => from === node),
    ...neighbors.map((to) => ({ from: node, to })),
  ]
  const candidates: DirectedLink[] = []
  // If a node stopped asking for the value, the value is missing from the opposite direction.
  if (focus?.unsent && focus.from === node && isWrong(node) && !isUpToDate(node) && isUpToDate(focus.to))
    candidates.push({ from: focus.to, to: node })
  if (focus?.from === node || focus?.to === node) candidates.push(focus)
  if (!isWrong(node) && value?.presence.get(node)?.[0]?.hops === 0)
    candidates.push(...outbound.filter(({ to }) => isWrong(to)), ...outbound)
  const link = [...candidates, ...inbound.filter(({ from }) => isUpToDate(from)), ...inbound].find(
    ({ from, to }) => from !== to && statuses.has(from) && statuses.has(to),
  )
  return link && { from: link.from, to: link.to }
}
