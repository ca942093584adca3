import { expect, it } from 'vitest'
import { renderReportSection } from '../../../lib/ui/html/report-section.ts'
import { brokenReport, violatedReport } from '../text/report/reports.ts'

it('reports a crash once, with its source line', () => {
  const html = renderReportSection({ title: 'Broadcast', report: brokenReport })
  expect(html.match(/seen is not defined/g)).toHaveLength(1)
  expect(html).toContain('seen.add(message)')
})

it('shows each check exactly once', () => {
  const text = renderReportSection({ title: 'Broadcast', report: violatedReport }).replace(/<[^>]*>/g, '')
  for (const { name } of violatedReport.checks) expect(text.split(name)).toHaveLength(2)
})
