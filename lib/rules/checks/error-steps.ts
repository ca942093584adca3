import type { Violation } from './finding.ts'
import type { Run } from './run.ts'
import { sortSteps } from './step-order.ts'
import { type Step, step } from './steps.ts'

/**
 * Adds context to the steps in which a node reacts to an error reply: the error, and the request that it answers.
 * The reaction makes no sense without them.
 */
export function addErrorSteps(run: Run, violation: Violation): Violation {
  const citedEvents = violation.steps.flatMap(({ eventId = -1 }) => run.trace.events[eventId] ?? [])
  const citedMessages = violation.steps.map(({ eventId }) => run.messageAt(eventId))
  const triggers = new Set(citedEvents.flatMap((event) => run.triggerOf(event).message ?? []))
  const errors = [...triggers].filter(({ event, isReply }) => isReply && event.body.type === 'error')
  const requestsAndErrors = errors.flatMap((error) => {
    const requests = run.messages().filter(({ reply }) => reply === error)
    return [...requests, error]
  })
  const contextSteps = requestsAndErrors
    .filter((message) => !citedMessages.includes(message))
    .map((message): Step => ({ ...step.sent(message), isContext: true }))
  if (contextSteps.length === 0) return violation
  return { ...violation, steps: sortSteps([...contextSteps, ...violation.steps]) }
}
