import { expect, it } from 'vitest'
import { renderReportSection } from '../../../lib/ui/html/report-section.ts'
import { brokenReport, violatedReport } from '../text/report/reports.ts'

it('what ended a program is said once, with the line that it was at', () => {
  const html = renderReportSection({ title: 'Broadcast', report: brokenReport })
  expect(html.match(/seen is not defined/g)).toHaveLength(1)
  expect(html).toContain('seen.add(message)')
})

it('a failed check is explained once, and the others are listed below', () => {
  const text = renderReportSection({ title: 'Broadcast', report: violatedReport }).replace(/<[^>]*>/g, '')
  for (const { name } of violatedReport.checks) expect(text.split(name)).toHaveLength(2)
})
