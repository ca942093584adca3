import { expect, it } from 'vitest'
import { emptyCoverage } from '../../../lib/grading/grade/fuzz-coverage.ts'
import { renderInterruptedFuzz } from '../../../lib/render/print/fuzz-text.ts'
import { plainStyle } from '../style.ts'

const coverage = { ...emptyCoverage, runs: 5, minNodes: 3, maxNodes: 9 }
const render = (hasFailed: boolean) =>
  renderInterruptedFuzz({ coverage, unfairRuns: 2, durationMs: 0, hasFailed }, 'fuzz', plainStyle(80)).join(
    ' ',
  )

it('counts the ignored runs separately', () => {
  expect(render(false)).toMatch(/5 generated runs.*3 to 9 nodes.*Ignored +2 runs/)
})

it('numbers a failing run after the passed and the ignored ones', () => {
  expect(render(true)).toMatch(/run 8 failed.*Repeat the command/)
})
