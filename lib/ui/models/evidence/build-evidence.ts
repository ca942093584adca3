import type { EvidenceKind } from '../../../grading/checks/finding.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { hasReplicaState, type NetworkView } from '../cluster/network-view.ts'
import { crashCheckId } from '../report/crash-check.ts'
import { buildPropagationModel } from '../table/build-table.ts'
import type { TableCursor } from '../table/table-model.ts'
import type { EvidenceTable } from './evidence-table.ts'
import { buildMessageEvidence } from './messages.ts'
import { buildRequestEvidence, findFailedRequest } from './requests.ts'
import { buildTrafficEvidence } from './traffic.ts'
import { buildTreeEvidence, hasChangingTree } from './tree.ts'

type Moment = { network: NetworkView; cursor: TableCursor }

/** Picks the table that shows a failure. `moments` are the run at its cause and at the time that it broke the rule. */
export function chooseEvidence(network: NetworkView, check: CheckResult, moments: Moment[]): EvidenceKind {
  if (hasChangingTree(check)) return 'requests'
  if (check.shows) return check.shows
  if (check.traffic) return 'traffic'
  if (check.id === crashCheckId) return network.trace.end.kind === 'capped' ? 'traffic' : 'messages'
  const isMarked = (moment: Moment) => buildPropagationModel(moment.network, moment.cursor).marked.length > 0
  if (hasReplicaState(network) && moments.some(isMarked)) return 'replicas'
  return findFailedRequest(network, check) ? 'requests' : 'messages'
}

/** The table at the cursor's time. It marks nothing until the cursor has a failure. */
export function buildEvidence(
  kind: EvidenceTable['kind'],
  network: NetworkView,
  check: CheckResult,
  cursor: TableCursor,
): EvidenceTable {
  switch (kind) {
    case 'traffic':
      return buildTrafficEvidence(network, check, cursor)
    case 'messages':
      return buildMessageEvidence(network, check, cursor)
    case 'requests':
      return buildRequestEvidence(network, check, cursor)
    case 'tree':
      return buildTreeEvidence(network, check, cursor)
  }
}
