import { isDeepStrictEqual } from 'node:util'
import type { CheckResult } from '../../../grading/grade/report.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { createRunChart } from '../../text/chart/chart.ts'
import type { RunChart } from '../../text/chart/run-chart.ts'
import { buildExplanation, type FailureExplanation, findStepIndexAt } from '../../text/explanation/steps.ts'
import {
  buildNetworkView,
  buildValueFlow,
  type FocusedLink,
  type NetworkView,
  type ValueFlow,
} from '../../text/network/network.ts'
import type { PropagatedValue } from '../../text/propagation/propagation.ts'
import { buildDiagramEvents, type DiagramEvent } from '../../text/space-time/events.ts'
import { buildDiagram, type SpaceTimeDiagram } from '../../text/space-time/playback.ts'
import { findKeyframes } from '../../text/timeline/keyframes.ts'
import {
  buildTimeline,
  findAdjacentKeyframe,
  positionToTime,
  type Timeline,
  timeToPosition,
} from '../../text/timeline/timeline.ts'

/** The run that is looked at: one moment, one value and one node of it. All that is drawn is drawn of these. */
export type RunViewerState = {
  network: NetworkView
  moments: DiagramEvent[]
  /** Why it fails, if it does. */
  why: FailureExplanation | undefined
  /** Drawn in place of the cluster, in tasks that have one. No value is followed then. */
  chart: RunChart | undefined
  spread: ValueFlow
  diagram: SpaceTimeDiagram
  timeline: Timeline
  /** The moment shown, in simulated ms. */
  at: number
  playing: boolean
  speed: number
  node: string
  /** The step of the explanation that was asked for; otherwise it is the last that has happened. */
  told: number | undefined
  /** Whether the messages of all values are shown. */
  all: boolean
  /** The same run with the program as it was, where somebody has seen it fail and then graded again. */
  before: RunViewerState | undefined
  /** The row that the diagram begins with; undefined while it follows the clock. */
  scroll: number | undefined
}

export type RunViewerAction =
  | { kind: 'play' | 'break' | 'all-messages' }
  | { kind: 'step' | 'value' | 'node' | 'speed'; by: 1 | -1 }
  | { kind: 'clock'; to: 'first' | 'last' }
  | { kind: 'tell'; step: number }

/** A run that fails stands still where it breaks, another is played. `still`: nothing is to move by itself. */
export function exhibitOf(trace: Trace, check: CheckResult | undefined, still: boolean): RunViewerState {
  const network = buildNetworkView(trace)
  const why = check && buildExplanation(check, network)
  const { values, nodes } = network.propagation
  const chart = createRunChart(network, why)
  const value = chart !== undefined ? undefined : why === undefined ? values[0] : why.value
  const node = why?.violation.node ?? value?.written?.node ?? nodes[0] ?? ''
  const exhibit = withValue(
    {
      ...{
        network,
        why,
        chart,
        moments: buildDiagramEvents(trace),
        node,
        told: undefined,
        all: value === undefined,
      },
      ...{ playing: why === undefined && !still, speed: 1, scroll: undefined, before: undefined },
    },
    value,
  )
  const [first, last] = [exhibit.timeline[0]?.at ?? 0, exhibit.timeline.at(-1)?.at ?? 0]
  return { ...exhibit, at: why?.violation.at ?? (still ? last : first), told: why?.violation.step }
}

/**
 * A run that was seen before, with the program as it is now: at the same moment, with the same value and node. Where
 * nothing in it is different there is nothing to compare.
 */
export function exhibitAgain(
  trace: Trace,
  check: CheckResult | undefined,
  before: RunViewerState,
): RunViewerState {
  const { events, end } = before.network.trace
  if (isDeepStrictEqual([trace.end, trace.events], [end, events])) return exhibitOf(trace, check, true)
  const { spread, node, at } = before
  const now = exhibitOf(trace, check, true)
  const chart = createRunChart(now.network, now.why, before.chart?.subject)
  const both = { ...now, chart, before: { ...before, before: undefined }, node, told: undefined }
  return { ...withValue(both, sameValue(now.network, spread.value)), at }
}

/** The run as it was before, at the moment and the node that are looked at now. */
export function beforeOf({ before, at, node, playing }: RunViewerState): RunViewerState | undefined {
  return before && { ...before, at, node, playing, told: at === before.at ? before.told : undefined }
}

function sameValue(
  { propagation }: NetworkView,
  value: PropagatedValue | undefined,
): PropagatedValue | undefined {
  return propagation.values.find((other) => other.value === value?.value)
}

export function reduceExhibit(exhibit: RunViewerState, action: RunViewerAction): RunViewerState {
  const { timeline, why, network, spread } = exhibit
  const goTo = (at: number, told?: number): RunViewerState => ({
    ...{ ...exhibit, at, told, playing: false, scroll: undefined },
  })
  switch (action.kind) {
    case 'play':
      return playOrPause(exhibit)
    case 'step':
      return goTo(...nextStop(exhibit, action.by))
    case 'clock':
      return goTo(timeline.at(action.to === 'first' ? 0 : -1)?.at ?? 0)
    case 'break':
      return why === undefined
        ? exhibit
        : { ...goTo(why.violation.at, why.violation.step), node: why.violation.node ?? exhibit.node }
    case 'tell': {
      const step = why?.steps[action.step]
      return step === undefined ? exhibit : { ...goTo(step.at, action.step), node: step.node ?? exhibit.node }
    }
    case 'value': {
      if (exhibit.chart !== undefined) return withNextSubject(exhibit, action.by)
      const { values } = network.propagation
      const next = values.indexOf(spread.value as PropagatedValue) + action.by
      const value = values[(next + values.length) % values.length]
      return { ...exhibit, ...withValue(exhibit, value), at: exhibit.at }
    }
    case 'node': {
      const { nodes } = network.propagation
      const next = nodes.indexOf(exhibit.node) + action.by
      return { ...exhibit, node: nodes[(next + nodes.length) % nodes.length] ?? exhibit.node }
    }
    case 'all-messages':
      return withDiagram({ ...exhibit, all: !exhibit.all, scroll: undefined })
    case 'speed':
      return { ...exhibit, speed: Math.max(1 / 8, Math.min(8, exhibit.speed * 2 ** action.by)) }
  }
}

