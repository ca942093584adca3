import { formatExactTime, pluralize } from '../../common/format.ts'
import type { DropReason } from '../../simulator/trace/event.ts'
import type { NetworkView } from './network-view.ts'
import { findRemoval, getOriginTime, type PropagatedValue, toPayloadValue } from './propagation.ts'
import { carriesValue, deliveryStatusAt, listInbound } from './traffic.ts'

/** Explains why a node doesn't have a value at time `at`. */
export function describeAbsence(
  network: NetworkView,
  value: PropagatedValue,
  node: string,
  at: number,
): string {
  const removal = findRemoval(value, node, at)
  if (removal)
    return `${removal.kind === 'crash' ? 'lost in a crash at' : 'had it until'} ${formatExactTime(removal.at)}.`
  if (at < (value.written?.at ?? getOriginTime(value))) return 'not written yet.'

  const transmissions = listInbound(network, node, at, value.written?.at).filter((message) =>
    carriesValue(message, value),
  )
  const last = transmissions.at(-1)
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
  const dropExplanation = dropExplanations[last.drops[0]?.reason ?? 'loss']
  if (
    transmissions.length > 1 &&
    transmissions.every((transmission) => deliveryStatusAt(transmission, at) === 'dropped')
  )
    return (
      `${transmissions.length} of ${transmissions.length} copies were dropped. ` +
      `${last.event.src} sent the last at ${formatExactTime(last.event.at)}. ${dropExplanation}`
    )
  const outcomes = {
    'in flight': "It's in flight.",
    delivered: `It arrived, but ${node} hasn't stored it.`,
    dropped: dropExplanation,
  }
  const count = transmissions.filter(({ event }) => event.src === last.event.src).length
  const ordinal = count > 1 ? ` (attempt ${count})` : ''
  return `${last.event.src} sent it at ${formatExactTime(last.event.at)}${ordinal}. ${outcomes[deliveryStatusAt(last, at)]}`
}

const dropExplanations: Record<DropReason, string> = {
  loss: 'The network dropped it.',
  partition: 'The partition dropped it.',
  manual: 'You dropped it.',
  crashed: 'The receiver was down.',
  'sender-crashed': 'The sender crashed before it left.',
  filter: "The program's filter dropped it.",
  unhandled: 'The receiver has no handler for it.',
  'timed-out': 'It arrived after its request had timed out.',
  'no-such-node': "The receiver doesn't exist.",
  'too-large': 'It exceeded the packet limit.',
}
