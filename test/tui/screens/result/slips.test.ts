import { expect, it } from 'vitest'
import type { Report } from '../../../../lib/report/report.ts'
import { addSlipToReport, type CompilerFindings, type NameSlip } from '../../../../lib/report/slip.ts'
import { getNameSlip } from '../../../../lib/tui/screens/run/state.ts'
import { passedReport, violatedReport } from '../../../render/reports.ts'
import { gradeAs } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { flushPromises, getOutcome, inspect, startGraded } from '../../start-session.ts'

const { file, programHash } = violatedReport
const slip: NameSlip = {
  kind: 'unknown-name',
  name: 'nodeId',
  isProperty: true,
  file,
  line: 7,
  text: 'f(node.nodeId)',
  isCause: true,
}

const silentReport: Report = {
  ...violatedReport,
  mistakes: violatedReport.mistakes.map((mistake) => ({ ...mistake, slug: 'never-forwards' })),
}

async function gradeWithSlowCompiler(report: Report) {
  const calls: { signal: AbortSignal; finish(findings: CompilerFindings): void }[] = []
  const started = await startGraded({
    grade: gradeAs(report),
    checkNames: (_, signal) => new Promise((finish) => calls.push({ signal, finish })),
  })
  async function finish(call: number, hash = programHash) {
    calls[call]?.finish({ programHash: hash, slips: [slip] })
    await flushPromises()
    const { run } = inspect(started.session)
    return run && getNameSlip(run)
  }
  return { ...started, calls, finish }
}

it("shows the result first, and drops an earlier grading's compiler", async () => {
  const { session, press, calls, finish, leaveRequests } = await gradeWithSlowCompiler(silentReport)
  expect(getOutcome(session)).toBe('graded')
  press('g')
  expect(calls.map(({ signal }) => signal.aborted)).toEqual([true, false])
  expect(await finish(0)).toBeUndefined()
  expect(await finish(1)).toEqual(slip)
  press('e')
  expect(leaveRequests).toMatchObject([{ file, line: 7 }])
})

it('ignores findings about another version of the program', async () => {
  expect(await (await gradeWithSlowCompiler(violatedReport)).finish(0, 'other')).toBeUndefined()
})

it("omits the run's circumstances only if the wrong name's line threw", () => {
  const endedIn = { scenario: 'script', seed: 1, circumstances: ['n1 is alone in this run.'] }
  const countAt = (line: number) =>
    addSlipToReport({ ...violatedReport, line, endedIn }, slip).endedIn?.circumstances.length
  expect([countAt(7), countAt(8)]).toEqual([0, 1])
})

it("doesn't compile a program that passes", async () => {
  expect((await gradeWithSlowCompiler(passedReport)).calls).toEqual([])
})

it.each<Report>([silentReport, { ...violatedReport, verdict: 'threw', fatalError: 'It threw.', line: 7 }])(
  'shows the slip instead of the likely cause if the verdict is $verdict',
  async (report) => {
    const checkNames = async () => ({ programHash, slips: [slip] })
    const { press } = await renderApp({ grade: gradeAs(report), checkNames }, undefined, true)
    const screen = await press('enter', 'g')
    expect(screen).toContain(':7  f(node.nodeId)')
    expect(screen).not.toContain('Likely cause')
  },
)

it('keeps a specific likely cause, and shows the end of a long line', async () => {
  const text = `f(${'other, '.repeat(12)}node.nodeId)`
  const checkNames = async () => ({ programHash, slips: [{ ...slip, text }] })
  const { press } = await renderApp({ grade: gradeAs(violatedReport), checkNames }, undefined, true)
  expect(await press('enter', 'g')).toMatch(/node\.nodeId.*Missing deduplication/s)
})