/** Lets real time pass in it. */
export function advance(exhibit: RunViewerState, ms: number): RunViewerState {
  const { playing, timeline, at, speed } = exhibit
  if (!playing) return exhibit
  const place = Math.min(1, timeToPosition(timeline, at) + (ms * speed) / playingTime(timeline))
  return { ...exhibit, at: positionToTime(timeline, place), playing: place < 1 }
}

/** What was learned after this moment is marked as new: by the last step, or in the last tenth of the showing. */
export function sinceOf({ timeline, at, playing }: RunViewerState): number {
  const since = playing
    ? positionToTime(timeline, timeToPosition(timeline, at) - 1 / 10)
    : findAdjacentKeyframe(timeline, at, -1)
  return since < at ? since : -1
}

/** The step of the explanation that is told at the moment, and the edge that it is about. */
export function toldOf({ why, told, at }: RunViewerState): {
  step: number | undefined
  focus: FocusedLink | undefined
} {
  if (why === undefined) return { step: undefined, focus: undefined }
  const step = told ?? findStepIndexAt(why.steps, at)
  return { step, focus: why.steps[step ?? -1]?.focus }
}

/** Where several steps are told of one moment, each is stopped at. */
function nextStop(exhibit: RunViewerState, by: 1 | -1): [at: number, told: number | undefined] {
  const { why, timeline, at } = exhibit
  const steps = why?.steps ?? []
  const { step } = toldOf(exhibit)
  const beside = step === undefined ? -1 : step + by
  if (steps[step ?? -1]?.at === at && steps[beside]?.at === at) return [at, beside]
  const next = findAdjacentKeyframe(timeline, at, by)
  const isThen = (one: { at: number }) => one.at === next
  const told = by === 1 ? steps.findIndex(isThen) : steps.findLastIndex(isThen)
  return [next, next === at || told === -1 ? undefined : told]
}

/** A chart follows a node as other runs follow a value. */
function withNextSubject(exhibit: RunViewerState, by: 1 | -1): RunViewerState {
  const { nodes } = exhibit.network.propagation
  const subject = nodes.at((nodes.indexOf(exhibit.chart?.subject ?? '') + by) % nodes.length)
  const turned = (one: RunViewerState) => ({
    ...one,
    chart: createRunChart(one.network, one.why, subject) ?? one.chart,
  })
  const next = withValue({ ...turned(exhibit), before: exhibit.before && turned(exhibit.before) }, undefined)
  return { ...next, at: next.timeline.at(-1)?.at ?? 0, playing: false, told: undefined }
}

type WithoutChoice = Omit<RunViewerState, 'spread' | 'diagram' | 'timeline' | 'at'>

function withValue(exhibit: WithoutChoice, value: PropagatedValue | undefined): RunViewerState {
  const spread = buildValueFlow(exhibit.network, value)
  const old = exhibit.before
  // A run that ended early may never have come to the value.
  const before = old && { ...withValue(old, sameValue(old.network, value) ?? old.spread.value), at: old.at }
  // What matters in one of the two runs is to be seen in both.
  const more = before?.timeline.map(({ at }) => at) ?? []
  const { network, chart, why } = exhibit
  const told = why === undefined ? [] : [...why.steps, why.violation].map(({ at }) => at)
  const stops = chart === undefined ? findKeyframes(network, spread, why) : [...chart.keyframes, ...told]
  const timeline = buildTimeline([...stops, ...more])
  return withDiagram({ ...exhibit, before, spread, timeline, at: 0 })
}

function withDiagram(exhibit: Omit<RunViewerState, 'diagram'>): RunViewerState {
  const { network, why, all, spread, moments, node } = exhibit
  const unsent = why?.violation.focus?.unsent === true ? { unsent: why.violation.focus } : {}
  const wrong = why && {
    ...{ at: why.violation.at, check: why.check.name, isGold: !why.check.required },
    ...unsent,
  }
  const messages = all ? undefined : spread.messages
  return { ...exhibit, diagram: buildDiagram(network.trace, wrong, { messages, node, allEvents: moments }) }
}

/** Playing what has ended starts again. */
function playOrPause(exhibit: RunViewerState): RunViewerState {
  const { playing, timeline, at } = exhibit
  if (playing) return { ...exhibit, playing: false }
  const [first = 0, last = 0] = [timeline[0]?.at, timeline.at(-1)?.at]
  return { ...exhibit, playing: true, told: undefined, scroll: undefined, at: at >= last ? first : at }
}

/** Real milliseconds: long enough for each stop to be seen, and no longer than anybody wants to watch. */
function playingTime(timeline: Timeline): number {
  return Math.max(2000, Math.min(10_000, timeline.length * 250))
}
