import { expect, it } from 'vitest'
import type { DevCheckReport } from '../../../lib/authoring/audit/dev-check.ts'
import type { TaskDefect } from '../../../lib/authoring/audit/task-defects.ts'
import { renderDevCheck } from '../../../lib/render/print/dev-check-text.ts'
import { plainStyle } from '../style.ts'

const report: DevCheckReport = {
  tasks: [{ task: '1.1', complete: true, gaps: [] }],
  problems: [],
  stubs: [],
  solutions: [],
  variants: [],
  skipped: [],
  mistakes: [],
  confusion: [],
  defects: [],
  ok: true,
}
const render = (changes: Partial<DevCheckReport>) =>
  renderDevCheck({ ...report, ...changes }, '/', plainStyle(300)).join(' ')
const details = { task: '1.1', message: '', check: 'cost', file: '/a.ts', scenario: 'ring', seed: 7 }

it.each<[TaskDefect['kind'], RegExp]>([
  ['check-threw', /"cost".*"ring".*a\.ts.*`judges`/],
  ['star-not-earned', /a\.ts.*"cost".*seed 7.*variants\/stars\.ts/],
  ['debrief-failed', /`debrief`/],
  ['example-failed', /`example`/],
])('counts %s as a failure, and says what to fix', (kind, advice) => {
  const text = render({ defects: [{ ...details, kind }] })
  expect(text).toMatch(advice)
  expect(text).toContain('1 of 2 verified')
})

it("doesn't count a skipped variant as verified", () => {
  expect(render({ skipped: ['/a.ts', '/b.ts'] })).toMatch(/1 of 1 verified.*skipped 2 variants/)
})

it('suggests `supersedes` for a second diagnosis', () => {
  const rows = [{ program: 'a', expected: 'a', diagnoses: ['a', 'b'], isCorrect: true }]
  expect(render({ confusion: [{ task: '1.1', slugs: ['a', 'b'], rows, isAllCorrect: true }] })).toContain(
    '`supersedes`',
  )
})
