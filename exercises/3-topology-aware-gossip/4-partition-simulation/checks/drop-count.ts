import {
  type Finding,
  fail,
  formatList,
  formatNumber,
  formatTime,
  formatType,
  formatValue,
  holds,
  pluralize,
  type Run,
  type Step,
  step,
  type Violation,
} from '#checks'
import { isClient, type SentMessage } from '#trace'
import { findStatusReplies, type StatusReply } from './block-status.ts'
import { type BlockedArrival, findBlockedArrivals } from './blocked-messages.ts'
import { type BlockCommand, getBlocklists } from './blocklist-history.ts'

/** The interval between two consecutive `partition_status` requests to a node. */
type StatusInterval = {
  node: string
  /** Undefined for the first interval, in which the counter starts at 0. */
  before: StatusReply | undefined
  after: StatusReply
  /** The change in `messages_dropped`. */
  growth: number
  blockedArrivals: BlockedArrival[]
  commands: BlockCommand[]
  /** Whether the blocklist was empty throughout. */
  isUnblocked: boolean
  /** The peers that may have been blocked at some point. */
  blocked: string[]
  /** Client requests other than `partition_status`. */
  requests: SentMessage[]
  /** Whether a timer fired or an unblocked peer's message arrived. The trace omits timers that send nothing. */
  hasOtherEvents: boolean
}

/** Skips intervals in which `messages_dropped` isn't a number. */
export function findStatusIntervals(run: Run): StatusInterval[] {
  const blocklists = getBlocklists(run)
  const statuses = findStatusReplies(run)
  const blockedArrivals = findBlockedArrivals(run)
  return run.trace.plan.nodes.flatMap((node) => {
    const nodeStatuses = statuses.filter((status) => status.node === node)
    const events = findDeliveriesAndTimers(run, node)
    return nodeStatuses.flatMap((after, index) => {
      const before = nodeStatuses[index - 1]
      const from = before?.arrivalId ?? -1
      const [start, end] = [before === undefined ? 0 : before.dropped, after.dropped]
      if (typeof start !== 'number' || typeof end !== 'number') return []
      const intervalEvents = events.filter(({ id }) => from < id && id < after.arrivalId)
      const arrivals = blockedArrivals.filter(
        ({ delivery }) => delivery.dest === node && from < delivery.id && delivery.id < after.arrivalId,
      )
      const clientRequests = intervalEvents.filter(
        ({ sent }) => sent !== undefined && isClient(sent.event.src),
      )
      const commands = blocklists
        .commands(node)
        .filter((command) => from < command.arrivalId && command.arrivalId < after.arrivalId)
      const interval: StatusInterval = {
        node,
        before,
        after,
        growth: end - start,
        blockedArrivals: arrivals,
        commands,
        isUnblocked: commands.length === 0 && blocklists.at(node, after.arrivalId).possibly.size === 0,
        blocked: run.trace.plan.nodes.filter(
          (peer) =>
            peer !== node &&
            (blocklists.at(node, after.arrivalId).possibly.has(peer) ||
              blocklists.at(node, Math.max(from, 0)).possibly.has(peer) ||
              commands.some(({ blocklist }) => blocklist.includes(peer))),
        ),
        requests: clientRequests
          .map(({ sent }) => sent as SentMessage)
          .filter(({ event }) => event.body.type !== 'partition_status'),
        hasOtherEvents: intervalEvents.length > clientRequests.length + arrivals.length,
      }
      return [interval]
    })
  })
}

function findDeliveriesAndTimers(
  { trace, index }: Run,
  node: string,
): { id: number; sent: SentMessage | undefined }[] {
  return trace.events.flatMap((event) => {
    if (event.kind === 'timer' && event.node === node) return [{ id: event.id, sent: undefined }]
    if (event.kind === 'deliver' && event.dest === node)
      return [{ id: event.id, sent: index.sent[event.message] }]
    return []
  })
}

/**
 * `messages_dropped` must start at 0, never decrease, stay constant while no peer is blocked, and count every message
 * from a blocked peer. Suppressed sends don't appear in the trace, so they can only be checked against upper bounds.
 */
export function checkDropCount(run: Run): Finding {
  for (const { operation, at, node, dropped } of findStatusReplies(run)) {
    if (typeof dropped === 'number' && Number.isInteger(dropped) && dropped >= 0) continue
    const message = `${node} reported messages_dropped: ${formatValue(dropped)}, expected a non-negative integer.`
    return fail({
      reason: 'invalid-drop-count',
      message,
      at,
      actual: dropped,
      steps: [step.replied(operation)],
    })
  }
  for (const interval of findStatusIntervals(run)) {
    const problem = findCountError(run, interval)
    if (problem === undefined) continue
    const { before, after, growth } = interval
    return fail({
      ...problem,
      at: after.at,
      actual: growth,
      steps: [
        before && describeCount(before),
        ...describeCountedEvents(run, interval),
        step.cause(describeCount(after)),
      ],
    })
  }
  return holds
}

