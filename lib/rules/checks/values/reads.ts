import { formatValue } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds, type Violation } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { findRemovals } from './set-workload.ts'

export function checkReads(run: Run, workload: SetWorkload): Finding {
  const finding = checkReadsArePure(run, findRemovals(run, workload))
  return finding.kind === 'fails' ? finding : checkReadsMatchState(run, workload)
}

/** Requires reads to reply immediately with no side effects, and values to stay until a client removes them. */
export function checkReadsArePure(run: Run, removals?: Map<Value, Operation[]>): Finding {
  for (const event of run.trace.events) {
    if (event.kind === 'unreadable') return findUnreadableStore(run) as Violation
    if (event.kind === 'forget') {
      const removeRequests = removals?.get(event.value) ?? []
      if (removeRequests.some(({ invokedAt }) => invokedAt <= event.at)) continue
      const learn = run.replicas.learned(event.value).get(event.node)
      return fail({
        reason: 'value-disappeared',
        message: `${formatValue(event.value)} disappeared from ${event.node}'s reads. A node must keep the values that it has stored.`,
        value: event.value,
        steps: [learn && step.stateChanged(learn), step.stateChanged(event)],
      })
    }
  }
  return holds
}

/** Fails if one of the observer's own reads got an unusable reply or had side effects. */
export function findUnreadableStore({ trace }: Run): Violation | undefined {
  const event = trace.events.find((event) => event.kind === 'unreadable')
  if (event === undefined) return undefined
  return fail({
    reason: 'unreadable-state',
    message: `Couldn't read ${event.node}'s state: ${event.detail}.`,
    steps: [step.event(event, `The workbench tried to read ${event.node}'s state.`)],
  })
}

/** Requires a client's read to match the state that the observer saw at the same moment. */
export function checkReadsMatchState(run: Run, workload: SetWorkload): Finding {
  return findMismatches(run, workload).find(({ isStateStale }) => !isStateStale)?.finding ?? holds
}

/** Whether a client's read shows a change that the observer missed by skipping a read, and so dated too late. */
export function hasMissedChange(run: Run): boolean {
  const { replicas, observe } = run.plan
  if (observe === undefined || replicas === undefined || !('workload' in replicas)) return false
  return findMismatches(run, replicas.workload).some(({ isStateStale }) => isStateStale)
}

/** A read that differs from the state before it. `isStateStale` means that a skipped read explains the difference. */
type Mismatch = { finding: Violation; isStateStale: boolean }

function* findMismatches(run: Run, { readType, valuesField }: SetWorkload): Generator<Mismatch> {
  const { plan, end } = run.trace
  // With isolated reads, the observer makes up for a skipped read before a client's request arrives.
  const maySkipReads = 'hasReadSetTimer' in end && !plan.isolatesReads
  for (const read of run.requests(readType)) {
    // Skip delayed replies, because the state may have changed in the meantime.
    const arrival = read.sent.deliveries.find(({ at }) => at === read.reply?.at)
    if (arrival === undefined) continue
    const compareAt = (event: TraceEvent): Finding =>
      compareRead(read, valuesField, new Set(run.replicas.valuesAt(read.node, event)))
    const finding = compareAt(arrival)
    if (finding.kind !== 'fails') continue
    yield { finding, isStateStale: maySkipReads && compareAt(findLastEffect(run, arrival)).kind === 'holds' }
  }
}

/** The last event of a delivery's call, including the changes that the observer saw right after it. */
function findLastEffect({ trace: { events } }: Run, arrival: TraceEvent): TraceEvent {
  let last = arrival
  for (let id = arrival.id + 1; events[id]?.at === arrival.at; id++)
    if (events[id]?.cause === arrival.id) last = events[id] as TraceEvent
  return last
}

function compareRead(read: Operation, valuesField: string, state: Set<Value>): Finding {
  const returned = read.reply?.body[valuesField]
  if (!Array.isArray(returned)) return holds
  const listed = new Set(returned)
  const extra = (returned as Value[]).filter((value) => !state.has(value))
  const omitted = [...state].filter((value) => !listed.has(value))
  const [value] = [...extra, ...omitted]
  if (value === undefined) return holds
  // The reply may contain any JSON.
  const reported = typeof value === 'string' || typeof value === 'number' ? value : undefined
  const verb = extra.length > 0 ? 'included' : 'omitted'
  return fail({
    reason: extra.length > 0 ? 'read-has-extra-value' : 'read-omits-value',
    message:
      `${read.node}'s "${read.request.type}" reply to ${read.client} ${verb} ${formatValue(value)}, ` +
      'unlike its reply to the workbench at the same moment. Both should match.',
    value: reported,
    steps: [step.requested(read), step.replied(read, reported)],
  })
}
