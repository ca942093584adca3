import { formatTime, formatValue } from '../../common/format.ts'
import type { Run } from '../../rules/checks/run.ts'
import { findCauseStep, type Step, step } from '../../rules/checks/steps.ts'
import { toMicros } from '../../simulator/cluster/event-queue.ts'
import { harnessClientId } from '../../simulator/protocol/message.ts'
import type { FailingRun } from '../evaluate/evaluate.ts'

/** The model checker's choices in time order: requests, partitions, and lost, duplicated or delayed messages. */
export function describeSchedule(run: Run): Step[] {
  const { plan, events } = run.trace
  const scheduleEnd = toMicros(plan.faultFreeAt ?? plan.until)
  const requests = run.index.operations
    .filter(({ client, invokedAt }) => client !== harnessClientId && toMicros(invokedAt) <= scheduleEnd)
    .map((operation) => step.requested(operation))
  const partitions = events
    .filter((event) => event.kind === 'partition' || event.kind === 'heal')
    .map(step.fault)
  return [...requests, ...partitions, ...describeMessageFaults(run)].sort((a, b) => a.at - b.at)
}

/** A check's steps follow one value, so they may leave out the request or the fault that makes this schedule fail. */
export function addScheduleSteps({ run, finding }: FailingRun): FailingRun {
  const { steps, at } = finding
  const shownIds = new Set(steps.map(({ eventId }) => eventId))
  // The step for a partition may already say when it healed.
  const hasPartition = steps.some(({ kind }) => kind === 'partition')
  const added = describeSchedule(run).filter(
    (other) => other.at <= at && !shownIds.has(other.eventId) && !(other.kind === 'heal' && hasPartition),
  )
  if (added.length === 0) return { run, finding }
  // An added step must not take the place of a cause that is only implied by its position.
  const cause = findCauseStep(steps)
  const marked = steps.map((other) => (other === cause ? step.cause(other) : other))
  return { run, finding: { ...finding, steps: [...added, ...marked].sort((a, b) => a.at - b.at) } }
}

function describeMessageFaults({ trace: { plan }, index }: Run): Step[] {
  const latency = plan.latency.kind === 'constant' ? plan.latency.ms : 0
  const counts = new Map<string, number>()
  return index.serverMessages.flatMap((message) => {
    const { at, src, dest, body } = message.event
    const link = `${src}>${dest}`
    counts.set(link, (counts.get(link) ?? 0) + 1)
    const [delay, duplicateDelay] = plan.deliveryDelays?.[`${link}#${counts.get(link)}`] ?? [latency]
    if (delay === undefined) return step.sent(message)
    // A delay under 1 ms isn't a fault: it only orders simultaneous deliveries.
    if (duplicateDelay === undefined && delay < latency + 1) return []
    const delivery = message.deliveries.at(-1)
    if (delivery === undefined) return step.sent(message)
    const fault = duplicateDelay === undefined ? 'delayed' : 'duplicated'
    return step.event(
      delivery,
      `${dest} received a ${fault} ${formatValue(body)} that ${src} sent at ${formatTime(at)}.`,
    )
  })
}
