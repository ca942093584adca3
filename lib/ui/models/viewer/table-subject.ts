import type { EvidenceKind } from '../../../grading/checks/finding.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { buildEvidence, chooseEvidence } from '../evidence/build-evidence.ts'
import type { EvidenceTable } from '../evidence/evidence-table.ts'
import { buildPropagationModel } from '../table/build-table.ts'
import { rewindToStep } from './rewind.ts'
import { getTableCursor, type RunViewerState, seek, selectCause } from './viewer-state.ts'

/** `overview` picks the table that suits the run. The others have a row for each node, or for each gossip round. */
export type TableMode = 'overview' | 'nodes' | 'rounds'

/** The choice holds for the whole run, so that the table doesn't change its kind during playback. */
const kinds = new WeakMap<CheckResult, EvidenceKind>()

/** What the Table tab shows: the replicas, unless the run's failure is about something else. */
export function getEvidenceKind(viewer: RunViewerState): EvidenceKind {
  const { explanation } = viewer
  if (explanation === undefined) return 'replicas'
  const { check } = explanation
  const kind =
    kinds.get(check) ??
    chooseEvidence(
      viewer.network,
      check,
      listFailureMoments(viewer).map((moment) => ({
        network: moment.network,
        cursor: getTableCursor(moment),
      })),
    )
  kinds.set(check, kind)
  return kind
}

/** The table that replaces the propagation table, if there is one. */
export function getEvidence(viewer: RunViewerState): EvidenceTable | undefined {
  const { network, explanation } = viewer
  const kind = getEvidenceKind(viewer)
  if (kind === 'replicas' || explanation === undefined) return undefined
  return buildEvidence(kind, network, explanation.check, getTableCursor(viewer))
}

/** For a table without a clock: the end of the run or, if the replicas recover by then, the failure. */
export function findClearestMoment(viewer: RunViewerState): RunViewerState {
  const end = seek(viewer, Math.max(viewer.at, viewer.network.propagation.end))
  const isMarked = (moment: RunViewerState) =>
    buildPropagationModel(moment.network, getTableCursor(moment)).marked.length > 0
  return [end, ...listFailureMoments(viewer)].find(isMarked) ?? end
}

/** The viewer at the failure's cause, and at the time that the run broke the rule. */
function listFailureMoments(viewer: RunViewerState): RunViewerState[] {
  const { at = viewer.at } = viewer.explanation?.violation ?? {}
  return [rewindToStep(selectCause(viewer)), seek(viewer, at)]
}
