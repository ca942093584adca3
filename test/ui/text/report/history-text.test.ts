import { expect, it } from 'vitest'
import type { Report } from '../../../../lib/grading/report/report.ts'
import { renderReportSection } from '../../../../lib/ui/html/report-section.tsx'
import { renderBriefReport } from '../../../../lib/ui/text/report/brief-report.ts'
import { renderHistory } from '../../../../lib/ui/text/report/history-text.ts'
import { renderReport } from '../../../../lib/ui/text/report/report-text.ts'
import { undiagnosedReport } from '../../reports.ts'
import { plainStyle } from '../../style.ts'

const history = undiagnosedReport.checks.flatMap((check) => check.history ?? [])
const render = (width: number, maxLines = Infinity) =>
  renderHistory(history, undiagnosedReport.file, { ...plainStyle(width), maxLines })
const style = { ...plainStyle(80), base: '/home/ada' }

it('aligns the changes, and names a file only if it is not the graded one', () => {
  expect(render(80)).toEqual([
    'What your variables did (selected changes):',
    '0.01 s  n2  append_ok from n1  cursor: 0 → 1 (line 20)',
    '                               added 42, 7 and 3 more to has.n1 (peers.ts:3)',
    '0.02 s  n2  timer              deleted sent.<b>',
  ])
})

it('drops the least relevant change first', () => {
  expect(render(80, 3)).toEqual(render(80).toSpliced(2, 1))
  expect(render(80, 1)).toEqual([])
})

it.each([24, 40, 62])('fits in %i columns', (width) => {
  expect(render(width).filter(({ length }) => length > width)).toEqual([])
})

it('is left to --verbose if the steps fill the screen', () => {
  const steps = Array.from({ length: 14 }, () => ({ kind: 'note', text: 'A step.', at: 0 }) as const)
  const long: Report = {
    ...undiagnosedReport,
    checks: undiagnosedReport.checks.map((check) => ({ ...check, steps })),
  }
  expect(renderBriefReport(undiagnosedReport, style).join('\n')).toContain('cursor')
  expect(renderBriefReport(long, style).join('\n')).not.toContain('cursor')
  expect(renderBriefReport(long, style).at(-1)).toContain('--verbose to see what your variables did')
  expect(renderReport(long, style).join('\n')).toContain('cursor')
})

it('is in the HTML report, escaped', () => {
  expect(renderReportSection({ report: undiagnosedReport })).toContain('<td>deleted sent.&lt;b&gt;</td>')
})
