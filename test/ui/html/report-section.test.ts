import { expect, it } from 'vitest'
import { renderReportPage } from '../../../lib/ui/html/report-page.ts'
import { renderReportSection } from '../../../lib/ui/html/report-section.tsx'
import { brokenReport, violatedReport } from '../reports.ts'

it('reports a crash once, with its source line', () => {
  const html = renderReportSection({ report: brokenReport })
  expect(html.match(/seen is not defined/g)).toHaveLength(1)
  expect(html).toContain('seen.add(message)')
})

it('lists each check once', () => {
  const [, list = ''] = renderReportSection({ report: violatedReport }).split('<h3>Checks</h3>')
  for (const { name } of violatedReport.checks) expect(list.split(name)).toHaveLength(2)
})

it('leaves the script out of a page without a run', () => {
  expect(renderReportPage('1.1', [renderReportSection({ report: brokenReport })])).not.toContain('<script')
})
