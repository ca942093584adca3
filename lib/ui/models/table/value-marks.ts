import { findRemoval } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  getLastChange,
  type PresenceInterval,
  type PropagatedValue,
  presenceAt,
} from '../cluster/propagation.ts'
import { supportsRemoval } from '../cluster/traffic.ts'
import { createDeadline, createSharedDeadline } from '../expected/deadline.ts'
import { type ExpectedElement, expectElement } from '../expected/elements.ts'
import type { CellMark, TableCursor } from './table-model.ts'

export type ValueJudgment = ExpectedElement & {
  /** When every replica must be as expected, in simulated ms. */
  deadline: number
  findMark(node: string): CellMark | undefined
}

/**
 * Returns a function that compares a value's replicas with the reference model. A replica that differs is marked only
 * if its state is impossible, its deadline has passed, or the failed check names it.
 */
export function createValueJudge(network: NetworkView, { at, failure }: TableCursor) {
  const getDeadline = createDeadline(network, at)
  const isDueAtFailure = createSharedDeadline(network, failure)
  const { latency } = network.trace.plan.expects ?? {}

  return (value: PropagatedValue): ValueJudgment => {
    const expected = expectElement(network, value, at)
    const { outcome, deviations, updates } = expected
    const deadline =
      failure && isDueAtFailure(value)
        ? failure.at
        : getDeadline(() => Math.max(updates.at(-1)?.arrival.at ?? 0, getLastChange(value, at)))
    const writtenAt = updates[0]?.arrival.at ?? Infinity
    const lateAt = latency && writtenAt >= (latency.from ?? 0) ? writtenAt + latency.maxMs : Infinity
    const hasRemoves = updates.some(({ kind }) => kind === 'remove')
    // Once a failure about one value is on display, others that will miss their deadline too mustn't look harmless.
    const foreseesDeadline =
      failure?.result.nodes !== undefined && deadline <= network.propagation.end && !supportsRemoval(network)
    const finding = failure?.result.value === value.value ? failure : undefined
    const isNamed = (node: string) => finding?.result.nodes?.includes(node)

    function markPresent(node: string, { from, startId }: PresenceInterval): CellMark | undefined {
      if (finding?.result.steps?.some((step) => step.kind === 'repeat' && step.node === node))
        return 'duplicated'
      if (outcome === 'unwritten') return 'wrong'
      if (outcome === 'present') {
        if (isNamed(node) && finding && from > finding.at) return 'late'
        return from > lateAt || (from > deadline && !hasRemoves) ? 'late' : undefined
      }
      const deviation = deviations.find(
        (other) =>
          other.node === node &&
          other.expected === 'absent' &&
          other.event.id >= startId &&
          other.event.at <= at,
      )
      if (deviation) return deviation.update || deviation.reason === 'not-added' ? 'wrong' : 'resurrected'
      const isBlamed = isNamed(node) || (failure?.unexpected === value && failure.node === node)
      if (outcome !== 'absent' || !(at >= deadline || isBlamed)) return undefined
      return findRemoval(network, value, node, at)?.state === 'removed' ? 'resurrected' : 'wrong'
    }

    function markAbsent(node: string): CellMark | undefined {
      const isBlamed = isNamed(node) || (failure?.missing === value && failure.node === node)
      if (outcome !== 'present' && !(outcome === 'either' && isBlamed && !hasRemoves)) return undefined
      const removal = findRemoval(network, value, node, at)
      const isImpossible = deviations.some(
        (other) =>
          other.node === node &&
          other.expected === 'present' &&
          other.event.id >= (removal?.eventId ?? 0) &&
          other.event.at <= at,
      )
      if (isImpossible || (removal && !removal.isCrash && !hasRemoves)) return 'lost'
      const arrival = value.presence.get(node)?.find(({ from }) => from > at)
      const staysAbsent = arrival === undefined && network.index.liveNodes.has(node)
      const arrivesLate = !removal && arrival !== undefined && markPresent(node, arrival) === 'late'
      if (arrivesLate && (at >= deadline || isBlamed)) return 'late'
      if (at >= deadline || isBlamed || (foreseesDeadline && staysAbsent)) return removal ? 'lost' : 'missing'
      return at > lateAt ? 'late' : undefined
    }

    function findMark(node: string): CellMark | undefined {
      const interval = presenceAt(value, node, at)
      return interval ? markPresent(node, interval) : markAbsent(node)
    }
    return { outcome, deviations, updates, deadline, findMark }
  }
}
