import { formatTime, pluralize } from '../../common/format.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import type { Operation, SentMessage } from '../../simulator/trace/trace-index.ts'
import type { Violation } from './finding.ts'
import type { Run } from './run.ts'
import { sortSteps } from './step-order.ts'
import { findCauseStep, type Step, step } from './steps.ts'

const maxSteps = 8
const maxMessagesShown = 2
const maxRequestsShown = 3

/** Shrinking removes the faults and requests that a failure doesn't need, so any that remain belong in its steps. */
export function addContextSteps(run: Run, violation: Violation): Violation {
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
      if ((event.at === 0 && !end) || !drops.some(isCausedBy)) return []
      // "The partition dropped the message" needs no introduction, unless there were several.
      if (shownDrops.some(isCausedBy) && run.partitions.length === 1) return []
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
            `The network lost ${pluralize(losses.length, 'message')}, the last one at ${formatTime(losses.at(-1)?.at ?? 0)}.`,
          ),
        ]

  const requests = findOtherRequests(run, shownMessages, until).map((request) => step.requested(request))
  const added = [...faults, ...requests, ...lossSteps].slice(0, Math.max(0, maxSteps - steps.length))
  return { ...violation, steps: sortSteps([...added, ...steps]) }
}

/** The planned requests that no step mentions, unless there are too many to all matter. Reads change nothing. */
function findOtherRequests({ plan, index }: Run, shown: SentMessage[], until: number): Operation[] {
  const isPlanned = ({ client, request }: Operation) =>
    plan.operations.some(
      (other) => !other.isSetup && other.client === client && other.body.type === request.type,
    )
  if (plan.operations.length > 100) return []
  const others = index.operations
    .filter(isPlanned)
    .filter(({ request, invokedAt }) => invokedAt <= until && request.type !== plan.observe?.request.type)
    .filter(({ sent }) => !shown.includes(sent))
  return others.length > maxRequestsShown ? [] : others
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
