import { describe, expect, it } from 'vitest'
import { type CheckResult, failedChecks } from '../../../../lib/report/report.ts'
import { broadcast, floodTrace, ring } from '../../../render/flood.ts'
import { brokenReport, passedReport, violatedReport } from '../../../render/reports.ts'
import { gradeEvents } from '../../fakes.ts'
import { renderGraded } from './render-graded.ts'

const wide = { columns: 120, rows: 40 }
const failing = gradeEvents(violatedReport)
const passing = gradeEvents(passedReport)
const triangle = floodTrace(ring(3), [broadcast(100, 'n1', 42)], { scenario: 'ring-of-6', seed: 3 })

describe('a failure', () => {
  it('opens on Why with the headline, the cause and the fix', async () => {
    const { text, press } = await renderGraded([failing])
    expect(text()).toMatch(
      /\[Why].*run 3 of 12, ring-of-6.*✗ A client broadcast 42.*Missing deduplication.*Keep a Set.*e edit/s,
    )
    expect(await press('tab')).toMatch(/\[Table].*run 3 of 12/)
  })

  it('names the check in a tall window', async () => {
    expect((await renderGraded([failing], wide)).text()).toMatch(/✗ Traffic stops when idle\s+A client/)
  })

  it('appears before grading ends', async () => {
    const { text } = await renderGraded([failing.slice(0, 10)])
    expect(text()).toMatch(/grading.*\[Why].*✗ A client broadcast 42/s)
  })

  it('shares one clock between the tabs', async () => {
    const { press } = await renderGraded([failing], wide)
    expect(await press('tab', 'tab', 'tab', 'left')).toMatch(/\[Network].*at 20 ms/s)
    expect(await press('tab', 'tab')).toMatch(/\[Table].*at 20 ms/s)
  })

  it('scrolls the selected event into view', async () => {
    const { press } = await renderGraded([failing], { columns: 40, rows: 12 })
    expect(await press('up', 'up', 'up')).toMatch(/▸.*c1 broadcast/)
  })

  it('shows full message bodies in the stepper, until esc closes it', async () => {
    const { press } = await renderGraded([failing])
    expect(await press('enter', 'end')).toMatch(/the message: .*broadcast.*42/)
    expect(await press('esc')).toContain('[Why]')
  })

  it('says that the run was shrunk', async () => {
    const shrunkFrom = { nodes: 6, requests: 1, faults: 0, messages: 7 }
    const plan = { ...triangle.plan, shrunkFrom }
    const report = {
      ...violatedReport,
      checks: violatedReport.checks.map((check) => ({
        ...check,
        shrunkFrom,
        size: { ...shrunkFrom, nodes: 3 },
      })),
    }
    const { text } = await renderGraded([[{ kind: 'done', report, featuredRun: { ...triangle, plan } }]])
    expect(text()).toMatch(/shrunk from 6 nodes to 3/)
  })

  it.each([triangle, undefined])(
    'shows the code frame of a crash or build error (%#)',
    async (featuredRun) => {
      const { text } = await renderGraded([[{ kind: 'done', report: brokenReport, featuredRun }]])
      expect(text()).toMatch(/failed with an error.*> 7 \| {3}seen.add.*e edit line 7/s)
    },
  )
})

describe('a passing program', () => {
  it.each([
    ['during', passing.slice(0, 3)],
    ['after', passing],
  ])('fills in the table %s grading', async (_, events) => {
    const { press, clock } = await renderGraded([events])
    const tables = new Set<string | undefined>()
    for (let frame = 0; frame < 5; frame++) {
      tables.add(/Propagation.*╯/s.exec(await press())?.[0])
      clock.advance(500)
    }
    expect(tables.size).toBeGreaterThanOrEqual(3)
  })

  it('unlocks the reference solution', async () => {
    const { press } = await renderGraded([passing], { columns: 162, rows: 40 })
    expect(await press(':solution')).toMatch(/mine = 1.*ours = 2/)
    expect(await press('esc')).toContain('[Table]')
    expect(await (await renderGraded([failing])).press(':solution')).toContain('Pass this task first.')
  })
})

describe('after a save', () => {
  const rerun = (failed: CheckResult[]) =>
    ({
      kind: 'rerun',
      id: '',
      trace: triangle,
      outcome: failed.length > 0 ? 'incorrect' : 'holds',
      failed,
    }) as const
  const failed = failedChecks(violatedReport)

  it.each([
    ['is fixed.', [rerun([]), ...passing]],
    ['is fixed, but another run fails.', [rerun([]), ...failing]],
    ['still fails.', [rerun(failed), ...failing]],
    ['now fails a different check.', [rerun(failed.map((check) => ({ ...check, id: 'other' }))), ...failing]],
  ])('says that the failing run %s', async (summary, events) => {
    expect((await renderGraded([failing, events])).text()).toContain(`The last failing run ${summary}`)
  })
})
