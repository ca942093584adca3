import { describe, expect, it } from 'vitest'
import type { GradeEvent } from '../../../../lib/grading/grade/grade-event.ts'
import { renderRerunResult } from '../../../../lib/ui/text/report/rerun-text.ts'
import { broadcast, floodTrace, ring } from '../flood.ts'
import { plainStyle } from '../style.ts'
import { violatedReport } from './reports.ts'

const trace = floodTrace(ring(6), [broadcast(100, 'n1', 42)], { scenario: 'ring-of-6', seed: 3 })
const say = (event: Partial<GradeEvent & { kind: 'again' }>) =>
  renderRerunResult(
    { kind: 'again', id: '1.1-ring-of-6-s3', trace, failed: [], ...event },
    plainStyle(500),
  ).join('\n')

describe('a run that is run again', () => {
  it('holds when it fails no more than gold checks', () => {
    const failed = violatedReport.checks.filter(({ status, required }) => status === 'failed' && !required)
    expect(failed).not.toEqual([])
    expect(say({ failed })).toBe('✓ The run 1.1-ring-of-6-s3 holds now.')
  })

  it('that still fails says how', () => {
    const failed = violatedReport.checks.filter(({ status }) => status === 'failed')
    expect(say({ failed })).toMatch(
      /^✗ The run 1\.1-ring-of-6-s3 still fails\. A client broadcast 42 .* ended there\.$/,
    )
  })

  it('does not hold when the program ends it', () => {
    const end = { kind: 'no-program' as const, at: 0, detail: 'must export a function' }
    expect(say({ trace: { ...trace, end } })).toBe('✗ The run 1.1-ring-of-6-s3 does not come to its end now.')
  })
})
