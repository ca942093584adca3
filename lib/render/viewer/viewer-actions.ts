import { listColumns } from '../../analysis/history/moments.ts'
import type { PropagatedValue } from '../../analysis/propagation/propagation.ts'
import { listNodesAsShown } from '../../analysis/table/nodes.ts'
import { createRunChart } from '../chart/create-chart.ts'
import { type Playback, type PlaybackAction, reducePlayback } from './playback.ts'
import { hasHistory } from './table-view.ts'
import { buildTimeline, findAdjacentKeyframe } from './timeline.ts'
import { goToFailure, type RunViewerState, seek, selectValue } from './viewer-state.ts'

export type RunViewerAction =
  | PlaybackAction
  | { kind: 'go-to-violation' }
  /** An `item` is what a table follows: a store's key, or else a value. */
  | { kind: 'value' | 'item' | 'node'; by: 1 | -1 }
  /** Moves through a history that has rows at these `times`. */
  | { kind: 'step-row'; by: 1 | -1; times: number[] }

export function reduceViewer(viewer: RunViewerState, action: RunViewerAction): RunViewerState {
  const { network } = viewer
  switch (action.kind) {
    // Messages move between keyframes, so unlike a slide, the keyframe just passed is a step back.
    case 'step':
      return seek(viewer, findAdjacentKeyframe(viewer.timeline, viewer.at, action.by))
    case 'step-row': {
      const rows = { ...toPlayback(viewer), timeline: buildTimeline(action.times) }
      return seek(viewer, reducePlayback(rows, { kind: 'step', by: action.by }).at)
    }
    case 'go-to-violation':
      return goToFailure(viewer)
    case 'item':
      return isStore(viewer)
        ? cycleKey(viewer, action.by)
        : reduceViewer(viewer, { ...action, kind: 'value' })
    case 'value':
      return (viewer.chart ? cycleChartSubject : cycleValue)(viewer, action.by)
    case 'node': {
      const nodes = network.isLive && hasHistory(viewer) ? listColumns(network) : listNodesAsShown(network)
      return { ...viewer, node: cycle(nodes, viewer.node, action.by) ?? viewer.node }
    }
    default: {
      const { at, isPlaying } = reducePlayback(toPlayback(viewer), action)
      return { ...viewer, at, isPlaying }
    }
  }
}

/** A run plays for 2 to 10 seconds. */
function toPlayback({ timeline, at, isPlaying }: RunViewerState): Playback {
  return { timeline, at, isPlaying, durationMs: Math.max(2000, Math.min(10_000, timeline.length * 250)) }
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
  if (by === 1 && !viewer.isFollowing && current === propagation.values.at(-1))
    return { ...viewer, isFollowing: true }
  return selectValue({ ...viewer, isFollowing: false }, cycle(propagation.values, current, by))
}

const isStore = ({ network }: RunViewerState) => network.trace.plan.replicas?.kind === 'register-store'

/** The values, or the latest entry of each key of a store. */
export function listItems(viewer: RunViewerState): PropagatedValue[] {
  const { values } = viewer.network.propagation
  return isStore(viewer) ? [...new Map(values.map((entry) => [entry.record?.key, entry])).values()] : values
}

function cycleKey(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const entries = listItems(viewer)
  const current = entries.find(({ record }) => record?.key === viewer.flow.value?.record?.key)
  return selectValue(
    viewer.network.isLive ? { ...viewer, isFollowing: false } : viewer,
    cycle(entries, current, by),
  )
}

function cycleChartSubject(viewer: RunViewerState, by: 1 | -1): RunViewerState {
  const subject = cycle(viewer.network.propagation.nodes, viewer.chart?.subject, by)
  const chart = createRunChart(viewer.network, viewer.focus, subject) ?? viewer.chart
  const next = selectValue({ ...viewer, chart }, undefined)
  if (next.network.isLive) return { ...next, isFollowing: false }
  return seek(next, next.timeline.at(-1)?.at ?? 0)
}
