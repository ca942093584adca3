import type { Body } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { truncatePlan } from './live-plan.ts'

/** `message` is the label that `drop-message` and `duplicate-message` take, such as "n1>n2#3". */
export type MessageInFlight = { message: string; src: string; dest: string; body: Body; sentAt: number }

/** A plan file names a message only by its label. */
export const getReceiver = (label: string) => label.slice(label.indexOf('>') + 1, label.lastIndexOf('#'))

/** Returns the node-to-node messages that were sent before `atMs` and not yet delivered or dropped, oldest first. */
export function listInFlight(trace: Trace, atMs: number): MessageInFlight[] {
  const sent = labelMessages(trace, atMs)
  for (const event of trace.events) {
    if (event.at >= atMs) break
    if (event.kind === 'deliver' || event.kind === 'drop') sent.delete(event.message)
  }
  return [...sent.values()]
}

/**
 * Like `truncatePlan`, but also discards the delivery overrides (`deliveryDelays`) of later messages. They would otherwise keep
 * dropping and delaying messages on the new branch, with no visible fault to explain it.
 */
export function branchFromTrace(trace: Trace, atMs: number): Plan {
  const { deliveryDelays, ...plan } = truncatePlan(trace.plan, atMs)
  if (deliveryDelays === undefined) return plan
  const sent = new Set(Array.from(labelMessages(trace, plan.until).values(), ({ message }) => message))
  return {
    ...plan,
    deliveryDelays: Object.fromEntries(Object.entries(deliveryDelays).filter(([label]) => sent.has(label))),
  }
}

/** Returns the node-to-node messages sent before `atMs`, by their ID in the trace. */
export function labelMessages({ plan, events }: Trace, atMs: number): Map<number, MessageInFlight> {
  const nodes = new Set(plan.nodes)
  // A message that was lost in its sender's crash never reached the link, so it has no number.
  const unsent = new Set<number>()
  for (const event of events)
    if (event.kind === 'drop' && event.reason === 'sender-crashed') unsent.add(event.message)
  const sentCounts = new Map<string, number>()
  const messages = new Map<number, MessageInFlight>()
  for (const event of events) {
    if (event.at >= atMs) break
    if (event.kind !== 'send' || unsent.has(event.message)) continue
    const { src, dest, body } = event
    if (!nodes.has(src) || !nodes.has(dest)) continue
    const link = `${src}>${dest}`
    const count = (sentCounts.get(link) ?? 0) + 1
    sentCounts.set(link, count)
    messages.set(event.message, { message: `${link}#${count}`, src, dest, body, sentAt: event.at })
  }
  return messages
}
