import { expect, it } from 'vitest'
import {
  renderBriefReport,
  renderFullReport,
  renderVerboseReport,
} from '../../../lib/render/print/brief-report.ts'
import type { Report } from '../../../lib/report/report.ts'
import { updateAdvice } from '../../support/stored.ts'
import { findOverflowingLines } from '../overflow.ts'
import { brokenReport, createCheck, explainedReport, passedReport, violatedReport } from '../reports.ts'
import { plainStyle } from '../style.ts'

const render = (report: Report, width = 80) =>
  renderBriefReport(report, { ...plainStyle(width), base: '/home/ada' })

it('explains the first failure and only names the others', () => {
  const second = createCheck('second', 'Second check', { status: 'failed', message: 'Hidden.' })
  const lines = render({ ...explainedReport, checks: [...violatedReport.checks, second] })
  expect(lines.join('\n'), updateAdvice).toMatchInlineSnapshot(`
    "✗ 1.1 Not yet: 2 of 4 required checks failed. (412 ms)
    gossip-workspace/1-naive-broadcast/1-basic-broadcast.ts

    ✗ Traffic stops when idle
      A client broadcast 42 at n1. Once every node knew it, at 30 ms, no more
      messages were expected; instead n2 sent the 50,000th at 812 ms, and the run
      was ended there.
                n1                                   n2
         0 ms   ◆ c1 broadcast 42 to n1.             │
    ▸   10 ms   │◀ gossip 42 ────────────────────────│
    ─ n2 handles gossip from n1 ───────────────────────────────────── lib/peers.ts ─
      11▌ seen.add(value)
      12▌ forward(value)
    Likely cause: Missing deduplication. Keep a Set of the values seen, and forward
    a value only when it is not in it.

    Replay: npx workbench replay 1.1-ring-of-6-3
    Get a hint: npx workbench hint 1.1

    ☆ Exactly 2E−(n−1) forwards per value (no star)
    ✗ Second check
    1 check passed. 1 check didn't run. Add --verbose for details."
  `)
})

it("ends a replay with one line for the checks that didn't fail", () => {
  const lines = renderFullReport(explainedReport, { ...plainStyle(80), base: '/' })
  expect(lines.at(-1)).toBe("1 check passed. 1 check didn't run.")
  expect(lines.filter((line) => /passed|didn't run/.test(line))).toHaveLength(1)
})

it('states a failure that has no explanation', () => {
  expect(render(violatedReport).join('\n')).toContain('A client broadcast 42')
})

it.each([40, 80])('fits %i columns', (width) => {
  const lines = [passedReport, explainedReport, brokenReport].flatMap((report) => render(report, width))
  expect(findOverflowingLines(lines, width)).toEqual([])
})

it.each([renderBriefReport, renderFullReport, renderVerboseReport])(
  'ends with the reason and the next step only if the terminal is too short (%#)',
  (renderReport) => {
    const print = (height: number) => renderReport(explainedReport, { ...plainStyle(80), base: '/', height })
    const piped = print(Infinity)
    expect(print(piped.length + 1)).toEqual(piped)
    const lines = print(piped.length)
    expect(lines[0]).toMatch(/^✗ 1\.1 Not yet/)
    expect(lines.slice(-9).join('\n')).toMatch(
      /✗ Traffic stops.*A client broadcast.*Likely cause.*hint 1\.1$/s,
    )
  },
)

it('leads from a verbose pass to our solution', () => {
  expect(renderVerboseReport(passedReport, { ...plainStyle(80), base: '/' }).at(-1)).toContain(
    'workbench solution 1.1',
  )
})

it('says how to regrade a pass in another language', () => {
  expect(render({ ...violatedReport, isStub: true, passedWith: './node' }).at(-1)).toMatch(/--file or --bin/)
})

it('suggests the calculator only to a learner who is tuning', () => {
  const traffic = { measured: 33, limit: 30 } as NonNullable<Report['checks'][number]['traffic']>
  const checks = [...violatedReport.checks, createCheck('cost', 'Cost', { status: 'failed', traffic })]
  const renderTask = (task: string) => render({ ...violatedReport, task, checks }, 200).join('\n')
  expect(renderTask('2.5')).toContain('workbench fanout 25 --latency 100')
  expect(renderTask('1.1')).not.toContain('workbench fanout')
})
