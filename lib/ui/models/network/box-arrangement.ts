import { maxBy } from '../../../common/collections.ts'
import { listCutLinks } from '../cluster/active-faults.ts'
import { listUsedLinks } from '../cluster/network-scene.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { healthAt, presenceAt } from '../cluster/propagation.ts'
import { type DirectedLink, getPairKey, listFirstDeliveries } from '../cluster/route.ts'
import { hasEdge, isFullMesh } from '../cluster/topology-shape.ts'
import type { ValueFlow } from '../cluster/value-flow.ts'
import type { PictureCursor } from './node-status.ts'

/** A node on each side, and up to two stacked between them, so that every link is a horizontal line. */
export type BoxArrangement = {
  left: string
  middle: string[]
  right: string
  /** Whether a link joins `left` and `right` directly. It passes below the middle nodes. */
  hasOuterLink: boolean
  /** The links that exist or were used, but have no place in the picture. */
  omitted: DirectedLink[]
}

export const maxBoxedNodes = 4

/**
 * Makes room for the links of the whole run, so that nothing moves during playback. Returns undefined unless
 * there are two to four nodes, and for four nodes whose six links are all essential.
 */
export function arrangeBoxes(
  network: NetworkView,
  flow: ValueFlow,
  { focus, failedLink }: PictureCursor,
): BoxArrangement | undefined {
  const { shape, isLive, partitions, propagation } = network
  if (shape.order.length < 2 || shape.order.length > maxBoxedNodes) return undefined
  const essential: DirectedLink[] = listFirstDeliveries(flow.value)
  if (!isFullMesh(shape)) essential.push(...shape.edges.map(([from, to]) => ({ from, to })))
  if (focus?.unsent) essential.push(focus)
  if (failedLink) essential.push(failedLink)
  const used = listUsedLinks(flow, Infinity)
  const cut = partitions.flatMap(({ from }) => listCutLinks(network, from))
  const isEssential = (link: DirectedLink) => (isLive && isFullMesh(shape)) || includesPair(essential, link)

  /** A link between running nodes that end up disagreeing matters more than routine gossip. */
  function getImportance(link: DirectedLink): number {
    const { value } = flow
    const running = [link.from, link.to].filter(
      (node) => healthAt(propagation, node, propagation.end) !== 'down',
    )
    const holders = running.filter((node) => value && presenceAt(value, node, propagation.end))
    if (running.length === 2 && holders.length === 1 && hasEdge(shape, link.from, link.to)) return 2
    return includesPair(used, link) || (isFullMesh(shape) && includesPair(cut, link)) ? 1 : 0
  }

  const candidates: BoxArrangement[] = []
  for (const [index, left] of shape.order.entries()) {
    for (const right of shape.order.slice(index + 1).reverse()) {
      const middle = shape.order.filter((node) => node !== left && node !== right)
      const [upper, lower] = middle
      const undrawn = upper && lower ? [{ from: upper, to: lower }] : []
      if (undrawn.some(isEssential)) continue
      const outer = { from: left, to: right }
      const hasOuterLink = middle.length === 0 || isEssential(outer) || getImportance(outer) > 0
      if (!hasOuterLink) undrawn.push(outer)
      const omitted = undrawn.filter((link) => isFullMesh(shape) || includesPair(used, link))
      candidates.push({ left, middle, right, hasOuterLink, omitted })
    }
  }
  const getLoss = ({ omitted }: BoxArrangement) => Math.max(0, ...omitted.map(getImportance))
  const minLoss = Math.min(...candidates.map(getLoss))
  const fullest = candidates.filter((candidate) => getLoss(candidate) === minLoss)
  // An outer link costs lines. If there must be one, the failed link gets it, because it has the most room for words.
  return maxBy(fullest, ({ left, right, hasOuterLink }) => {
    if (!hasOuterLink) return 2
    return failedLink && getPairKey(failedLink) === getPairKey({ from: left, to: right }) ? 1 : 0
  })
}

function includesPair(links: DirectedLink[], link: DirectedLink): boolean {
  return links.some((other) => getPairKey(other) === getPairKey(link))
}
