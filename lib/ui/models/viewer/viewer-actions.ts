import { createRunChart } from '../chart/create-chart.ts'
import { findAdjacentKeyframe, positionToTime, timeToPosition } from '../playback/timeline.ts'
import { listNodesAsShown } from '../table/node-rows.ts'
import {
  getSelectedRow,
  getStepIndex,
  isMessageRow,
  type RunViewerState,
  rebuildDiagram,
  seek,
  selectCause,
  selectStep,
  selectValue,
} from './viewer-state.ts'

export type RunViewerAction =
  | { kind: 'play' | 'go-to-violation' | 'all-messages' }
  | { kind: 'step' | 'explanation-step' | 'value' | 'node' | 'message'; by: 1 | -1 }
  | { kind: 'clock'; to: 'first' | 'last' }
  | { kind: 'go-to-step'; step: number }

export function reduceViewer(viewer: RunViewerState, action: RunViewerAction): RunViewerState {
  const { timeline, network } = viewer
  switch (action.kind) {
    case 'play':
      return togglePlayback(viewer)
    case 'step':
      return stepClock(viewer, action.by)
    case 'explanation-step':
      return stepExplanation(viewer, action.by)
    case 'clock':
      return seek(viewer, timeline.at(action.to === 'first' ? 0 : -1)?.at ?? 0)
    case 'go-to-violation':
      return selectCause(viewer)
    case 'go-to-step':
      return selectStep(viewer, action.step)
    case 'value':
      return (viewer.chart ? cycleChartSubject : cycleValue)({ ...viewer, step: undefined }, action.by)
    case 'node':
      return {
        ...viewer,
        step: undefined,
        code: undefined,
        node: cycle(listNodesAsShown(network, viewer.at), viewer.node, action.by) ?? viewer.node,
      }
    case 'message':
      return stepMessage(viewer, action.by)
    case 'all-messages':
      return rebuildDiagram({ ...viewer, showsAllMessages: !viewer.showsAllMessages })
  }
}

/** Advances by `elapsedMs` of real time. A run plays for 2 to 10 seconds. */
export function advancePlayback(viewer: RunViewerState, elapsedMs: number): RunViewerState {
  const { isPlaying, timeline, at } = viewer
  if (!isPlaying) return viewer
  const durationMs = Math.max(2000, Math.min(10_000, timeline.length * 250))
  const position = Math.min(1, timeToPosition(timeline, at) + elapsedMs / durationMs)
  return { ...viewer, at: positionToTime(timeline, position), isPlaying: position < 1 }
}

/** The item next to `current`, wrapping around. Returns the first item if `current` isn't in the array. */
export function cycle<Item>(items: readonly Item[], current: Item | undefined, by: 1 | -1): Item | undefined {
  const index = current === undefined ? -1 : items.indexOf(current)
  return items.at(index === -1 ? 0 : (index + by) % items.length)
}

/** Moves the clock to the adjacent message. It selects by row, because several messages can share a time. */
function stepMessage(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const { rows } = viewer.diagram
  const current = getSelectedRow(viewer)
  const row =
    by === 1
      ? rows.findIndex((other, index) => index > current && isMessageRow(other))
      : rows.findLastIndex((other, index) => index < current && isMessageRow(other))
  const at = rows[row]?.at
  return at === undefined ? viewer : { ...seek(viewer, at), row }
}

/** Moves to the adjacent keyframe, stopping at each explanation step if several share a time. */
function stepClock(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const { explanation, timeline, at, flow, chart } = viewer
  const next = findAdjacentKeyframe(timeline, at, by)
  const index = findAdjacentStep(viewer, by)
  const step = explanation?.steps[index]
  // Selecting a step would take the learner away from an unrelated value that they chose to follow.
  const followsFailure = chart || explanation?.steps.some(({ value = flow.value }) => value === flow.value)
  if (followsFailure && (step?.at === at || step?.at === next)) return selectStep(viewer, index)
  return next === at ? { ...viewer, isPlaying: false } : seek(viewer, next)
}

/** Skips the keyframes between steps. A deadline that comes after the last step is the final stop. */
function stepExplanation(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const { steps = [], violation } = viewer.explanation ?? {}
  if (violation === undefined || steps.length === 0) return stepClock(viewer, by)
  const index = findAdjacentStep(viewer, by)
  return index === steps.length && violation.at > viewer.at
    ? seek(viewer, violation.at)
    : selectStep(viewer, index)
}

/** The result is out of range if there's no step in that direction. */
function findAdjacentStep(viewer: RunViewerState, by: 1 | -1): number {
  const last = getStepIndex(viewer) ?? -1
  return viewer.step === undefined && by === -1 ? last : last + by
}

/** In a live run, moving past the newest value goes back to following the clock. */
function cycleValue(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const { propagation, isLive } = viewer.network
  const current = viewer.flow.value
  if (!isLive) return selectValue(viewer, cycle(propagation.values, current, by))
  if (by === 1 && current === propagation.values.at(-1)) return { ...viewer, isFollowing: true }
  return selectValue({ ...viewer, isFollowing: false }, cycle(propagation.values, current, by))
}

function cycleChartSubject(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const subject = cycle(viewer.network.propagation.nodes, viewer.chart?.subject, by)
  const chart = createRunChart(viewer.network, viewer.explanation, subject) ?? viewer.chart
  const next = selectValue({ ...viewer, chart }, undefined)
  if (next.network.isLive) return { ...next, isFollowing: false }
  return seek(next, next.timeline.at(-1)?.at ?? 0)
}

/** Restarts from the beginning if the clock is at the end. */
function togglePlayback(viewer: RunViewerState): RunViewerState {
  const { isPlaying, timeline, at } = viewer
  if (isPlaying) return { ...viewer, isPlaying: false }
  const [first = 0, last = 0] = [timeline[0]?.at, timeline.at(-1)?.at]
  return { ...seek(viewer, at >= last ? first : at), isPlaying: true }
}
