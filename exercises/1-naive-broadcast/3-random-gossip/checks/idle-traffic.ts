import {
  type Finding,
  formatNumber,
  formatOccurrences,
  formatTime,
  holds,
  pluralize,
  type Run,
} from '#checks'
import { isForward } from '#trace'

/** Node-to-node messages of any kind, answers included, come to fewer than `perSecond` for each node in [from, to). */
export function isQuiet({ trace, index }: Run, from: number, to: number, perSecond: number): Finding {
  const late = index.serverMessages.filter(({ event }) => event.at >= from && event.at < to)
  const { size: nodes } = index.liveNodes
  const rate = late.length / nodes / ((to - from) / 1000)
  if (rate < perSecond || trace.end.at < from) return holds
  const senders = new Map<string, number>()
  // Answers only follow from what was asked.
  for (const { event } of late.filter(isForward)) {
    const sender = `${event.src} alone sent "${event.body.type}"`
    senders.set(sender, (senders.get(sender) ?? 0) + 1)
  }
  const [busiest] = [...senders].sort(([, a], [, b]) => b - a)
  return {
    kind: 'fails',
    at: from,
    message: `Nothing new had come for a long time, and still from ${formatTime(from)} to ${formatTime(to)} ${pluralize(nodes, 'node')} sent ${pluralize(late.length, 'message')}: ${formatNumber(rate)} per node and second, where fewer than ${formatNumber(perSecond)} will do.`,
    chain: busiest === undefined ? [] : [`${busiest[0]} ${formatOccurrences(busiest[1])}.`],
  }
}
