import type { ValueSetSpec } from '../../simulator/trace/replica-spec.ts'
import type { PresenceSpan } from '../../simulator/trace/replica-state.ts'
import { findRemoval, isOrigin, presenceAt } from '../propagation/propagation.ts'
import {
  compareElements,
  describeElement,
  type Element,
  expectAfterAdds,
  summarizeElements,
} from './elements.ts'
import type { Mark, Moment, ReplicaItem, ReplicaModel } from './model.ts'

/** Broadcast and the G-Set: every node must get every acknowledged value in time, and keep it. */
export function createValueSetModel({ workload }: ValueSetSpec): ReplicaModel {
  return {
    noun: 'value',
    isWriteOnce: true,
    listItems: (moment) => compareElements(moment, workload, (element) => judgeValue(element, moment)),
    summarize: (items, _running, everywhere) => summarizeElements(items, everywhere),
  }
}

function judgeValue(element: Element, { network, at }: Moment): ReplicaItem {
  const { value, updates, deadline } = element
  const outcome = expectAfterAdds(element)
  const { latency } = network.trace.plan.expects ?? {}
  const writtenAt = updates[0]?.arrival.at ?? Infinity
  const lateAt = latency && writtenAt >= (latency.from ?? 0) ? writtenAt + latency.maxMs : Infinity

  function markPresent({ from }: PresenceSpan): Mark | undefined {
    if (outcome === 'unwritten') return 'wrong'
    return outcome === 'present' && from > Math.min(lateAt, deadline) ? 'late' : undefined
  }

  function markAbsent(node: string): Mark | undefined {
    if (outcome !== 'present') return undefined
    const removal = findRemoval(value, node, at)
    if (removal?.kind === 'forget') return 'lost'
    if (at < deadline) return at > lateAt ? 'late' : undefined
    if (removal) return 'lost'
    return value.presence.get(node)?.some(({ from }) => from > at) ? 'late' : 'missing'
  }

  return {
    ...describeElement(element, outcome, at),
    read(node) {
      const interval = presenceAt(value, node, at)
      if (interval === undefined) return { state: 'absent', isExpected: false, mark: markAbsent(node) }
      const state = isOrigin(interval) ? 'origin' : 'present'
      return { state, isExpected: outcome !== 'unwritten', mark: markPresent(interval) }
    },
  }
}
