import { getValueDeadline } from '../../rules/checks/values/convergence-after-heal.ts'
import type { ValueSetSpec } from '../../simulator/trace/replica-spec.ts'
import type { PresenceSpan } from '../../simulator/trace/replica-state.ts'
import { findRemoval, isOrigin, presenceAt } from '../propagation/propagation.ts'
import { findMissingValue, findRepeat, isNamed } from './blame.ts'
import {
  describeElement,
  type Element,
  expectAfterAdds,
  getRun,
  listElements,
  summarizeElements,
} from './elements.ts'
import type { Mark, Moment, ReplicaItem, ReplicaModel } from './model.ts'

/** Broadcast and the G-Set: every node must get every acknowledged value in time, and keep it. */
export function createValueSetModel({ workload }: ValueSetSpec): ReplicaModel {
  return {
    noun: 'value',
    isWriteOnce: true,
    listItems(moment) {
      const elements = shareDeadline(listElements(moment, workload), moment)
      const missing = findMissingValue(moment.failure)
      return elements.map((element) =>
        judgeValue(element, moment, missing?.value === element.value ? missing.node : undefined),
      )
    },
    summarize: (items, _running, everywhere) => summarizeElements(items, everywhere),
  }
}

/**
 * A check can give each value a deadline of its own, which is earlier than the run's. If the failure comes exactly at
 * such a deadline, the other values that were due by then are overdue too.
 */
function shareDeadline(elements: Element[], { network, failure }: Moment): Element[] {
  const { convergeWithinMs } = network.trace.plan.expects ?? {}
  if (failure?.check.nodes === undefined || network.isLive || convergeWithinMs === undefined) return elements
  const getOwnDeadline = ({ updates }: Element) =>
    getValueDeadline(getRun(network), updates.find(({ ack }) => ack)?.ack?.at ?? Infinity, convergeWithinMs)
  const failed = elements.find(({ value }) => value.value === failure.check.value)
  if (failed === undefined || getOwnDeadline(failed) !== failure.at) return elements
  return elements.map((element) =>
    getOwnDeadline(element) <= failure.at ? { ...element, deadline: failure.at } : element,
  )
}

function judgeValue(
  element: Element,
  { network, at, failure }: Moment,
  blamedNode: string | undefined,
): ReplicaItem {
  const { value, updates, deadline } = element
  const outcome = expectAfterAdds(element)
  const { latency } = network.trace.plan.expects ?? {}
  const writtenAt = updates[0]?.arrival.at ?? Infinity
  const lateAt = latency && writtenAt >= (latency.from ?? 0) ? writtenAt + latency.maxMs : Infinity
  // Once a failure about one value is on display, others that will miss their deadline too mustn't look harmless.
  const foreseesDeadline = failure?.check.nodes !== undefined && deadline <= network.propagation.end

  function markPresent(node: string, { from }: PresenceSpan): Mark | undefined {
    if (failure?.check.value === value.value && findRepeat(failure, node)) return 'duplicated'
    if (outcome === 'unwritten') return 'wrong'
    const dueAt = Math.min(
      lateAt,
      deadline,
      failure && isNamed(failure, value.value, node) ? failure.at : Infinity,
    )
    return outcome === 'present' && from > dueAt ? 'late' : undefined
  }

  function markAbsent(node: string): Mark | undefined {
    const isBlamed = node === blamedNode || isNamed(failure, value.value, node)
    if (outcome !== 'present' && !(outcome === 'either' && isBlamed)) return undefined
    const removal = findRemoval(value, node, at)
    if (removal?.kind === 'forget') return 'lost'
    const arrival = value.presence.get(node)?.find(({ from }) => from > at)
    const isDue = at >= deadline || isBlamed
    if (isDue && !removal && arrival && markPresent(node, arrival) === 'late') return 'late'
    const staysAbsent = arrival === undefined && network.index.liveNodes.has(node)
    if (isDue || (foreseesDeadline && staysAbsent)) return removal ? 'lost' : 'missing'
    // The check fails at the very instant of the limit.
    const isFailingNow = at === lateAt && failure?.value === value
    return at > lateAt || isFailingNow ? 'late' : undefined
  }

  return {
    ...describeElement(element, outcome, at),
    read(node) {
      const interval = presenceAt(value, node, at)
      if (interval === undefined) return { state: 'absent', isExpected: false, mark: markAbsent(node) }
      const state = isOrigin(interval) ? 'origin' : 'present'
      return { state, isExpected: outcome !== 'unwritten', mark: markPresent(node, interval) }
    },
  }
}
