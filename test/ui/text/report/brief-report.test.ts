import { expect, it } from 'vitest'
import type { Report } from '../../../../lib/grading/report/report.ts'
import { renderBriefReport } from '../../../../lib/ui/text/report/brief-report.ts'
import { brokenReport, createCheck, explainedReport, passedReport, violatedReport } from '../../reports.ts'
import { plainStyle } from '../../style.ts'
import { findOverflowingLines } from '../overflow.ts'

const render = (report: Report, width = 80) =>
  renderBriefReport(report, { ...plainStyle(width), base: '/home/ada' })

it('explains the first failure and only names the others', () => {
  const second = createCheck('second', 'Second check', { status: 'failed', message: 'Hidden.' })
  const lines = render({ ...explainedReport, checks: [...violatedReport.checks, second] })
  expect(lines.join('\n')).toMatchInlineSnapshot()
})

it('states a failure that has no explanation', () => {
  expect(render(violatedReport).join('\n')).toContain('A client broadcast 42')
})

it('shows the code frame of a fatal error', () => {
  expect(render(brokenReport)).toContain('> 7 |   seen.add(message)')
})

it.each([40, 80])('fits %i columns', (width) => {
  const lines = [passedReport, explainedReport, brokenReport].flatMap((report) => render(report, width))
  expect(findOverflowingLines(lines, width)).toEqual([])
})
