import { groupBy, pairwise } from '../../../common/collections.ts'
import { findPartitionOnLink } from '../../../grading/checks/partitions.ts'
import type { InvalidEdge } from '../cluster/invalid-edges.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { presenceAt } from '../cluster/propagation.ts'
import { type DirectedLink, findPath } from '../cluster/route.ts'
import { hasEdge, isFullMesh } from '../cluster/topology-shape.ts'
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
export type CountedUnit = 'message' | 'copy' | 'duplicate' | 'ack' | 'reply' | 'mention'

export type LinkFact =
  | { kind: 'invalid'; reason: InvalidEdge['kind'] }
  | {
      kind: 'unsent'
      subject: 'value' | 'removal' | 'mention' | 'anything'
      isRetry: boolean
      silence: LinkSilence
    }
  | { kind: 'stray' | 'oneWayCut' }
  /** A copy arrived, but the receiver is marked for lacking the value. */
  | { kind: 'ignored' }
  /** The receiver already has the value that is in flight. */
  | { kind: 'redundant'; receiver: string }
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
  const mark = statuses.get(to)?.mark
  const isReceiverWrong = mark !== undefined && mark !== 'late'
  // If the failure names no link, or the receiver's own request, a link that could have corrected the receiver explains it.
  const isReversed = failedLink?.from === to && failedLink.to === from
  const isSuspect =
    (failedLink === undefined || isReversed) &&
    isReceiverWrong &&
    canCorrect(network, flow, statuses, link, at)
  const isSkippedEdge =
    !isFullMesh(network.shape) && hasEdge(network.shape, from, to) && isUnsent(flow, from, to, at)
  const isNeeded = isSuspect || isSkippedEdge || (isBlamed && (isReceiverWrong || focus?.unsent))
  const invalid = network.shape.invalidEdges?.find(isThisLink)

  const facts: LinkFact[] = []
  if (invalid) facts.push({ kind: 'invalid', reason: invalid.kind })
  if (isNeeded) facts.push(...findUnsent(network, flow, link, at))
  if (sent.length > 0 && isOutsideTopology(network, link)) facts.push({ kind: 'stray' })
  if (isCut && !findPartitionOnLink(network.partitions, to, from, at)) facts.push({ kind: 'oneWayCut' })
  // Earlier copies of an element would read as attempts to send its removal.
  const isRemovalUnsent = facts.some((fact) => fact.kind === 'unsent' && fact.subject === 'removal')
  const counted = isRemovalUnsent ? sent.filter(({ sentAt }) => sentAt >= flow.removedAt) : sent
  facts.push(...countMessages(flow, link, counted, at))
  const inFlight = sent.find(({ endsAt }) => endsAt > at)
  const isRedundant = inFlight && !inFlight.isReply && flow.value && presenceAt(flow.value, to, at)
  if (isBlamed && cursor.marksDuplicates && isRedundant) facts.push({ kind: 'redundant', receiver: to })

  const wasStored = flow.value?.presence.get(to)?.some((interval) => interval.from <= at)
  const hasArrived = facts.some((fact) => fact.kind === 'arrived' && fact.unit === 'copy')
  if (mark === 'missing' && hasArrived && !wasStored) facts.push({ kind: 'ignored' })

  const isStalled = facts.some(({ kind }) => kind === 'dropped' || kind === 'unsent' || kind === 'ignored')
  return {
    facts,
    isCut,
    explainsFailure: isBlamed || invalid !== undefined || (isSuspect && isStalled),
    isOnPath: pairwise(findPath(flow.value, cursor.node, at)).some(([a, b]) => a === from && b === to),
    progress: inFlight && getProgress(network.trace.plan, inFlight, at),
  }
}

/** Whether the sender is a running neighbor with the right state, which differs from the receiver's. */
function canCorrect(
  { shape }: NetworkView,
  { value }: ValueFlow,
  statuses: Map<string, NodeStatus>,
  { from, to }: DirectedLink,
  at: number,
): boolean {
  const sender = statuses.get(from)
  if (!sender || sender.mark || sender.marker === 'down' || !hasEdge(shape, from, to)) return false
  if (value === undefined) return sender.marker === 'total'
  return presenceAt(value, to, at) ? sender.marker === 'removed' : presenceAt(value, from, at) !== undefined
}

function findUnsent(network: NetworkView, flow: ValueFlow, link: DirectedLink, at: number): LinkFact[] {
  const silence = network.isLive || isAmbiguous(flow) ? undefined : findSilence(network, flow, link, at)
  if (silence === undefined) return []
  const fact = { kind: 'unsent', isRetry: wasAttempted(flow, link, at), silence } as const
  if (flow.value === undefined) return [{ ...fact, subject: 'anything' }]
  const isRemoval = flow.removedAt <= at && !presenceAt(flow.value, link.from, at)
  // The sender has overwritten or lost the value, so it has nothing to send.
  if (!isRemoval && !presenceAt(flow.value, link.from, at)) return []
  // Any other message could hold the removal as a tag or a version, without naming the element.
  if (isRemoval && silence.otherMessages > 0) return [{ ...fact, subject: 'mention' }]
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
  const delivery = intervals.findLast(({ source, from }) => source === link.from && from <= at)
  const ended = sent.filter(({ endsAt }) => endsAt <= at)
  const arrived = ended.filter(({ outcome }) => outcome === 'arrives')
  const delivering = arrived.find(({ endsAt }) => endsAt === delivery?.from)
  const duplicates = new Set(listDuplicates(flow, at))

  function getUnit(messages: ValueTransmission[]): CountedUnit {
    if (value === undefined) return 'message'
    if (messages.every(({ isReply, type }) => isReply && type.endsWith('ack'))) return 'ack'
    if (messages.every(({ isReply }) => isReply)) return 'reply'
    if (messages.some(({ isReply, sentAt }) => isReply || !presenceAt(value, link.from, sentAt)))
      return 'mention'
    // A store's message can have the same value under another key or timestamp.
    return !value.record && messages.every((message) => duplicates.has(message)) ? 'duplicate' : 'copy'
  }

  function count(kind: 'dropped' | 'inFlight' | 'arrived', messages: ValueTransmission[]): LinkFact[] {
    return messages.length === 0 ? [] : [{ kind, count: messages.length, unit: getUnit(messages) }]
  }

  const dropped = ended.filter(({ outcome }) => outcome !== 'arrives')
  const inFlight = sent.filter(({ endsAt }) => endsAt > at)
  const others = arrived.filter((message) => message !== delivering)
  const byUnit = [...groupBy(others, (message) => getUnit([message])).values()]
  const facts = [
    ...count('dropped', dropped),
    ...count('inFlight', inFlight),
    ...byUnit.flatMap((group) => count('arrived', group)),
  ]
  return delivery ? [{ kind: 'delivered', isFirst: delivery === intervals[0] }, ...facts] : facts
}
