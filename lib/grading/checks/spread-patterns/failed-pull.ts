import type { Run } from '../run.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Matches if `to` pulled from a node that had the value, but the replies omitted it. */
export function matchFailedPull({ run, from, to, startEvent }: PropagationStall): StallPattern | undefined {
  const pulls = run.index.serverMessages.filter(
    ({ event, reply }) =>
      event.src === to && event.dest === from && event.id > startEvent.id && reply?.deliveries.length,
  )
  const last = pulls.at(-1)
  const replyBody = last?.reply?.event.body
  if (last === undefined || replyBody === undefined || !spreadsValues(run, replyBody.type)) return undefined
  return { kind: 'failed-pull', times: pulls.length, requestBody: last.event.body, replyBody }
}

/** Whether any node learned a value from a reply of this type. If not, such replies are only acks. */
function spreadsValues({ trace, index }: Run, type: string): boolean {
  const learnEvents = [...index.replicaState.values()].flatMap(({ learned }) => [...learned.values()])
  return learnEvents.some(({ cause }) => {
    const event = trace.events[cause ?? -1]
    const sent = event?.kind === 'deliver' ? index.sent[event.message] : undefined
    return sent?.isReply && sent.event.body.type === type
  })
}
