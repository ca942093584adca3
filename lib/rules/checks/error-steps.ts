import type { Violation } from './finding.ts'
import type { Run } from './run.ts'
import { sortSteps } from './step-order.ts'
import { type Step, step } from './steps.ts'

/** A node's reaction to a peer's error makes sense only beside that error, and the request that it answers. */
export function addErrorSteps(run: Run, violation: Violation): Violation {
  const events = violation.steps.flatMap(({ eventId = -1 }) => run.trace.events[eventId] ?? [])
  const cited = events.map((event) => ('message' in event ? run.index.sent[event.message] : undefined))
  const triggers = new Set(events.flatMap((event) => run.triggerOf(event).message ?? []))
  const added = [...triggers]
    .filter(({ event, isReply }) => isReply && event.body.type === 'error')
    .flatMap((error) => [...run.messages().filter(({ reply }) => reply === error), error])
    .filter((message) => !cited.includes(message))
    .map((message): Step => ({ ...step.sent(message), isContext: true }))
  return added.length === 0 ? violation : { ...violation, steps: sortSteps([...added, ...violation.steps]) }
}
