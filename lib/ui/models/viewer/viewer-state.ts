import { isDeepStrictEqual } from 'node:util'
import type { CheckResult } from '../../../grading/report/report.ts'
import type { CodeLine } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { RunChart } from '../chart/chart-model.ts'
import { createRunChart } from '../chart/create-chart.ts'
import { buildNetworkView, type NetworkView } from '../cluster/network-view.ts'
import {
  hasUnusualKey,
  listHolders,
  type PropagatedValue,
  presenceAt,
  valuesAt,
} from '../cluster/propagation.ts'
import { supportsRemoval } from '../cluster/traffic.ts'
import { buildValueFlow, type ValueFlow } from '../cluster/value-flow.ts'
import { buildExplanation, type FailureExplanation } from '../playback/explanation.ts'
import { buildLiveTimeline, findKeyframes } from '../playback/keyframes.ts'
import { buildDiagramEvents, type DiagramEvent } from '../playback/message-events.ts'
import { buildDiagram, type DiagramRow, type SpaceTimeDiagram } from '../playback/space-time-diagram.ts'
import {
  buildTimeline,
  findAdjacentKeyframe,
  positionToTime,
  type Timeline,
  timeToPosition,
} from '../playback/timeline.ts'
import type { TableCursor } from '../table/table-model.ts'
import type { OpeningReason } from './opening-reason.ts'

/** One run with a clock, a selected node and a selected value. The terminal UI and the HTML report both render it. */
export type RunViewerState = {
  network: NetworkView
  events: DiagramEvent[]
  /** Undefined if the run passed. */
  explanation: FailureExplanation | undefined
  /** The task's own chart, which follows a node instead of a value. */
  chart: RunChart | undefined
  flow: ValueFlow
  diagram: SpaceTimeDiagram
  timeline: Timeline
  /** The clock, in simulated ms. */
  at: number
  isPlaying: boolean
  node: string
  /** The selected explanation step. It sets the time, node and value, and changing any of them clears it. */
  step: number | undefined
  /** The selected row of the diagram. If undefined, the selection follows the clock. */
  row?: number | undefined
  /**
   * The Code tab's position: one of the node's steps, by index or by event, and a line. Defaults to the clock.
   * Without a line, the cursor is where the step changed the variable `changed`.
   */
  code?:
    | {
        index?: number
        eventId?: number
        changed?: string | undefined
        line?: CodeLine | undefined
        /** The selection before the tab moved it; see `openCode`. */
        openedFrom?: RunViewerState
        reason?: OpeningReason
      }
    | undefined
  /** The selected variable in the Code tab. */
  variable?: string | undefined
  /** In a live run, the selected value and the chart's subject follow the clock until the user picks one. */
  isFollowing?: boolean
  /** Set if a preview follows only this many of the run's first values. */
  valueCount?: number | undefined
  /** If false, the diagram is filtered to the selected value. */
  showsAllMessages: boolean
  /** Set if this run repeats an earlier failure, and the learner's edit changed it. */
  isChangedRerun?: true
}

/** A failing run opens on the step that shows the bug. A passing run is paused at its end, unless `autoplay` is set. */
export function createViewer(
  trace: Trace,
  check: CheckResult | undefined,
  { autoplay = false } = {},
): RunViewerState {
  const network = buildNetworkView(trace)
  const explanation = check && buildExplanation(check, network)
  const chart = createRunChart(network, explanation)
  const value = chart
    ? undefined
    : (explanation?.value ?? pickFeaturedValue(network, explanation?.violation.at))
  const viewer = selectValue(
    {
      network,
      events: buildDiagramEvents(trace),
      explanation,
      chart,
      at: 0,
      isPlaying: autoplay && !explanation,
      node: findLastReceiver(value) ?? trace.plan.nodes[0] ?? '',
      step: undefined,
      showsAllMessages: (explanation ? explanation.value : value) === undefined,
    },
    value,
  )
  return explanation ? selectCause(viewer) : { ...viewer, at: viewer.timeline.at(autoplay ? 0 : -1)?.at ?? 0 }
}

