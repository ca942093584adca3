import { isDeepStrictEqual } from 'node:util'
import { explainFailure } from '../../analysis/explain/explain.ts'
import { type ExplainedFailure, toExplainedFailure } from '../../analysis/propagation/failure.ts'
import { buildNetworkView, type NetworkView } from '../../analysis/propagation/network-view.ts'
import {
  getLastChange,
  hasUnusualKey,
  listHolders,
  type PropagatedValue,
  valuesAt,
} from '../../analysis/propagation/propagation.ts'
import { buildValueFlow, type ValueFlow } from '../../analysis/propagation/value-flow.ts'
import { maxBy } from '../../common/collections.ts'
import type { Explanation } from '../../report/explanation.ts'
import type { CheckResult } from '../../report/report.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { RunChart } from '../chart/chart-model.ts'
import { createRunChart } from '../chart/create-chart.ts'
import { buildLiveTimeline, findKeyframes, listFailureTimes } from './keyframes.ts'
import {
  buildTimeline,
  findAdjacentKeyframe,
  positionToTime,
  type Timeline,
  timeToPosition,
} from './timeline.ts'

/** One run with a clock, a selected node and a selected value. The terminal UI and the HTML report both render it. */
export type RunViewerState = {
  network: NetworkView
  /** Undefined if the run passed. */
  focus: ExplainedFailure | undefined
  /** The task's own chart, which follows a node instead of a value. */
  chart: RunChart | undefined
  flow: ValueFlow
  timeline: Timeline
  /** The clock, in simulated ms. */
  at: number
  isPlaying: boolean
  node: string
  /** In a live run, the selected value and the chart's subject follow the clock until the user picks one. */
  isFollowing?: boolean
  /** Set if a preview follows only this many of the run's first values or keys. */
  valueCount?: number | undefined
  /** Set if this run repeats an earlier failure, and the learner's edit changed it. */
  isChangedRerun?: true
}

/** `explanation` is the one that the run's report has. Without it, the viewer explains the check itself, without code. */
type ViewerOptions = { autoplay?: boolean; explanation?: Explanation | undefined }

/** A failing run opens at the end of its explanation. A passing run is paused at its end, unless `autoplay` is set. */
export function createViewer(
  trace: Trace,
  check: CheckResult | undefined,
  { autoplay = false, explanation }: ViewerOptions = {},
): RunViewerState {
  const network = buildNetworkView(trace)
  const focus =
    check &&
    toExplainedFailure(check, explanation ?? explainFailure(check, new Run(trace, network.index)), network)
  const chart = createRunChart(network, focus)
  const value = chart ? undefined : pickValue(network, focus)
  const viewer = selectValue(
    {
      network,
      focus,
      chart,
      at: 0,
      isPlaying: autoplay && !focus,
      node: findLastReceiver(value) ?? trace.plan.nodes[0] ?? '',
    },
    value,
  )
  return focus ? goToFailure(viewer) : { ...viewer, at: viewer.timeline.at(autoplay ? 0 : -1)?.at ?? 0 }
}

/** Recording the code can add events to an explanation, and change the one that it points at. */
export function updateExplanation(viewer: RunViewerState, explanation: Explanation): RunViewerState {
  const { focus, network, flow } = viewer
  if (focus === undefined || focus.explanation === explanation) return viewer
  const updated = toExplainedFailure(focus.check, explanation, network)
  const at = viewer.at === focus.at ? updated.at : viewer.at
  return selectValue({ ...viewer, focus: updated, at }, flow.value)
}

export function goToFailure(viewer: RunViewerState): RunViewerState {
  const { at = viewer.at, node } = viewer.focus ?? {}
  return seek(viewer, at, node)
}

/** A rerun that passes opens on the value, node and time that failed before. */
export function createRerunViewer(
  trace: Trace,
  check: CheckResult | undefined,
  previous: RunViewerState,
): RunViewerState {
  const viewer = createViewer(trace, check)
  const { events, end } = previous.network.trace
  if (isDeepStrictEqual([trace.end, trace.events], [end, events])) return viewer
  if (check) return { ...viewer, isChangedRerun: true }
  const chart = createRunChart(viewer.network, undefined, previous.chart?.subject)
  const fixed = selectValue(
    {
      ...viewer,
      isChangedRerun: true,
      chart,
      node: previous.node,
      at: previous.focus?.at ?? previous.at,
    },
    findSameValue(viewer.network, previous.flow.value),
  )
  return { ...fixed, at: Math.min(fixed.at, fixed.timeline.at(-1)?.at ?? 0) }
}

