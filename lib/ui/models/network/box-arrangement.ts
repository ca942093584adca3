import { maxBy } from '../../../common/collections.ts'
import { listCutLinks } from '../cluster/active-faults.ts'
import { listUsedLinks } from '../cluster/network-scene.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { type DirectedLink, getPairKey } from '../cluster/route.ts'
import { isFullMesh } from '../cluster/topology-shape.ts'
import type { ValueFlow } from '../cluster/value-flow.ts'
import type { PictureCursor } from './node-status.ts'

/** A node on each side, and up to two stacked between them, so that every link is a horizontal line. */
export type BoxArrangement = {
  left: string
  middle: string[]
  right: string
  /** Whether a link joins `left` and `right` directly. It passes below the middle nodes. */
  hasOuterLink: boolean
}

export const maxBoxedNodes = 4

/**
 * Makes room for every link that the whole run needs, so that nothing moves during playback. Returns undefined unless
 * there are two to four nodes, and for four nodes that need all six links.
 */
export function arrangeBoxes(
  network: NetworkView,
  flow: ValueFlow,
  { focus, failedLink }: PictureCursor,
): BoxArrangement | undefined {
  const { shape, isLive, partitions } = network
  if (shape.order.length < 2 || shape.order.length > maxBoxedNodes) return undefined
  const links = listUsedLinks(flow, Infinity)
  if (!isFullMesh(shape)) links.push(...shape.edges.map(([from, to]) => ({ from, to })))
  else if (shape.order.length < maxBoxedNodes)
    links.push(...partitions.flatMap(({ from }) => listCutLinks(network, from)))
  if (focus?.unsent) links.push(focus)
  if (failedLink) links.push(failedLink)
  const keys = new Set(links.map(getPairKey))
  const isNeeded = (link: DirectedLink) => (isLive && isFullMesh(shape)) || keys.has(getPairKey(link))

  const candidates: BoxArrangement[] = []
  for (const [index, left] of shape.order.entries()) {
    for (const right of shape.order.slice(index + 1).reverse()) {
      const middle = shape.order.filter((node) => node !== left && node !== right)
      const [upper, lower] = middle
      if (upper && lower && isNeeded({ from: upper, to: lower })) continue
      const hasOuterLink = middle.length === 0 || isNeeded({ from: left, to: right })
      candidates.push({ left, middle, right, hasOuterLink })
    }
  }
  // An outer link costs lines. If there must be one, the failed link gets it, because it has the most room for words.
  return maxBy(candidates, ({ left, right, hasOuterLink }) => {
    if (!hasOuterLink) return 2
    return failedLink && getPairKey(failedLink) === getPairKey({ from: left, to: right }) ? 1 : 0
  })
}
