import { formatExactTime, formatFixedSeconds } from '../../../common/format.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import type { DropReason } from '../../../simulator/trace/event.ts'
import { pluralize } from '../../format/text.ts'
import type { NetworkView } from './network-view.ts'
import { type PresenceInterval, type PropagatedValue, presenceAt } from './propagation.ts'
import { carriesValue, deliveryStatusAt, listInbound, supportsRemoval } from './traffic.ts'
import { toPayloadValue } from './value-flow.ts'

/** At most six characters for times under 100 s. */
export function formatShortTime(ms: number): string {
  return ms < 999.5 ? `${Math.round(ms)} ms` : formatFixedSeconds(ms, ms < 9995 ? 2 : 1)
}

/** When the first node stored the value. Latencies count from here, which leaves out the client's own hop. */
export function getOriginTime({ presence, written }: PropagatedValue): number {
  const [intervals] = presence.values()
  return intervals?.[0]?.from ?? written?.at ?? 0
}

/** How and when a node stopped having a value. */
export function findRemoval(network: NetworkView, value: PropagatedValue, node: string, at: number) {
  const interval = value.presence.get(node)?.findLast(({ to }) => to <= at)
  if (interval === undefined) return undefined
  const isCrash =
    network.propagation.health
      .get(node)
      ?.some((change) => change.state === 'down' && change.at === interval.to) ?? false
  const isIntended = !isCrash && (supportsRemoval(network) || value.record !== undefined)
  return {
    state: isIntended ? 'removed' : 'forgotten',
    at: interval.to,
    eventId: interval.endId,
    isCrash,
  } as const
}

const maxPathNodes = 7

/** Explains how a value reached a node, or why it hasn't. */
export function describeDelivery(
  network: NetworkView,
  value: PropagatedValue,
  { node, at, arrow }: { node: string; at: number; arrow: string },
): string {
  const interval = presenceAt(value, node, at)
  if (interval?.hops === 0)
    return `${interval.source ?? node} wrote it here at ${formatExactTime(interval.from)}.`
  if (interval) {
    const nodes = tracePath(value, node, interval)
    const path = (
      nodes.length > maxPathNodes ? [...nodes.slice(0, 2), '...', ...nodes.slice(-2)] : nodes
    ).join(` ${arrow} `)
    if (supportsRemoval(network)) return `stored at ${formatExactTime(interval.from)}, ${path}.`
    return `${pluralize(interval.hops, 'hop')} in ${formatShortTime(interval.from - getOriginTime(value))}, ${path}.`
  }
  const removal = findRemoval(network, value, node, at)
  if (removal?.state === 'removed' && value.record) return `overwritten at ${formatExactTime(removal.at)}.`
  if (removal)
    return `${removal.isCrash ? 'lost in a crash at' : 'had it until'} ${formatExactTime(removal.at)}.`
  if (at < (value.written?.at ?? getOriginTime(value))) return 'not written yet.'

  const attempts = listInbound(network, node, at, value.written?.at).filter((message) =>
    carriesValue(network, message, value),
  )
  const last = attempts.at(-1)
  if (last === undefined) {
    if (value.written?.node === node)
      return `${value.written.client} sent it at ${formatExactTime(value.written.at)}. ${node} hasn't stored it.`
    const others = listInbound(network, node, at, getOriginTime(value))
    // `carriesValue` misses a value that a program sends as an object's key or inside a string.
    const mayBeEncoded = JSON.stringify(others.at(-1)?.event.body)?.includes(String(toPayloadValue(value)))
    if (mayBeEncoded) return `${node} hasn't stored it.`
    return others.length <= 1
      ? `no node has sent it to ${node}.`
      : `no copy in the ${pluralize(others.length, 'message')} sent to ${node} since the write.`
  }
  if (attempts.length > 1 && attempts.every((attempt) => deliveryStatusAt(attempt, at) === 'dropped'))
    return `${attempts.length} of ${attempts.length} copies were dropped. ${last.event.src} sent the last at ${formatExactTime(last.event.at)}. ${dropExplanations[last.drops[0]?.reason ?? 'loss']}`
  const outcomes = {
    'in flight': "It's in flight.",
    delivered: `It arrived, but ${node} hasn't stored it.`,
    dropped: dropExplanations[last.drops[0]?.reason ?? 'loss'],
  }
  const count = attempts.filter(({ event }) => event.src === last.event.src).length
  const attempt = count > 1 ? ` (attempt ${count})` : ''
  return `${last.event.src} sent it at ${formatExactTime(last.event.at)}${attempt}. ${outcomes[deliveryStatusAt(last, at)]}`
}

/** A clause about what became of the messages that peers sent to `node` from time `from` through `at`. */
export function describeInbound(network: NetworkView, node: string, from: number, at: number): string {
  const messages = listInbound(network, node, at, from)
  const last = messages.at(-1)
  if (last === undefined) return `no peer has sent ${node} a message`
  const delivered = messages.filter((message) => deliveryStatusAt(message, at) === 'delivered')
  return `${delivered.length} of ${pluralize(messages.length, 'message')} reached ${node}. The last was sent at ${formatExactTime(last.event.at)}`
}

/** The nodes from the origin to `node`. The path starts later if a relay never stored the value. */
export function tracePath(
  value: PropagatedValue,
  node: string,
  { source, from, hops }: PresenceInterval,
): string[] {
  if (source === undefined || isClient(source)) return [node]
  const previous = value.presence
    .get(source)
    ?.findLast((interval) => interval.from <= from && interval.hops < hops)
  return [...(previous ? tracePath(value, source, previous) : [source]), node]
}

const dropExplanations: Record<DropReason, string> = {
  loss: 'The network dropped it.',
  partition: 'The partition dropped it.',
  manual: 'You dropped it.',
  crashed: 'The receiver was down.',
  'sender-crashed': 'The sender crashed before it left.',
  filter: "The program's filter dropped it.",
  unhandled: 'The receiver has no handler for it.',
  'no-such-node': "The receiver doesn't exist.",
}
