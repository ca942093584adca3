import type { Report, Verdict } from '../../../grading/report/report.ts'

const labels: { readonly [V in Verdict]: string } = {
  passed: 'passed',
  violated: 'not yet',
  'build-error': 'does not build',
  threw: 'failed with an error',
  stuck: 'got stuck',
  'out-of-memory': 'ran out of memory',
  'budget-exceeded': 'exceeded a resource limit',
}

export const formatBudgetLabel = ({ isCorrect }: NonNullable<Report['overBudget']>) =>
  isCorrect ? 'correct, but over budget' : 'over budget'

/** The journal may have been edited, so an unknown verdict is shown as is. */
export function formatVerdictLabel(verdict: string): string {
  return Object.hasOwn(labels, verdict) ? labels[verdict as Verdict] : verdict
}
