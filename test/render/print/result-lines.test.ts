import { describe, expect, it } from 'vitest'
import { renderRerunResult, renderResultTotals } from '../../../lib/render/print/result-lines.ts'
import type { GradeEvent } from '../../../lib/report/grade-event.ts'
import type { Report } from '../../../lib/report/report.ts'
import { broadcast, floodTrace, ring } from '../flood.ts'
import { passedReport, violatedReport } from '../reports.ts'
import { plainStyle } from '../style.ts'

const trace = floodTrace(ring(6), [broadcast(100, 'n1', 42)], { scenario: 'ring-of-6', seed: 3 })
const render = (event: Partial<GradeEvent & { kind: 'rerun' }>) =>
  renderRerunResult(
    { kind: 'rerun', id: '1.1-ring-of-6-s3', trace, outcome: 'holds', failed: [], ...event },
    plainStyle(500),
  ).join('\n')

describe('renderRerunResult', () => {
  it('reports a pass if only stars fail', () => {
    const failed = violatedReport.checks.filter(({ status, required }) => status === 'failed' && !required)
    expect(failed).not.toEqual([])
    expect(render({ failed })).toBe('✓ The run 1.1-ring-of-6-s3 passes now.')
  })

  it('shows the message of a check that still fails', () => {
    const failed = violatedReport.checks.filter(({ status }) => status === 'failed')
    expect(render({ failed })).toMatch(
      /^✗ The run 1\.1-ring-of-6-s3 still fails\. A client broadcast 42 .* ended there\.$/,
    )
  })

  it('reports a fatal error as a failure', () => {
    const end = { kind: 'no-program' as const, at: 0, detail: 'must export a function' }
    expect(render({ trace: { ...trace, end }, outcome: 'fatal' })).toBe(
      '✗ The run 1.1-ring-of-6-s3 now ends with an error.',
    )
  })

  it("doesn't call a run that is too heavy a failure", () => {
    expect(render({ outcome: 'inconclusive' })).toBe('? The run 1.1-ring-of-6-s3 is too heavy to finish.')
  })
})

it.each<[Partial<Report>, RegExp]>([
  [{ verdict: 'passed' }, /2 of 2 tasks.*workbench compare --mine/],
  [{ isStub: true }, /1 of 2 tasks.*workbench show 1\.2/],
  [{ verdict: 'inconclusive' }, /no verdict.*workbench grade 1\.2/],
])('follows the totals with the next command if the last task has %j', (changes, expected) => {
  const reports = [passedReport, { ...violatedReport, task: '1.2', ...changes }]
  expect(renderResultTotals(reports, plainStyle(200)).join(' ')).toMatch(expected)
})

it('suggests a task that has been started before an earlier one that has not', () => {
  const reports: Report[] = [
    { ...violatedReport, task: '1.1', isStub: true },
    { ...violatedReport, task: '1.2' },
    { ...violatedReport, task: '1.3' },
  ]
  expect(renderResultTotals(reports, plainStyle(200)).at(-1)).toMatch(/npx workbench grade 1\.2$/)
})
