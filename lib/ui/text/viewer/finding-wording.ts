import { formatExactTime, formatTime, formatValue } from '../../../common/format.ts'
import type { StateComparison, StateRow } from '../../../grading/checks/state-comparison.ts'
import { formatValueLabel } from '../../models/cluster/propagation.ts'
import { toPayloadValue } from '../../models/cluster/value-flow.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { type CodeFinding, isMisassigned } from '../../models/code/finding.ts'
import { getDueTime } from '../../models/code/timers.ts'
import { tabulateComparison } from '../../models/report/state-comparison.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

export function describeFinding(finding: CodeFinding): string {
  const { node } = finding.step
  switch (finding.kind) {
    case 'wrong-state':
      return isMisassigned(finding)
        ? describeAssignment(finding.comparison)
        : describeComparison(finding.comparison)
    case 'not-resent': {
      const { value, to, pending } = finding
      const silence = `${node} didn't send ${value ? formatValueLabel(value) : 'anything'} to ${to} again in this run`
      if (pending === undefined) return silence
      return `${silence}; the ${formatTime(pending.delayMs)} timer that it set at ${formatExactTime(pending.setBy.at)} isn't due until ${formatExactTime(getDueTime(pending))}`
    }
    case 'not-sent':
      return `the handler ended without sending ${formatValueLabel(finding.value)} to ${finding.to}`
    case 'not-stored':
      return `${node} received ${formatValueLabel(finding.value)}, but none of its reads in this run include it`
    case 'held':
      return `${node} had ${formatValueLabel(finding.value)} for ${formatTime(finding.waitMs)} before the message that took it to ${finding.to}`
  }
}

/** Names only the write's timestamp or vector, because the node may not have stored the write. */
function describeAssignment(comparison: StateComparison): string {
  const { head, rows } = tabulateComparison(comparison)
  const getCells = (role: StateRow['role']) =>
    rows[comparison.rows.findIndex((row) => row.role === role)]?.cells ?? []
  const assigned = getCells('assigned')
  const expected = getCells('expected')
  // The first two columns are the role and the value.
  const listFields = (cells: string[]) =>
    cells.flatMap((cell, column) => (cell && column >= 2 ? `${head[column]} ${cell}` : [])).join(', ')
  const clauses = [`this write got ${listFields(assigned)}`]
  if (listFields(expected)) clauses.push(`expected ${listFields(expected)}`)
  return clauses.join('; ')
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
  const clauses = [describeRole('has', isSet ? 'is' : 'has'), describeRole('expected', 'expected')]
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
        ? `${node} changed \`${reason.variable}\` here. The check failed at ${formatExactTime(explanation.violation.at)}.`
        : `This is ${node}'s last change to a variable by ${formatExactTime(openedFrom.at)}.`
    case 'first-mention':
      return `This is ${node}'s first change that mentions ${value}.`
    case 'latest-mention':
      if (viewer.at === openedFrom.at) return `This change at ${node} mentions ${value}.`
      return `What ${node} stores about ${value} looks the same from here until ${formatExactTime(openedFrom.at)}.`
    case 'removed':
      return `This is where ${node} removed ${value} from \`${reason.path.join('.')}\`.`
    case 'overwritten':
      return `This is where ${node} overwrote ${value} in \`${reason.path.join('.')}\`.`
    case 'canceled-timer':
      return `This cancels the timer that ${node} set at ${formatExactTime(reason.setAt)}, when it handled ${value}.`
    case 'omitted':
      return `${node} has ${value} and ${reason.peer} doesn't, but this message to ${reason.peer} omits it.`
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
      return `This is ${node}'s last event by ${formatExactTime(openedFrom.at)}, apart from idle ones.`
  }
}
