// Programs design their own messages, so only a run's traffic shows what a type of message is for.

import { groupBy } from '../../../common/collections.ts'
import { isHeader } from '../../../simulator/protocol/message.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

export const hasPayload = ({ event: { body } }: SentMessage): boolean =>
  body.type !== 'error' && Object.keys(body).some((field) => !isHeader(field))

function haveSameShape({ event: { body: a } }: SentMessage, { event: { body: b } }: SentMessage): boolean {
  return a.type === b.type && Object.keys(a).join() === Object.keys(b).join()
}

export const indexTraffic = memoizePerRun((run: Run) => {
  const responses = new Map<SentMessage, SentMessage>()
  const timerTypes = new Set<string>()
  for (const message of run.messages()) {
    const { dest, body } = message.event
    const trigger = run.triggerOf(message)
    if (trigger.kind === 'timer' && !message.isReply) timerTypes.add(body.type)
    if (message.reply) responses.set(message, message.reply)
    if (trigger.message && trigger.from === dest && !responses.has(trigger.message))
      responses.set(trigger.message, message)
  }
  // A message can set off a push, as when it fills a batch. The copy that goes back to its sender answers nothing.
  const answers = [...responses].filter(
    ([request, response]) => response.isReply || !haveSameShape(request, response),
  )
  // An ack may list what it received. That shows when only the requests of its type ever make a node store something.
  const informative = new Set(run.events('learn').map((learn) => run.triggerOf(learn).message))
  const answeredTypes = new Set<string>()
  for (const [type, pairs] of groupBy(answers, ([request]) => request.event.body.type)) {
    const hasPushed = pairs.some(([request]) => informative.has(request))
    if (pairs.some(([, response]) => (hasPushed ? informative.has(response) : hasPayload(response))))
      answeredTypes.add(type)
  }
  const pushedTypes = new Set(
    informative.values().flatMap((message) => (message ? [message.event.body.type] : [])),
  )
  return { responses, timerTypes, answeredTypes, pushTypes: pushedTypes.difference(answeredTypes) }
})

/**
 * Whether messages of this type gave nodes values, and never brought any back. A node that lacks a value has nothing to
 * gain by sending one, so its silence explains nothing.
 */
export function isOnlyPush(run: Run, { event }: SentMessage): boolean {
  return indexTraffic(run).pushTypes.has(event.body.type)
}
