import { countPrefix, pairwise } from '../../../common/collections.ts'
import { findPartitionOnLink } from '../../../grading/checks/partitions.ts'
import type { NetworkView } from './network-view.ts'
import type { NetworkCursor } from './node-marker.ts'
import { healthAt } from './propagation.ts'
import { type DirectedLink, findPath, getPairKey, listFirstDeliveries } from './route.ts'
import {
  getProgress,
  isOutsideTopology,
  isUnsent,
  listDuplicates,
  type ValueFlow,
  type ValueTransmission,
  wasAttempted,
} from './value-flow.ts'

/** From least to most prominent. A `carried` link had a message that wasn't a first delivery. */
export const linkRoles = ['idle', 'carried', 'broken', 'sending', 'delivered', 'path'] as const
export type LinkRole = (typeof linkRoles)[number]

/**
 * `stray` is a message between nodes that aren't neighbors, and `notResent` is `unsent` after earlier attempts.
 * `position` runs from 0 at `from` to 1 at the other node.
 */
export type LinkMark = {
  kind:
    | 'invalid'
    | 'unsent'
    | 'notResent'
    | 'partition'
    | 'oneWay'
    | 'arrival'
    | 'lost'
    | 'inFlight'
    | 'stray'
    | 'duplicate'
  from: string
  position: number
}

/** Covers both directions. The most important marks come first, because a short link has no room for all. */
export type LinkState = DirectedLink & { role: LinkRole; marks: LinkMark[] }

/** More messages than this would hide their link. */
const maxInFlightMarks = 4

/** What has happened to the selected value on each of `links` by the cursor's time. */
export function listLinkStates(
  network: NetworkView,
  flow: ValueFlow,
  { at, node, focus, marksDuplicates }: NetworkCursor,
  links: DirectedLink[],
): LinkState[] {
  const path = pairwise(findPath(flow.value, node, at)).map(([from, to]) => ({ from, to }))
  const pathKeys = new Set(path.map(getPairKey))
  const arrivals = [...path, ...listFirstDeliveries(flow.value).filter((delivery) => delivery.at <= at)]
  const arrivalKeys = new Set(arrivals.map(({ from, to }) => `${from} ${to}`))
  const edgeKeys = new Set(network.shape.edges.map(([from, to]) => getPairKey({ from, to })))
  const duplicates = marksDuplicates ? listDuplicates(flow, at) : []
  const duplicateKeys = new Set(duplicates.map(({ from, to }) => `${from} ${to}`))
  const isCut = ({ from, to }: DirectedLink) =>
    findPartitionOnLink(network.partitions, from, to, at) !== undefined

  function isMissing({ from, to }: DirectedLink): boolean {
    if (focus?.unsent && focus.from === from && focus.to === to) return true
    return !network.isLive && edgeKeys.has(getPairKey({ from, to })) && isUnsent(flow, from, to, at)
  }

  /** Once a fault is over, the link works again, and only a mark shows the drop. */
  function isStillBroken(dropped: ValueTransmission): boolean {
    if (dropped.outcome === 'partition') return isCut(dropped)
    return dropped.outcome !== 'crashed' || healthAt(network.propagation, dropped.to, at) !== 'up'
  }

  return links.map((link) => {
    const directions = [link, { from: link.to, to: link.from }]
    const latest = directions.flatMap(
      ({ from, to }) => findLatest(flow.links.get(`${from} ${to}`) ?? [], at) ?? [],
    )
    const inFlight = directions.flatMap(
      ({ from, to }) =>
        flow.links.get(`${from} ${to}`)?.filter(({ sentAt, endsAt }) => sentAt <= at && at < endsAt) ?? [],
    )
    const duplicated = directions.filter(({ from, to }) => duplicateKeys.has(`${from} ${to}`))
    const delivered = directions.filter(({ from, to }) => arrivalKeys.has(`${from} ${to}`))
    // A copy that went back to a crashed sender would make that sender's delivery look dropped.
    const dropped = latest
      .filter(({ endsAt, outcome }) => endsAt <= at && outcome !== 'arrives')
      .filter(({ to, outcome }) => outcome !== 'crashed' || !delivered.some(({ from }) => from === to))
    const invalid = network.shape.invalidEdges?.filter((edge) => getPairKey(edge) === getPairKey(link)) ?? []
    const cuts = directions.filter(isCut)
    const strays = latest.filter((sent) => isOutsideTopology(network, sent))
    const applies: Record<LinkRole, boolean> = {
      idle: true,
      carried: latest.length > 0,
      broken: invalid.length > 0 || dropped.some(isStillBroken),
      sending: inFlight.length > 0,
      delivered: delivered.length > 0,
      path: pathKeys.has(getPairKey(link)),
    }
    const marks = [
      ...createMarks('invalid', invalid, 0.5),
      ...directions.filter(isMissing).flatMap((direction) => {
        const wasSent = wasAttempted(flow, direction, at)
        return createMarks(wasSent ? 'notResent' : 'unsent', [direction], 0.5)
      }),
      ...createMarks('partition', cuts.slice(0, 1), 0.5),
      ...createMarks('arrival', delivered, 1),
      ...createMarks('oneWay', cuts.length === 1 ? cuts : [], 0.5),
      ...createMarks('lost', dropped, 0.4),
      ...createMarks('duplicate', duplicated, 0.6),
      // Links share the cells next to a node, so a mark there could be read as being on another link.
      ...inFlight
        .slice(-maxInFlightMarks)
        .flatMap((sent) =>
          createMarks('inFlight', [sent], 0.25 + getProgress(network.trace.plan, sent, at) / 2),
        ),
      ...createMarks('stray', strays.slice(0, 1), 0.5),
    ]
    return {
      from: link.from,
      to: link.to,
      role: linkRoles.findLast((role) => applies[role]) ?? 'idle',
      marks,
    }
  })
}

/** The last of one link's messages that was sent by time `at`. */
export function findLatest(sent: ValueTransmission[], at: number): ValueTransmission | undefined {
  return sent[countPrefix(sent, ({ sentAt }) => sentAt <= at) - 1]
}

function createMarks(kind: LinkMark['kind'], links: DirectedLink[], position: number): LinkMark[] {
  return links.map(({ from }) => ({ kind, from, position }))
}
