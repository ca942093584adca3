import { pairwise } from '../../../common/collections.ts'
import { findPartitionOnLink } from '../../../grading/checks/partitions.ts'
import type { InvalidEdge } from '../cluster/invalid-edges.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { presenceAt } from '../cluster/propagation.ts'
import { type DirectedLink, findPath } from '../cluster/route.ts'
import {
  getProgress,
  isOutsideTopology,
  isUnsent,
  listDuplicates,
  type ValueFlow,
  type ValueTransmission,
  wasAttempted,
} from '../cluster/value-flow.ts'
import { findSilence, isAmbiguous, type LinkSilence, listCopies } from './link-history.ts'
import type { NodeStatus, PictureCursor } from './node-status.ts'

/** A `mention` names the value, but may not be a copy: it could be a tombstone, a request or a reply. */
export type CountedUnit = 'message' | 'copy' | 'duplicate' | 'reply' | 'mention'

export type LinkFact =
  | { kind: 'invalid'; reason: InvalidEdge['kind'] }
  | { kind: 'unsent'; subject: 'value' | 'removal' | 'anything'; isRetry: boolean; silence: LinkSilence }
  | { kind: 'stray' | 'oneWayCut' }
  | { kind: 'delivered'; isFirst: boolean }
  | { kind: 'dropped' | 'inFlight' | 'arrived'; count: number; unit: CountedUnit }

/** One direction of a link, up to the cursor's time. */
export type LinkSummary = {
  /** Most important first. No message is counted twice. Empty if there's nothing to draw. */
  facts: LinkFact[]
  isCut: boolean
  explainsFailure: boolean
  /** The selected node got the value through this link. */
  isOnPath: boolean
  /** How far the oldest message in flight has traveled, from 0 to 1. */
  progress: number | undefined
}

/** Covers the messages that name the selected value, or all messages if none is selected. */
export function summarizeLink(
  network: NetworkView,
  flow: ValueFlow,
  cursor: PictureCursor,
  statuses: Map<string, NodeStatus>,
  link: DirectedLink,
): LinkSummary {
  const { at, focus, failure, failedLink } = cursor
  const { from, to } = link
  const isThisLink = (other: DirectedLink | undefined) => other?.from === from && other.to === to
  const sent = isAmbiguous(flow) ? [] : listCopies(flow, link).filter(({ sentAt }) => sentAt <= at)
  const isCut = findPartitionOnLink(network.partitions, from, to, at) !== undefined
  const isBlamed = (failure !== undefined && isThisLink(failedLink)) || (isThisLink(focus) && !!focus?.unsent)
  const isReceiverWrong = statuses.get(to)?.mark !== undefined
  const isEdge = network.shape.edges.some((edge) => edge.includes(from) && edge.includes(to))
  const isNeeded = isBlamed ? isReceiverWrong || focus?.unsent : isEdge && isUnsent(flow, from, to, at)
  const invalid = network.shape.invalidEdges?.find(isThisLink)

  const facts: LinkFact[] = []
  if (invalid) facts.push({ kind: 'invalid', reason: invalid.kind })
  if (isNeeded) facts.push(...findUnsent(network, flow, link, at))
  if (sent.length > 0 && isOutsideTopology(network, link)) facts.push({ kind: 'stray' })
  if (isCut && !findPartitionOnLink(network.partitions, to, from, at)) facts.push({ kind: 'oneWayCut' })
  facts.push(...countMessages(flow, link, sent, at))

  const isStalled = isReceiverWrong && facts.some(({ kind }) => kind === 'dropped' || kind === 'unsent')
  const inFlight = sent.find(({ endsAt }) => endsAt > at)
  return {
    facts,
    isCut,
    explainsFailure: isBlamed || invalid !== undefined || (failedLink === undefined && isStalled),
    isOnPath: pairwise(findPath(flow.value, cursor.node, at)).some(([a, b]) => a === from && b === to),
    progress: inFlight && getProgress(network.trace.plan, inFlight, at),
  }
}

function findUnsent(network: NetworkView, flow: ValueFlow, link: DirectedLink, at: number): LinkFact[] {
  const silence = network.isLive || isAmbiguous(flow) ? undefined : findSilence(network, flow, link, at)
  if (silence === undefined) return []
  const fact = { kind: 'unsent', isRetry: wasAttempted(flow, link, at), silence } as const
  if (flow.value === undefined) return [{ ...fact, subject: 'anything' }]
  const isRemoval = flow.removedAt <= at && !presenceAt(flow.value, link.from, at)
  // Any other message could hold the removal as a tag or a version, without naming the element.
  if (isRemoval && silence.otherMessages > 0) return []
  return [{ ...fact, subject: isRemoval ? 'removal' : 'value' }]
}

function countMessages(
  flow: ValueFlow,
  link: DirectedLink,
  sent: ValueTransmission[],
  at: number,
): LinkFact[] {
  const { value } = flow
  const intervals = value?.presence.get(link.to) ?? []
  const delivery = intervals.find(({ source, from }) => source === link.from && from <= at)
  const ended = sent.filter(({ endsAt }) => endsAt <= at)
  const arrived = ended.filter(({ outcome }) => outcome === 'arrives')
  const delivering = arrived.find(({ endsAt }) => endsAt === delivery?.from)
  const duplicates = new Set(listDuplicates(flow, at))

  function getUnit(messages: ValueTransmission[]): CountedUnit {
    if (value === undefined) return 'message'
    if (messages.every(({ isReply }) => isReply)) return 'reply'
    if (messages.some(({ isReply, sentAt }) => isReply || !presenceAt(value, link.from, sentAt)))
      return 'mention'
    return messages.every((message) => duplicates.has(message)) ? 'duplicate' : 'copy'
  }

  function count(kind: 'dropped' | 'inFlight' | 'arrived', messages: ValueTransmission[]): LinkFact[] {
    return messages.length === 0 ? [] : [{ kind, count: messages.length, unit: getUnit(messages) }]
  }

  const dropped = ended.filter(({ outcome }) => outcome !== 'arrives')
  const inFlight = sent.filter(({ endsAt }) => endsAt > at)
  const others = arrived.filter((message) => message !== delivering)
  const facts = [...count('dropped', dropped), ...count('arrived', others), ...count('inFlight', inFlight)]
  return delivery ? [{ kind: 'delivered', isFirst: delivery === intervals[0] }, ...facts] : facts
}
