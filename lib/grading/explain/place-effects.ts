import type { Run } from '../checks/run.ts'
import { sortSteps } from '../checks/step-order.ts'
import { findCauseStep, type HandlerEffect, type Step, step } from '../checks/steps.ts'

/**
 * Attaches each effect to its step. A message takes effect when it arrives, so the effect of a send has its own time. If
 * another step comes between the send and the arrival, the arrival becomes a step, which shows the race.
 */
export function placeEffects(steps: Step[], effects: Map<Step, HandlerEffect>, run: Run): Step[] {
  const placed = steps.map((current, index): Step[] => {
    const effect = effects.get(current)
    if (effect === undefined) return [current]
    const event = run.trace.events[current.eventId ?? -1]
    const delivery = event?.kind === 'send' ? run.index.sent[event.message]?.deliveries[0] : undefined
    if (event?.kind !== 'send' || delivery === undefined) return [{ ...current, effect }]
    const isOvertaken = steps
      .slice(index + 1)
      .some(({ at, eventId = delivery.id }) => at < delivery.at || eventId < delivery.id)
    if (isOvertaken) return [current, { ...step.delivered(delivery, event.body, current.value), effect }]
    return [{ ...current, effect: delivery.at > current.at ? { ...effect, at: delivery.at } : effect }]
  })
  const cause = findCauseStep(steps)
  return sortSteps(placed.flat(), cause && placed[steps.indexOf(cause)]?.[0])
}
