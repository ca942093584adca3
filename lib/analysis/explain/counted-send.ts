import { groupBy, maxBy, sum } from '../../common/collections.ts'
import { pluralize } from '../../common/format.ts'
import type { PictureKind, Violation } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import { type Step, step } from '../../rules/checks/steps.ts'
import { getBodyBytes } from '../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'

/** Showing a send's code takes a rerun up to that send. One that the check cites is worth this many more events. */
const maxExtraEvents = 6000

/** Makes a typical counted message the cause of an exceeded budget, so that the report shows the code that sent it. */
export function citeCountedSend(run: Run, violation: Violation, picture: PictureKind | undefined): Violation {
  const { counted, value, actual, expected, steps } = violation
  const isBudget = counted !== undefined && value === undefined && Number(actual) >= Number(expected ?? 0)
  if (!isBudget || steps.some(({ isCause }) => isCause)) return violation
  const { messages, noun, sizeOf = ({ event }) => getBodyBytes(event.body) } = counted
  const typical = listTypical(run, messages, picture === 'bytes' ? sizeOf : () => 1)
  const first = maxBy(typical, ({ event }) => -event.id)?.event
  if (first === undefined) return violation

  const early = typical.filter(({ event }) => event.id < first.id + maxExtraEvents)
  const cited = steps.findLast(({ eventId }) => early.some(({ event }) => event.id === eventId))
  if (cited) return { ...violation, steps: steps.with(steps.indexOf(cited), step.cause(cited)) }

  const text = `${first.src} sent ${first.dest} one of the ${pluralize(messages.length, noun)}.`
  const isEarlier = ({ at, eventId }: Step) => (eventId === undefined ? at <= first.at : eventId < first.id)
  const index = steps.findLastIndex(isEarlier) + 1
  return { ...violation, steps: steps.toSpliced(index, 0, step.cause(step.event(first, text))) }
}

/**
 * The messages of the costliest type, from the handler or the timers that sent most of them. Those under half the mean
 * cost are left out, because they may come from a cheaper branch.
 */
function listTypical(run: Run, messages: SentMessage[], costOf: (message: SentMessage) => number) {
  const findCostliest = (groups: Map<unknown, SentMessage[]>) =>
    maxBy([...groups.values()], (group) => sum(group.map(costOf))) ?? []
  const ofType = findCostliest(groupBy(messages, ({ event }) => event.body.type))
  const group = findCostliest(groupBy(ofType, (message) => run.triggerOf(message).body?.type))
  const meanCost = sum(group.map(costOf)) / group.length
  return group.filter((message) => costOf(message) >= meanCost / 2)
}
