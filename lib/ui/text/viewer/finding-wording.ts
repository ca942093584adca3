import { formatExactTime, formatTime, formatValue } from '../../../common/format.ts'
import type { StateComparison, StateRow } from '../../../grading/checks/state-comparison.ts'
import { formatValueLabel } from '../../models/cluster/propagation.ts'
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
      return `${node} had ${formatValueLabel(finding.value)} for ${formatTime(finding.waitMs)} before this message to ${finding.to}`
  }
}

function describeComparison(comparison: StateComparison): string {
  const { head, rows } = tabulateComparison(comparison)
  const describeVersion = ([, value, ...cells]: string[]) => {
    const fields = cells.flatMap((cell, index) => (cell ? `${head[index + 2]} ${cell}` : []))
    return fields.length > 0 ? `${value} (${fields.join(', ')})` : value
  }
  const isSet = comparison.rows.some(({ element }) => element)
  const describeRole = (role: StateRow['role'], label: string) => {
    const versions = rows.filter((_, index) => comparison.rows[index]?.role === role)
    return (
      versions.length > 0 && `${label} ${versions.map(({ cells }) => describeVersion(cells)).join(' and ')}`
    )
  }
  const clauses = [
    describeRole('has', isSet ? 'is' : 'has'),
    describeRole('assigned', 'was assigned'),
    describeRole('expected', 'expected'),
  ]
  return `${formatValue(comparison.subject)} ${clauses.filter(Boolean).join('; ')}`
}

/** Says why opening the tab moved the clock or the node. Undefined if it didn't, or the learner has stepped since. */
export function describeMove({ code, at, node }: RunViewerState, { finding }: CodeView): string | undefined {
  const from = code?.openedFrom
  if (!from || (from.at === at && from.node === node)) return undefined
  const start = `Jumped to ${node} at ${formatExactTime(at)}:`
  if (finding?.kind === 'held') return `${start} the longest wait on the value's route.`
  if (finding?.kind === 'not-resent') return `${start} the dropped message that it never resent.`
  if (code.changed !== undefined) return `${start} a change to ${code.changed}.`
  if (finding || code.isCited) return `${start} the code behind the explanation.`
  return `${start} its last active event before ${formatExactTime(from.at)}.`
}
