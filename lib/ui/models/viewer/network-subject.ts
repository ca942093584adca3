import { memoizePerRun } from '../../../grading/checks/memoize-per-run.ts'
import { getReportedNeighbors } from '../../../grading/checks/overlay/tree-info.ts'
import { Run } from '../../../grading/checks/run.ts'
import { findCauseStep } from '../../../grading/checks/steps.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { isCounter, type NetworkView } from '../cluster/network-view.ts'
import { detectReportedShape } from '../cluster/topology-shape.ts'
import { buildValueFlow, emptyFlow, type ValueFlow } from '../cluster/value-flow.ts'
import { findFailedRequest } from '../evidence/requests.ts'
import { hasChangingTree } from '../evidence/tree.ts'
import type { PictureCursor } from '../network/node-status.ts'
import { getEvidenceKind } from './table-subject.ts'
import { getHighlightStart, getStepIndex, getTableFailure, type RunViewerState } from './viewer-state.ts'

export type NetworkSubject = { network: NetworkView; flow: ValueFlow; cursor: PictureCursor }

/**
 * What the Network tab draws: usually the selected value. A counter has no value to follow, so it gets all messages,
 * and a failure about the overlay gets the links that the nodes report.
 */
export function getNetworkSubject(viewer: RunViewerState): NetworkSubject {
  const { network, flow, explanation, node, at } = viewer
  const check = explanation?.check
  const step = explanation?.steps[getStepIndex(viewer) ?? -1]
  const failure = getTableFailure(viewer)
  const isAboutValue = check?.value !== undefined || (step?.value !== undefined && step.focus !== undefined)
  // The steps of such a failure have nothing to do with the value that happens to be selected.
  const isAboutMessages = viewer.step !== undefined && !isAboutValue && getEvidenceKind(viewer) === 'messages'
  const showsAllMessages = isCounter(network) || isAboutMessages
  const cursor = {
    at,
    since: getHighlightStart(viewer),
    node,
    // "Never sent" is true only of the step's own value.
    focus: (step?.value ?? flow.value) === flow.value ? step?.focus : undefined,
    failure,
    blamedNode: check && findBlamedNode(viewer, check),
    failedLink:
      showsAllMessages || flow.value?.value === explanation?.value?.value
        ? explanation?.violation.focus
        : undefined,
    marksDuplicates: getEvidenceKind(viewer) === 'traffic',
  }
  if (check?.shows === 'tree' && check.value === undefined) {
    const shape = hasChangingTree(check) ? buildReportedShape(network, at) : getFirstReportedShape(network)
    return { network: { ...network, shape }, flow: emptyFlow, cursor }
  }
  return { network, flow: showsAllMessages ? buildValueFlow(network, undefined) : flow, cursor }
}

/** The node of the row that a table of requests or messages marks. */
function findBlamedNode(viewer: RunViewerState, check: CheckResult): string | undefined {
  const kind = getEvidenceKind(viewer)
  if (kind === 'requests') return findFailedRequest(viewer.network, check)?.node
  return kind === 'messages' ? findCauseStep(check.steps ?? [])?.node : undefined
}

const getFirstReportedShape = memoizePerRun((network: NetworkView) => buildReportedShape(network))

function buildReportedShape({ trace, index }: NetworkView, until?: number) {
  const neighbors = getReportedNeighbors(new Run(trace, index), until)
  return detectReportedShape(trace.plan.nodes, Object.fromEntries(neighbors))
}
