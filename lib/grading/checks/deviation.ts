import type { Value } from '../../simulator/protocol/message.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import type { Run } from './run.ts'
import { type Step, step } from './steps.ts'

/** Noun phrases that follow "had", such as `7`, `no 7` or `"x" = 3`. */
export type DeviationStates = { before: string; after: string; expected: string }

/**
 * The steps for the first moment that a replica deviates from its reference model: its state before, the message or
 * timer that it handled, its state after, and the state that the model expects.
 */
export function describeDeviation(
  { index }: Run,
  trigger: EventOf<'deliver' | 'timer'>,
  { before, after, expected }: DeviationStates,
  value?: Value,
): Step[] {
  const node = trigger.kind === 'timer' ? trigger.node : trigger.dest
  const message = trigger.kind === 'deliver' ? index.sent[trigger.message] : undefined
  const action = message === undefined ? `A timer fired on ${node}.` : step.received(message).text
  const outcome = `${node} then had ${after}, but it should have had ${expected}.`
  return [
    step.note(trigger.at, `${node} had ${before}.`, { node, value }),
    step.cause(step.event(trigger, `${action} ${outcome}`, value)),
  ]
}