function findCountError(
  run: Run,
  interval: StatusInterval,
): Pick<Violation, 'reason' | 'message' | 'expected'> | undefined {
  const { growth, blockedArrivals, isUnblocked, node, before, after, blocked } = interval
  if (growth < 0) {
    const message = `${node}'s messages_dropped decreased. "heal" and "partition" must not reset it.`
    return { reason: 'drop-count-decreased', message }
  }
  const summary = `${node}'s messages_dropped grew by ${formatNumber(growth)}`
  if (isUnblocked && growth > 0) {
    const message = `${summary} while no peer was blocked. It should start at 0 and count only blocked messages.`
    return { reason: 'drops-while-unblocked', message, expected: 0 }
  }
  const incoming = `${pluralize(blockedArrivals.length, 'message')} from blocked peers`
  if (growth < blockedArrivals.length) {
    const message = `${summary}, but it should have counted ${incoming}.`
    return { reason: 'incoming-drops-uncounted', message, expected: blockedArrivals.length }
  }
  const durationMs = after.at - (before?.at ?? 0)
  const maxSends = Math.floor(maxSendBurst + (maxSendsPerSecond * blocked.length * durationMs) / 1000)
  if (growth - blockedArrivals.length > maxSends) {
    const message = `${summary} in ${formatTime(durationMs)}. Expected ${incoming} and at most ${formatNumber(maxSends)} suppressed sends (${maxSendBurst}, plus ${maxSendsPerSecond}/s per blocked peer).`
    return { reason: 'implausible-drop-count', message, expected: blockedArrivals.length + maxSends }
  }
  const suppressed = inferSuppressedSends(run, interval)
  if (suppressed === undefined || growth <= suppressed.maxCount) return undefined
  const message = `${summary} for one broadcast. It sent ${pluralize(suppressed.sendsPerPeer, 'message')} each to ${formatList(suppressed.recipients)}, so it suppressed at most ${pluralize(suppressed.maxCount, 'send')} to ${formatList(suppressed.blocked)}.`
  return { reason: 'sends-overcounted', message, expected: suppressed.maxCount }
}

// Generous bounds on the sends that a reasonable program suppresses. The rate is per blocked peer.
const maxSendBurst = 50
const maxSendsPerSecond = 150

type SuppressedSends = {
  request: SentMessage
  recipients: string[]
  sendsPerPeer: number
  blocked: string[]
  maxCount: number
}

/**
 * If a node sends k messages to every unblocked peer, it suppressed at most k per blocked peer. This holds only for a
 * zero-length interval whose sole event is the first broadcast since the block began. The scenario must also pick an
 * instant when no timer fires, because a timer whose sends are all suppressed doesn't appear in the trace.
 */
export function inferSuppressedSends(run: Run, interval: StatusInterval): SuppressedSends | undefined {
  const { node, before, after, blockedArrivals, requests, hasOtherEvents } = interval
  const [request] = requests
  if (before?.at !== after.at || request === undefined || requests.length > 1) return undefined
  if (hasOtherEvents || blockedArrivals.length > 0 || request.event.body.type !== 'broadcast')
    return undefined
  const blocklists = getBlocklists(run)
  const command = blocklists.commandAt(node, before.arrivalId)
  const learnedSince = run.trace.events.some(
    (event) =>
      event.kind === 'learn' &&
      event.node === node &&
      event.id > (command?.arrivalId ?? 0) &&
      event.id < before.arrivalId,
  )
  const others = run.trace.plan.nodes.filter((peer) => peer !== node)
  const { definitely, possibly } = blocklists.at(node, before.arrivalId)
  const blocked = others.filter((peer) => possibly.has(peer))
  const recipients = others.filter((peer) => !possibly.has(peer))
  if (command === undefined || learnedSince || recipients.length < 2 || definitely.size !== possibly.size)
    return undefined
  const sent = run.index.serverMessages.filter(
    ({ event }) => event.src === node && before.arrivalId < event.id && event.id < after.arrivalId,
  )
  const counts = recipients.map((peer) => sent.filter(({ event }) => event.dest === peer).length)
  const [sendsPerPeer = 0] = counts
  if (sendsPerPeer === 0 || counts.some((count) => count !== sendsPerPeer)) return undefined
  return { request, recipients, sendsPerPeer, blocked, maxCount: sendsPerPeer * blocked.length }
}

const maxListed = 5

/** Lists the commands in an interval, and the drops that the grader counted. */
function describeCountedEvents(run: Run, interval: StatusInterval): Step[] {
  const { node, after, growth, blockedArrivals, commands } = interval
  const steps = commands.map(({ operation }) => step.requested(operation))
  if (growth < 0) return steps
  for (const [index, { sent, delivery }] of blockedArrivals.slice(0, maxListed).entries()) {
    const text = `${node} received ${formatType(sent.event.body.type)} from blocked peer ${delivery.src}.`
    steps.push(step.event(delivery, `${text} That is drop ${index + 1} of ${blockedArrivals.length}.`))
  }
  const unlisted = blockedArrivals.length - maxListed
  if (unlisted > 0)
    steps.push(
      step.note(after.at, `${pluralize(unlisted, 'more message')} arrived from blocked peers.`, { node }),
    )
  const suppressed = inferSuppressedSends(run, interval)
  if (suppressed === undefined) return steps
  const text = `${node} sent to ${formatList(suppressed.recipients)}, but not to ${formatList(suppressed.blocked)}. That is at most ${pluralize(suppressed.maxCount, 'drop')}.`
  return [...steps, step.received(suppressed.request), step.note(after.at, text, { node })]
}

function describeCount({ operation, node, dropped }: StatusReply): Step {
  return { ...step.replied(operation), text: `${node} reported messages_dropped: ${formatValue(dropped)}.` }
}
