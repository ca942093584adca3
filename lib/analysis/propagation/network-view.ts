import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import { findPartitionIntervals, type PartitionInterval } from '../../rules/checks/partitions.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import { createTraceReader, foldEventsOfKind } from '../../simulator/trace/incremental.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { foldIndex, indexTrace, type TraceIndex } from '../../simulator/trace/trace-index.ts'
import { foldPropagation } from './build-propagation.ts'
import type { Propagation } from './propagation.ts'

/** Data derived once from a trace and shared by all views of the run. */
export type NetworkView = {
  trace: Trace
  index: TraceIndex
  propagation: Propagation
  partitions: PartitionInterval[]
  /** Set for a playground's run, which the learner can extend, so no deadline counts from its end. */
  isLive: boolean
}

export function buildNetworkView(trace: Trace): NetworkView {
  return createView(trace, indexTrace(trace), false)
}

const liveRuns = new WeakMap<TraceIndex, { readIndex(trace: Trace): TraceIndex; lastEvent: TraceEvent }>()

/**
 * The view of a run in progress. If `trace` extends the trace of `previous`, with the same event objects, this reads
 * only the new events, and updates the data that both views share in place.
 */
export function buildLiveNetworkView(trace: Trace, previous?: NetworkView): NetworkView {
  const live = previous && liveRuns.get(previous.index)
  const isExtension = live !== undefined && trace.events[live.lastEvent.id] === live.lastEvent
  const readIndex = isExtension ? live.readIndex : createTraceReader(foldIndex(trace.plan))
  const index = readIndex(trace)
  const lastEvent = trace.events.at(-1)
  if (lastEvent) liveRuns.set(index, { readIndex, lastEvent })
  return createView(trace, index, true)
}

function createView(trace: Trace, index: TraceIndex, isLive: boolean): NetworkView {
  const { nodes, until } = trace.plan
  const run = { trace, index }
  // An idle cluster runs out of events, but its clock keeps going.
  const end = isLive && trace.end.kind === 'finished' ? until : trace.end.at
  return {
    trace,
    index,
    propagation: { ...getPropagation(run), end },
    partitions: nodes.length > 1 ? findPartitionIntervals(listPartitionEvents(run)) : [],
    isLive,
  }
}

const getPropagation = memoizeFold(foldPropagation)
const listPartitionEvents = memoizeFold(() => foldEventsOfKind('partition', 'heal'))

/** Whether the run has a replica model, and state to compare with it. */
export function hasReplicaState({ trace: { plan }, propagation, isLive }: NetworkView): boolean {
  return plan.replicas !== undefined && (isLive || propagation.values.length > 0)
}

export function hasPropagation(network: NetworkView): boolean {
  return network.propagation.nodes.length > 1 && hasReplicaState(network)
}
