import { findCauseStep, type Step } from './steps.ts'

/** The trace records a handler's state changes after its sends, so their IDs don't say when they happened. */
const stateChanges: Step['kind'][] = ['learn', 'forget', 'repeat']

const hasExactOrder = ({ kind, eventId }: Step) => eventId !== undefined && !stateChanges.includes(kind)

/**
 * Puts steps in the order that they happened. Within one instant, adjacent events follow the trace, and other steps keep
 * their places. If sorting would change which step is highlighted, that step is marked as the cause.
 */
export function sortSteps(steps: Step[]): Step[] {
  const byTime = steps.toSorted((a, b) => a.at - b.at)
  const groups: Step[][] = []
  for (const [index, step] of byTime.entries()) {
    const previous = byTime[index - 1]
    if (previous?.at === step.at && hasExactOrder(previous) && hasExactOrder(step)) groups.at(-1)?.push(step)
    else groups.push([step])
  }
  const sorted = groups.flatMap((group) => group.sort((a, b) => (a.eventId ?? 0) - (b.eventId ?? 0)))
  const intended = findCauseStep(byTime)
  if (findCauseStep(sorted) === intended) return sorted
  return sorted.map((step) => (step === intended ? { ...step, isCause: true } : step))
}
