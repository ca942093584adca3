import { isSmallRun } from '../../analysis/history/run-history.ts'
import { hasReplicaState } from '../../analysis/propagation/network-view.ts'
import { buildTableFrame, type FrameOptions } from '../../analysis/table/build-frame.ts'
import type { TableFrame } from '../../analysis/table/frame.ts'
import type { RunViewerState } from './viewer-state.ts'

/** `overview` picks the table that suits the run, `nodes` has a row for each node, and `chart` is the task's own chart. */
export type TableMode = 'overview' | 'nodes' | 'chart'

export function hasTable({ network, chart }: RunViewerState): boolean {
  return hasReplicaState(network) || chart !== undefined
}

/** A run that passed isn't about any one value, so a snapshot of them all says more than a history that follows one. */
const maxValuesInPassingHistory = 4

/** Whether the run's table is a history. A busy run gets a snapshot instead. */
export function hasHistory({ network, focus }: RunViewerState): boolean {
  const hasFewValues = network.propagation.values.length <= maxValuesInPassingHistory
  return (
    hasReplicaState(network) && (network.isLive || focus !== undefined || hasFewValues) && isSmallRun(network)
  )
}

/** The snapshot at the viewer's clock, with its selection in view. */
export function buildViewerFrame(viewer: RunViewerState, mode: TableMode, maxRows: number): TableFrame {
  const { network, at } = viewer
  return buildTableFrame(network, at, {
    ...getFrameOptions(viewer),
    maxRows,
    rows: mode === 'nodes' ? mode : undefined,
  })
}

export function getFrameOptions({
  focus,
  node,
  flow,
  chart,
  isPlaying,
  isFollowing,
  valueCount,
}: RunViewerState): FrameOptions {
  return {
    failure: focus,
    node: isPlaying ? undefined : node,
    item: chart?.subject ?? flow.value,
    isFollowing: isFollowing ?? isPlaying,
    itemCount: valueCount,
  }
}
