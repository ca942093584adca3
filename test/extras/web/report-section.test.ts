import { expect, it } from 'vitest'
import { renderReportPage } from '../../../lib/extras/web/report-page.ts'
import { renderReportSection } from '../../../lib/extras/web/report-section.tsx'
import { broadcast, floodTrace, line } from '../../render/flood.ts'
import { brokenReport, createCheck, violatedReport } from '../../render/reports.ts'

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

it.each([
  { name: 'long after the last step', at: 9000, step: { kind: 'note', at: 100 } },
  { name: 'when a missing action was due', at: 100, step: { kind: 'missing', at: 9000 } },
] as const)('opens the clock at the end of a failure $name', ({ at, step }) => {
  const steps = [{ ...step, node: 'n1', text: 'n1 went silent.' }]
  const checks = [createCheck('delivery', 'Delivery', { status: 'failed', scenario: 'line', at, steps })]
  const html = renderReportSection({
    report: { ...violatedReport, checks },
    featuredRun: floodTrace(line(3), [broadcast(100, 'n1', 7)]),
  })
  const [why = '', player = ''] = html.split('data-player')
  expect(why.match(/n1 went silent/g)).toHaveLength(1)
  expect(player).toContain('<td>n1 went silent.</td>')
  expect(html).toContain('"now">9 s<')
})
