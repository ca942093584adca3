import { expect, it } from 'vitest'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import type { CheckResult } from '../../../../lib/report/report.ts'
import { violatedReport } from '../../../render/reports.ts'
import { gradeEvents } from '../../fakes.ts'
import { renderGraded } from './render-graded.ts'

const check: CheckResult = {
  id: 'order',
  name: 'Keeps the order',
  required: true,
  status: 'skipped',
  heldSoFar: true,
  message: 'Grading stopped before all runs finished.',
}
const events = gradeEvents({ ...violatedReport, checks: [...violatedReport.checks, check] }).map(
  (event): GradeEvent => (event.kind === 'run' ? { ...event, held: [check.id] } : event),
)

it.each([
  ['held so far', 'lasts', events.slice(0, -1)],
  ['ran in part', 'has ended', events],
])('says that a check %s if grading %s', async (label, _, attempt) => {
  const { press, text } = await renderGraded([attempt])
  for (let count = 0; count < 5 && !text().includes('[Checks]'); count++) await press('tab')
  expect(text()).toMatch(new RegExp(`Keeps the order +${label}`))
})
