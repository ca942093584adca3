import type { EventOf } from '../../simulator/trace/event.ts'
import type { Violation } from './finding.ts'
import { formatTime, pluralize } from './format.ts'
import type { Run } from './run.ts'
import { findCauseStep, type Step, step } from './steps.ts'

const maxSteps = 8
const maxMessagesShown = 2

/** Shrinking removes the faults that a failure doesn't need, so any that remain belong in its steps. */
export function addFaultSteps(run: Run, violation: Violation): Violation {
  const { steps, at } = violation
  if (run.plan.shrunkFrom === undefined) return violation
  const cause = findCauseStep(steps)
  // A later step would take the place of a cause that is only implied by its position.
  const until = cause?.isCause || cause?.kind === 'missing' ? Math.max(at, cause.at) : (cause?.at ?? at)
  const shownIds = new Set(steps.map(({ eventId }) => eventId))
  const shownMessages = steps.flatMap(({ eventId = -1 }) => {
    const event = run.trace.events[eventId]
    return event && 'message' in event ? (run.index.sent[event.message] ?? []) : []
  })
  const shownDrops = shownMessages.flatMap(({ drops }) => drops)
  const drops = run.events('drop').filter((drop) => drop.at < until)

  const faults = run.events('crash', 'pause', 'clock', 'partition').flatMap((event) => {
    if (event.at >= until || shownIds.has(event.id)) return []
    const end = findEnd(run, event)
    if (event.kind === 'partition') {
      const isCausedBy = ({ by }: EventOf<'drop'>) => by === event.name
      // Some scenarios isolate their replicas for the whole run, which isn't a fault.
      if ((event.at === 0 && !end) || shownDrops.some(isCausedBy) || !drops.some(isCausedBy)) return []
    }
    const fault = step.fault(event)
    if (end === undefined || shownIds.has(end.id)) return fault
    const verb = end.kind === 'heal' ? 'healed' : end.kind === 'start' ? 'restarted' : 'resumed'
    return { ...fault, text: `${fault.text} It ${verb} at ${formatTime(end.at)}.` }
  })

  const isLoss = ({ reason }: EventOf<'drop'>) => reason === 'loss'
  const losses = shownDrops.some(isLoss) ? [] : drops.filter(isLoss)
  const lossSteps: Step[] =
    losses.length <= maxMessagesShown
      ? losses.map((drop) => step.sent(run.messageOf(drop)))
      : [
          step.note(
            losses[0]?.at ?? 0,
            `The network lost ${pluralize(losses.length, 'message')} between now and ${formatTime(losses.at(-1)?.at ?? 0)}.`,
          ),
        ]

  const added = [...faults, ...lossSteps].slice(0, Math.max(0, maxSteps - steps.length))
  return { ...violation, steps: [...added, ...steps].sort((a, b) => a.at - b.at) }
}

function findEnd(run: Run, fault: EventOf<'crash' | 'pause' | 'clock' | 'partition'>) {
  const endKind = { crash: 'start', pause: 'resume', partition: 'heal', clock: undefined }[fault.kind]
  const subject = 'name' in fault ? fault.name : fault.node
  return run
    .events('start', 'resume', 'heal')
    .find(
      (end) => end.id > fault.id && end.kind === endKind && ('name' in end ? end.name : end.node) === subject,
    )
}
