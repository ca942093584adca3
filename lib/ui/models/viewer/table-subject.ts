import { hasReplicaState } from '../cluster/network-view.ts'
import { buildPropagationModel } from '../table/build-table.ts'
import { getTableCursor, type RunViewerState, seek } from './viewer-state.ts'

/**
 * `overview` picks the table that suits the run. `nodes` and `rounds` have a row for each node or gossip round, and
 * `chart` is the task's own chart.
 */
export type TableMode = 'overview' | 'nodes' | 'rounds' | 'chart'

export function hasTable({ network, chart }: RunViewerState): boolean {
  return hasReplicaState(network) || chart !== undefined
}

/** For a table without a clock: the end of the run or, if the replicas recover by then, the failure. */
export function findClearestMoment(viewer: RunViewerState): RunViewerState {
  const end = seek(viewer, Math.max(viewer.at, viewer.network.propagation.end))
  const isMarked = (moment: RunViewerState) =>
    buildPropagationModel(moment.network, getTableCursor(moment)).marked.length > 0
  return [end, ...listFailureMoments(viewer)].find(isMarked) ?? end
}

/** The viewer at the time that the run broke the rule, and at the failure's cause. */
function listFailureMoments(viewer: RunViewerState): RunViewerState[] {
  const { at = viewer.at, step = -1 } = viewer.focus?.violation ?? {}
  return [seek(viewer, at), seek(viewer, viewer.focus?.steps[step]?.at ?? at)]
}
