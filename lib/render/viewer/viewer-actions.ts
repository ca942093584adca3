import { listColumns } from '../../analysis/history/moments.ts'
import { listNodesAsShown } from '../../analysis/table/nodes.ts'
import { createRunChart } from '../chart/create-chart.ts'
import { hasHistory } from './table-view.ts'
import { buildTimeline, findAdjacentKeyframe, positionToTime, timeToPosition } from './timeline.ts'
import { goToFailure, type RunViewerState, seek, selectValue } from './viewer-state.ts'

export type RunViewerAction =
  | { kind: 'play' | 'go-to-violation' }
  | { kind: 'step' | 'value' | 'node'; by: 1 | -1 }
  /** Moves through a history that has rows at these `times`. */
  | { kind: 'step-row'; by: 1 | -1; times: number[] }
  | { kind: 'clock'; to: 'first' | 'last' }

export function reduceViewer(viewer: RunViewerState, action: RunViewerAction): RunViewerState {
  const { timeline, network } = viewer
  switch (action.kind) {
    case 'play':
      return togglePlayback(viewer)
    case 'step':
      return seek(viewer, findAdjacentKeyframe(timeline, viewer.at, action.by))
    case 'step-row': {
      const rows = buildTimeline(action.times)
      const current = rows.findLast(({ at }) => at <= viewer.at)?.at ?? viewer.at
      return seek(viewer, findAdjacentKeyframe(rows, current, action.by))
    }
    case 'clock':
      return seek(viewer, timeline.at(action.to === 'first' ? 0 : -1)?.at ?? 0)
    case 'go-to-violation':
      return goToFailure(viewer)
    case 'value':
      return (viewer.chart ? cycleChartSubject : cycleValue)(viewer, action.by)
    case 'node': {
      const nodes = network.isLive && hasHistory(viewer) ? listColumns(network) : listNodesAsShown(network)
      return { ...viewer, node: cycle(nodes, viewer.node, action.by) ?? viewer.node }
    }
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
  const chart = createRunChart(viewer.network, viewer.focus, subject) ?? viewer.chart
  const next = selectValue({ ...viewer, chart }, undefined)
  if (next.network.isLive) return { ...next, isFollowing: false }
  return seek(next, next.timeline.at(-1)?.at ?? 0)
}

/** Restarts from the beginning if the clock is at the end. */
function togglePlayback(viewer: RunViewerState): RunViewerState {
  const { isPlaying, timeline, at } = viewer
  if (isPlaying) return { ...viewer, isPlaying: false }
  const first = timeline[0]?.at ?? 0
  const last = timeline.at(-1)?.at ?? 0
  return { ...seek(viewer, at >= last ? first : at), isPlaying: true }
}
