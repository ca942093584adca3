import type { EarlyVerdict } from '../../../grading/report/grade-event.ts'
import type { Report, Verdict } from '../../../grading/report/report.ts'
import type { Tone } from '../../format/paint.ts'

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

export function describeEarlyVerdict({ verdict, isStub, overBudget }: EarlyVerdict): {
  label: string
  tone: Tone
} {
  if (isStub) return { label: 'not started', tone: 'strong' }
  if (overBudget) return { label: formatBudgetLabel(overBudget), tone: 'warn' }
  return { label: labels[verdict], tone: verdict === 'passed' ? 'good' : 'bad' }
}

/** The work that may follow a pass. */
export const stageLabels = { searching: 'searching schedules', debriefing: 'preparing the debrief' }

/** An unknown verdict, such as one saved by a newer version, is shown as is. */
export function formatVerdictLabel(verdict: string): string {
  return Object.hasOwn(labels, verdict) ? labels[verdict as Verdict] : verdict
}
