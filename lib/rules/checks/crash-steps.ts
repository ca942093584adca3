import { formatTime } from '../../common/format.ts'
import { harnessClientId } from '../../simulator/protocol/message.ts'
import { goPanic, isProtocolViolation } from '../../simulator/protocol/parse-line.ts'
import { unhandledRejectionLabel } from '../../simulator/trace/event.ts'
import type { Run } from './run.ts'
import { type Step, step } from './steps.ts'

/** A fatal error is shrunk and shown as a failure of a check with this ID, which no report lists. */
export const crashCheckId = 'end'

/** What led to a run's abnormal end. Empty if no single node is responsible. */
export function listCrashSteps(run: Run): Step[] {
  const { end } = run.trace
  if (!('node' in end) || end.node === '') return []
  const { node, at } = end
  if (end.kind !== 'threw' || (isProtocolViolation(end.while) && end.while !== goPanic))
    return [step.cause(step.note(at, `${node} ended the run.`, { node }))]
  const isRejection = end.while === unhandledRejectionLabel
  const outcome = isRejection
    ? `The run ended with an unhandled rejection on ${node}`
    : `${node} ${end.while === goPanic ? 'crashed' : 'threw the error'}`
  const thrown = step.cause(step.note(at, `${outcome}.`, { node }))

  // Unless the node was handling this message, it's the likeliest source of a bad value.
  const last = run
    .events('deliver')
    .findLast(
      (delivery) => delivery.dest === node && (delivery.src !== harnessClientId || delivery.at === at),
    )
  const unanswered = run
    .forwards({ from: node })
    .find(({ event, reply }) => event.body.msg_id !== undefined && !reply?.deliveries.length)
  if (end.error.startsWith('NodeError') && unanswered && last?.at !== at) {
    // A request from a node's startup has no time of its own in the picture.
    const text = `${outcome}, ${formatTime(at - unanswered.event.at)} after its request to ${unanswered.event.dest}.`
    return [step.sent(unanswered), { ...thrown, text }]
  }
  if (last === undefined || isRejection) return [thrown]
  return [step.received({ ...run.messageOf(last), deliveries: [last] }), thrown]
}