const liveHighlightMs = 400

/** Changes after this time are highlighted as new: those of the last keyframe, or of the last tenth of playback. */
export function getHighlightStart({ network, timeline, at, isPlaying }: RunViewerState): number {
  if (network.isLive) return at - liveHighlightMs
  if (!isPlaying && at === timeline.at(-1)?.at) return at
  const start = isPlaying
    ? positionToTime(timeline, timeToPosition(timeline, at) - 1 / 10)
    : findAdjacentKeyframe(timeline, at, -1)
  return start < at ? start : -1
}

export function seek(viewer: RunViewerState, at: number, node = viewer.node): RunViewerState {
  // A node's code can run before the first keyframe, or after the last.
  const times = viewer.timeline.map((keyframe) => keyframe.at)
  const isOutside = !viewer.network.isLive && (at < (times[0] ?? 0) || at > (times.at(-1) ?? 0))
  const timeline = isOutside ? buildTimeline([...times, at]) : viewer.timeline
  return { ...viewer, timeline, at, node, isPlaying: false }
}

export function selectValue(
  viewer: Omit<RunViewerState, 'flow' | 'timeline'>,
  value: PropagatedValue | undefined,
): RunViewerState {
  const { network, chart, focus } = viewer
  const flow = buildValueFlow(network, value)
  if (network.isLive) return { ...viewer, flow, timeline: buildLiveTimeline(network, flow) }
  const timeline = buildTimeline([
    ...(chart?.keyframes ?? findKeyframes(network, flow, focus)),
    ...(focus ? listFailureTimes(focus) : []),
    ...(focus || chart ? [] : sampleChangeTimes(network)),
  ])
  return { ...viewer, flow, timeline }
}

const maxSampledChanges = 24

/** Extends playback beyond the selected value, so that the whole propagation table fills in. */
function sampleChangeTimes({ propagation: { changeTimes } }: NetworkView): number[] {
  const stride = Math.ceil(changeTimes.length / maxSampledChanges)
  return changeTimes.filter((_, index) => index % stride === 0 || index === changeTimes.length - 1)
}

export function findSameValue(
  { propagation }: NetworkView,
  value: PropagatedValue | undefined,
): PropagatedValue | undefined {
  return propagation.values.find((other) => other.value === value?.value)
}

function findLastReceiver(value: PropagatedValue | undefined): string | undefined {
  return value && [...value.presence.keys()].at(-1)
}

/** A failure that names no value, such as a crash, is most likely about the one that changed last. */
function pickValue(network: NetworkView, focus: ExplainedFailure | undefined): PropagatedValue | undefined {
  if (focus === undefined) return pickFeaturedValue(network)
  const { propagation } = network
  const { value, at } = focus
  return (
    value ?? maxBy(valuesAt(propagation, at), (other) => getLastChange(other, at)) ?? propagation.values[0]
  )
}

/**
 * The most instructive value: the first of those that reached the most nodes. If the run has
 * faults, it's the slowest of them instead, because that value had to survive one. A value that was overwritten
 * or removed comes last, because it would make a correct run look like data loss.
 */
function pickFeaturedValue({ propagation, trace }: NetworkView): PropagatedValue | undefined {
  const ranked = propagation.values
    .map((value) => ({
      value,
      survives: listHolders(value, propagation.end).length > 0,
      reach: value.presence.size,
      latency: trace.plan.faults.length > 0 ? measureLatency(value) : 0,
    }))
    .sort(
      (a, b) =>
        Number(hasUnusualKey(a.value)) - Number(hasUnusualKey(b.value)) ||
        Number(b.survives) - Number(a.survives) ||
        b.reach - a.reach ||
        b.latency - a.latency,
    )
  return ranked[0]?.value
}

function measureLatency({ presence }: PropagatedValue): number {
  const arrivals = [...presence.values()].flat().map(({ from }) => from)
  return arrivals.length === 0 ? 0 : Math.max(...arrivals) - Math.min(...arrivals)
}
