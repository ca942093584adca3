import { formatExactTime, formatTime, formatValue } from '../../../common/format.ts'
import type { StateComparison, StateRow } from '../../../grading/checks/state-comparison.ts'
import { formatValueLabel } from '../../models/cluster/propagation.ts'
import { toPayloadValue } from '../../models/cluster/value-flow.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import type { CodeFinding } from '../../models/code/finding.ts'
import { tabulateComparison } from '../../models/report/state-comparison.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

export function describeFinding(finding: CodeFinding): string {
  const { node } = finding.step
  switch (finding.kind) {
    case 'wrong-state':
      return describeComparison(finding.comparison)
    case 'not-resent':
      return `${node} never sent ${finding.value ? formatValueLabel(finding.value) : 'anything'} to ${finding.to} again`
    case 'not-sent':
      return `the handler ended without sending ${formatValueLabel(finding.value)} to ${finding.to}`
    case 'not-stored':
      return `${node} received ${formatValueLabel(finding.value)}, but its reads never include it`
    case 'held':
      return `${node} had ${formatValueLabel(finding.value)} for ${formatTime(finding.waitMs)} before the message that took it to ${finding.to}`
  }
}

function describeComparison(comparison: StateComparison): string {
  const { head, rows } = tabulateComparison(comparison)
  const describeVersion = ([, value, ...cells]: string[], role: StateRow['role']) => {
    const fields = cells.flatMap((cell, index) => (cell ? `${head[index + 2]} ${cell}` : []))
    // The fields are the original write's. The program's own copy of them may differ.
    const prefix = role === 'has' && !isSet ? 'written with ' : ''
    return fields.length > 0 ? `${value} (${prefix}${fields.join(', ')})` : value
  }
  const isSet = comparison.rows.some(({ element }) => element)
  const describeRole = (role: StateRow['role'], label: string) => {
    const versions = rows.filter((_, index) => comparison.rows[index]?.role === role)
    return (
      versions.length > 0 &&
      `${label} ${versions.map(({ cells }) => describeVersion(cells, role)).join(' and ')}`
    )
  }
  const clauses = [
    describeRole('has', isSet ? 'is' : 'has'),
    describeRole('assigned', 'was assigned'),
    describeRole('expected', 'expected'),
  ]
  return `${formatValue(comparison.subject)} ${clauses.filter(Boolean).join('; ')}`
}

/** Says why the event is on display. Undefined if a note in the source says so, or if the learner stepped to it. */
export function describeOpening(viewer: RunViewerState, view: CodeView): string | undefined {
  const { code, node, explanation } = viewer
  const { reason, openedFrom = viewer } = code ?? {}
  const { flow, chart } = openedFrom
  const value = flow.value ? formatValue(toPayloadValue(flow.value)) : chart?.subject
  const quoteStep = (index = -1) => {
    const step = explanation?.steps[index]
    return step && `Step ${index + 1} of the failure: ${step.text}`
  }
  switch (reason?.kind) {
    case undefined:
      // Several events can share the time of a step, so the one that the learner stepped to may be another.
      return view.finding || code?.index !== undefined ? undefined : quoteStep(viewer.step)
    case 'finding':
      return view.finding?.kind === 'held' ? "This is the longest wait on the late value's route." : undefined
    case 'cited':
      return quoteStep(reason.step)
    case 'changed':
      return explanation
        ? `This change to \`${reason.variable}\` may be related to the failure at ${formatExactTime(explanation.violation.at)}.`
        : `This is ${node}'s last change to a variable by ${formatExactTime(openedFrom.at)}.`
    case 'first-mention':
      return `This is ${node}'s first change involving ${value}.`
    case 'latest-mention':
      return `This is ${node}'s last change involving ${value} by ${formatExactTime(openedFrom.at)}.`
    case 'removed':
      return `This is where ${node} removed ${value} from \`${reason.variable}\`.`
    case 'went-silent':
      return `After this change to \`${reason.variable}\`, ${node} sent ${reason.peer} nothing through ${formatExactTime(reason.until)}.`
    case 'ignored':
      return view.steps[view.index]?.changes.length
        ? `This message has ${value}, but none of ${node}'s changes here mention it.`
        : `This message has ${value}, but ${node}'s handler changed no variable.`
    case 'reply-source':
      return `This is where \`${reason.variable}\` got the value that ${node} reported at ${formatExactTime(reason.repliedAt)}.`
    case 'undone':
      return `This undoes a change that the request at ${formatExactTime(reason.changedAt)} made to \`${reason.variable}\`.`
    case 'write-arrived':
      return `A write to ${formatValue(reason.key)} reached ${node} here, before the failing read at ${formatExactTime(openedFrom.at)}.`
    case 'last-active':
      return `This is ${node}'s last activity by ${formatExactTime(openedFrom.at)}.`
  }
}
