import type { Run } from '../run.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** The node that lacks the value asked `from`, which had it, and the answers came without it. */
export function matchFailedPull({ run, from, to, since }: PropagationStall): StallPattern | undefined {
  const asked = run.index.serverMessages.filter(
    ({ event, reply }) =>
      event.src === to && event.dest === from && event.id > since.id && reply?.deliveries.length,
  )
  const last = asked.at(-1)
  const answer = last?.reply?.event.body
  if (last === undefined || answer === undefined || !teaches(run, answer.type)) return undefined
  return { kind: 'asked-in-vain', times: asked.length, requestBody: last.event.body, replyBody: answer }
}

/** Whether anybody learned a value from an answer of this type. Others are receipts, whatever they name. */
function teaches({ trace, index }: Run, type: string): boolean {
  const lessons = [...index.replicaState.values()].flatMap(({ learned }) => [...learned.values()])
  return lessons.some(({ cause }) => {
    const event = trace.events[cause ?? -1]
    const sent = event?.kind === 'deliver' ? index.sent[event.message] : undefined
    return sent?.isReply && sent.event.body.type === type
  })
}
