import { formatTime, formatValue } from '../../common/format.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import { containsValue, type SentMessage } from '../../simulator/trace/trace-index.ts'
import { cite } from '../checks/evidence.ts'
import type { Run } from '../checks/run.ts'
import { isLost } from '../checks/values/link-traffic.ts'
import type { Mistake } from './mistake.ts'

/** A background loop that is still running sends its pending values within this time. */
const maxIdleMs = 2500

/** How many unsent values prove a stall. One or two could each have been skipped for a reason of their own. */
const minIgnoredValues = 3

/** A node's last send of some kind, and a later value that should have caused another. */
type Stall = { last: SentMessage; ignored: EventOf<'learn'>; text: string }

/**
 * Silence alone could be a retry limit. That would apply to each value separately, so the proof of a stall is a value
 * that arrives after the silence began, and doesn't get the treatment that earlier values got.
 */
export const stalledSender: Mistake = {
  slug: 'stalled-sender',
  title: 'A node stopped sending or resending values',
  cause:
    'The code that sends values may have stopped running. ' +
    'Look for a timer that is canceled or not rescheduled, or a wait that never ends.',
  fix: 'Check that its timer repeats, and is never canceled. If it waits for anything between rounds, add a timeout.',
  exampleTask: '1.5',
  needsExactTiming: true,
  *evidence(run, finding) {
    if (finding?.value === undefined || run.trace.end.kind !== 'finished') return
    for (const [node, learn] of run.replicas.learned(finding.value)) {
      if (!finding.steps.some((step) => step.kind === 'missing' && step.node === node)) continue
      const stall = findUnforwardedWrite(run, node) ?? findUnretriedSend(run, node)
      if (stall) yield cite([learn, stall.last, stall.ignored], stall.text)
    }
  },
  isRefutedBy: (run) => run.nodes.some((node) => retriesAfterPause(run, node)),
}

function findUnforwardedWrite(run: Run, node: string): Stall | undefined {
  const sends = run.forwards({ from: node }).filter((sent) => !isAck(run, sent))
  const last = sends.at(-1)
  if (!last) return undefined
  // The node could have marked a peer as dead, but not one whose link never dropped a message.
  const peers = [...new Set(sends.map(({ event }) => event.dest))].filter(
    (peer) =>
      ![...run.messages({ from: node, to: peer }), ...run.messages({ from: peer, to: node })].some(isLost),
  )
  // A late ack could have cleared the values that were waiting to be sent.
  const lastResponseId = findLastResponseId(run, node)
  const later = findValuesAfter(run, node, last).filter(({ id }) => id > lastResponseId)
  // The node could be waiting to fill a batch.
  if (sends.every((sent) => later.length < listValues(run, sent).length)) return undefined
  const unsent = later.filter((learn) => {
    const { kind, message } = run.triggerOf(learn)
    return (
      kind === 'client' &&
      message.reply !== undefined &&
      run.messages({ from: node, carrying: learn.value }).length === 0 &&
      peers.some((peer) => !run.replicas.learned(learn.value).has(peer))
    )
  })
  const [ignored] = unsent
  if (!ignored || new Set(unsent.map(({ at }) => at)).size < minIgnoredValues) return undefined
  const text =
    `${node} sent nothing on its own after ${formatTime(last.event.at)}, although it kept answering requests. ` +
    `From ${formatTime(ignored.at)} on, it stored ${unsent.length} values from clients ` +
    'and forwarded none of them.'
  return { last, ignored, text }
}

/** The last delivery of a message that a peer sent in response to one of the node's messages, or -1. */
function findLastResponseId(run: Run, node: string): number {
  return run
    .messages({ to: node })
    .filter((sent) => sent.isReply || run.triggerOf(sent).from === node)
    .reduce((last, { deliveries }) => Math.max(last, deliveries.at(-1)?.id ?? -1), -1)
}

function findUnretriedSend(run: Run, node: string): Stall | undefined {
  const last = findTimerSends(run, node).at(-1)
  if (!last || listValues(run, last).length === 0) return undefined
  for (const ignored of findValuesAfter(run, node, last)) {
    const holders = run.replicas.learned(ignored.value)
    const sent = run
      .forwards({ from: node, carrying: ignored.value })
      .findLast((transmission) => isLost(transmission) && !holders.has(transmission.event.dest))
    if (!sent) continue
    const { at, dest } = sent.event
    // The node could have mistaken any message for an ack.
    if (hearsFromPeer(run, node, at)) continue
    const text =
      `${node}'s timers sent nothing after ${formatTime(last.event.at)}, although it kept handling messages. ` +
      `It sent ${formatValue(ignored.value)} to ${dest} at ${formatTime(at)}, and that message was dropped. ` +
      `It hadn't retried when the run ended at ${formatTime(run.endsAt)}.`
    return { last, ignored, text }
  }
  return undefined
}

/** Whether the node's timers went quiet with a lost value pending, and then resent it. Such a node is only slow. */
function retriesAfterPause(run: Run, node: string): boolean {
  const sends = findTimerSends(run, node)
  return sends.some((sent, index) => {
    const { at, dest } = sent.event
    if (at - (sends[index - 1]?.event.at ?? 0) <= maxIdleMs) return false
    // A message could have unblocked the loop.
    if (hearsFromPeer(run, node, at - maxIdleMs)) return false
    return listValues(run, sent).some((value) =>
      run
        .messages({ from: node, to: dest, carrying: value })
        .some((earlier) => isLost(earlier) && earlier.event.at < at - maxIdleMs),
    )
  })
}

/** Whether a peer's message reaches the node within `maxIdleMs` after `from`. */
function hearsFromPeer(run: Run, node: string, from: number): boolean {
  return run
    .messages({ to: node })
    .some(({ deliveries }) => deliveries.some(({ at }) => at > from && at <= from + maxIdleMs))
}

/** The values that a node stored after a send, early enough that it had time to pass them on. */
function findValuesAfter(run: Run, node: string, sent: SentMessage): EventOf<'learn'>[] {
  return run
    .events('learn')
    .filter(
      (learn) => learn.node === node && learn.at > sent.event.at && learn.at < run.endsAt - 2 * maxIdleMs,
    )
}

/** Also recognizes an ack without `in_reply_to`: it goes back to the sender, and carries no other value. */
function isAck(run: Run, sent: SentMessage): boolean {
  const { from, body } = run.triggerOf(sent)
  return from === sent.event.dest && listValues(run, sent).every((value) => containsValue(body, value))
}

const findTimerSends = (run: Run, node: string) =>
  run.messages({ from: node }).filter((sent) => run.triggerOf(sent).kind === 'timer')

const listValues = (run: Run, { event }: SentMessage): Value[] => [...run.replicas.valuesIn(event.body)]