/** Moves every pane to a step of the explanation. A step without a node or a value keeps the current one. */
export function selectStep(viewer: RunViewerState, index: number): RunViewerState {
  const step = viewer.explanation?.steps[index]
  if (step === undefined) return viewer
  const moved = { ...seek(viewer, step.at, step.node), step: index }
  return viewer.chart || !step.value || step.value === viewer.flow.value
    ? moved
    : selectValue(moved, step.value)
}

export function selectCause(viewer: RunViewerState): RunViewerState {
  const { at = viewer.at, step } = viewer.explanation?.violation ?? {}
  return step === undefined ? seek(viewer, at) : selectStep(viewer, step)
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
      at: previous.explanation?.violation.at ?? previous.at,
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

export function getTableCursor(viewer: RunViewerState): TableCursor {
  const { at, node, flow, chart, isPlaying } = viewer
  // A chart's keyframes can be many seconds apart, which would mark half of a paused table as new.
  const since = Math.max(getHighlightStart(viewer), chart && !isPlaying ? at - 1000 : -1)
  const isFollowing = viewer.isFollowing ?? isPlaying
  return {
    at,
    since,
    node,
    value: flow.value,
    member: chart?.subject,
    isFollowing,
    valueCount: viewer.valueCount,
    comparison: viewer.explanation?.check.steps?.[viewer.step ?? -1]?.comparison,
    // During playback, a cell that turned red before its deadline would look like a false alarm.
    failure: isPlaying && at < (viewer.explanation?.violation.at ?? 0) ? undefined : getTableFailure(viewer),
  }
}

/** The failure as the propagation table shows it, or undefined until the clock reaches it or its cause. */
export function getTableFailure({ explanation, network, at }: RunViewerState): TableCursor['failure'] {
  if (explanation === undefined) return undefined
  const { violation, steps, value, check } = explanation
  if (at < Math.min(violation.at, steps[violation.step ?? -1]?.at ?? Infinity)) return undefined
  const expected = check.steps?.[violation.step ?? -1]?.comparison?.rows.find(
    ({ role }) => role === 'expected',
  )
  const node = findUnreachedNode(explanation) ?? violation.node ?? ''
  const failure = { at: violation.at, result: check, node, missing: undefined }
  if (expected?.element === 'absent') return { ...failure, unexpected: value }
  if (supportsRemoval(network) && expected === undefined) {
    const overdue = check.steps?.findLast(({ kind }) => kind === 'missing')
    // If two sets merely disagree, the one that lacks the element may be the correct one.
    if (overdue === undefined) return failure
    const holder = overdue.link?.to ?? overdue.node ?? ''
    if (value && presenceAt(value, holder, violation.at))
      return { ...failure, node: holder, unexpected: value }
  }
  // Otherwise, the value was only picked as something to follow.
  const claims = [check, ...(check.steps ?? []).filter(({ kind, isCause }) => kind === 'missing' || isCause)]
  const isMissing =
    node !== '' &&
    value?.written !== undefined &&
    claims.some((claim) => claim.value === value.value) &&
    (check.reason === 'missing-sibling' || !presenceAt(value, node, violation.at))
  return { ...failure, missing: isMissing ? value : undefined }
}

/** The last step that has happened: the selected one, or else the last one at or before the clock. */
export function getStepIndex({ explanation, step, at }: RunViewerState): number | undefined {
  const index = explanation && (step ?? explanation.steps.findLastIndex((other) => other.at <= at))
  return index === -1 ? undefined : index
}

/** The row that gets the pointer: the one that the learner chose, else the selected step's message at the clock. */
export function getMarkedRow({
  diagram,
  row,
  at,
  explanation,
  step = -1,
  network,
}: RunViewerState): number | undefined {
  const { events } = network.trace
  const cited = events[explanation?.check.steps?.[step]?.eventId ?? -1]
  const event = cited && 'message' in cited ? cited : events[cited?.cause ?? -1]
  const message = event && 'message' in event ? event.message : -1
  const own = diagram.rows.findIndex(
    (other) => other.kind === 'event' && other.at === at && other.event.message === message,
  )
  return row ?? (own === -1 ? undefined : own)
}

/** The marked row, else the last message by the clock, or -1. */
export function getSelectedRow(viewer: RunViewerState): number {
  const { diagram, at } = viewer
  return getMarkedRow(viewer) ?? diagram.rows.findLastIndex((row) => row.at <= at && isMessageRow(row))
}

export const isMessageRow = (row: DiagramRow) => row.kind === 'event' && row.event.message !== undefined

export function seek(viewer: RunViewerState, at: number, node = viewer.node): RunViewerState {
  // A node's code can run before the first keyframe, or after the last.
  const times = viewer.timeline.map((keyframe) => keyframe.at)
  const isOutside = !viewer.network.isLive && (at < (times[0] ?? 0) || at > (times.at(-1) ?? 0))
  const timeline = isOutside ? buildTimeline([...times, at]) : viewer.timeline
  return { ...viewer, timeline, at, node, step: undefined, row: undefined, code: undefined, isPlaying: false }
}

export function selectValue(
  viewer: Omit<RunViewerState, 'flow' | 'diagram' | 'timeline'>,
  value: PropagatedValue | undefined,
): RunViewerState {
  const { network, chart, explanation } = viewer
  const flow = buildValueFlow(network, value)
  if (network.isLive) return rebuildDiagram({ ...viewer, flow, timeline: buildLiveTimeline(network, flow) })
  const timeline = buildTimeline([
    ...(chart?.keyframes ?? findKeyframes(network, flow, explanation)),
    ...(explanation ? [...explanation.steps, explanation.violation].map(({ at }) => at) : []),
    ...(explanation || chart ? [] : sampleChangeTimes(network)),
  ])
  return rebuildDiagram({ ...viewer, flow, timeline })
}

export function rebuildDiagram(viewer: Omit<RunViewerState, 'diagram'>): RunViewerState {
  const { network, explanation, showsAllMessages, flow, events, node } = viewer
  const focus = explanation?.violation.focus
  const failure = explanation && {
    at: explanation.violation.at,
    check: explanation.check.name,
    isStar: !explanation.check.required,
    ...(focus?.unsent && { unsent: focus }),
  }
  const messages =
    showsAllMessages || !flow.messages
      ? undefined
      : new Set([...flow.messages, ...findCitedMessages(network, explanation?.check)])
  return {
    ...viewer,
    row: undefined,
    diagram: buildDiagram(network.trace, failure, { messages, value: flow.value, node, allEvents: events }),
  }
}

/** The messages that a failure's steps refer to, with both the request and the reply of client operations. */
function findCitedMessages({ trace, index }: NetworkView, check: CheckResult | undefined): number[] {
  const steps = check?.steps ?? []
  const cited = steps.flatMap(({ eventId = -1 }) => {
    const event = trace.events[eventId]
    return event && 'message' in event ? [event.message] : []
  })
  const operations = index.operations.flatMap(({ sent, node, invokedAt, reply }) => {
    const pair = sent.reply ? [sent.event.message, sent.reply.event.message] : [sent.event.message]
    const overlapsStep = steps.some(
      (step) => step.node === node && invokedAt <= step.at && step.at <= (reply?.at ?? invokedAt),
    )
    return overlapsStep || pair.some((message) => cited.includes(message)) ? pair : []
  })
  return [...cited, ...operations]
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

/** The receiver on the link that caused the failure, if it never got the value. */
function findUnreachedNode(explanation: FailureExplanation | undefined): string | undefined {
  const focus = explanation?.violation.focus
  if (focus === undefined || isClient(focus.to)) return undefined
  return explanation?.value?.presence.has(focus.to) === false ? focus.to : undefined
}

function findLastReceiver(value: PropagatedValue | undefined): string | undefined {
  return value && [...value.presence.keys()].at(-1)
}

/**
 * The most instructive value written by `until`: the first of those that reached the most nodes. If the run has
 * faults, it's the slowest of them instead, because that value had to survive one. A value that was overwritten
 * or removed comes last, because it would make a correct run look like data loss.
 */
function pickFeaturedValue(
  { propagation, trace }: NetworkView,
  until = propagation.end,
): PropagatedValue | undefined {
  const ranked = valuesAt(propagation, until)
    .map((value) => ({
      value,
      survives: listHolders(value, until).length > 0,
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
  return ranked[0]?.value ?? propagation.values[0]
}

function measureLatency({ presence }: PropagatedValue): number {
  const arrivals = [...presence.values()].flat().map(({ from }) => from)
  return arrivals.length === 0 ? 0 : Math.max(...arrivals) - Math.min(...arrivals)
}
