import { assert, expect, it } from 'vitest'
import { advancePreview, createPreview } from '../../../../lib/render/viewer/preview.ts'
import { buildViewerFrame } from '../../../../lib/render/viewer/table-view.ts'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import { type CheckResult, failedChecks } from '../../../../lib/report/report.ts'
import { showsGrading } from '../../../../lib/tui/screens/run/preview.ts'
import { reduceRun, startRun } from '../../../../lib/tui/screens/run/reduce.ts'
import { getActiveTab, getReport, type RunState } from '../../../../lib/tui/screens/run/state.ts'
import { broadcast, floodTrace, line } from '../../../render/flood.ts'
import { violatedReport } from '../../../render/reports.ts'

function finishRun(size: number, failed: CheckResult[] = [], value: number | string = 7): GradeEvent {
  const trace = floodTrace(line(size), [broadcast(0, 'n1', value)], { scenario: `line-${size}` })
  return {
    kind: 'run',
    done: 1,
    runs: 9,
    trace,
    failed,
    held: [],
    outcome: failed.length > 0 ? 'incorrect' : 'holds',
  }
}

const apply = (run: RunState, ...events: GradeEvent[]) =>
  events.reduce((state, event) => reduceRun(state, { kind: 'event', event, autoplay: true }), run)
const start = (...events: GradeEvent[]) => apply(startRun('1.1'), ...events)
const wait = (run: RunState, ms: number): RunState =>
  ms <= 0 ? run : wait(reduceRun(run, { kind: 'tick', elapsedMs: 100 }), ms - 100)
const getScenario = ({ preview }: RunState) => preview?.source.plan.scenario

it('plays one run after another, and keeps playing while grading lasts', () => {
  const run = start(finishRun(1), finishRun(4), finishRun(5), finishRun(6))
  expect([0, 2200, 4400].map((ms) => getScenario(wait(run, ms)))).toEqual(['line-4', 'line-6', 'line-5'])
  const [before = 0, after] = [20_100, 20_500].map((ms) => wait(run, ms).preview?.viewer.at)
  expect(after).toBeGreaterThan(before)
})

it('switches at once to a much larger cluster, and to the first failure', () => {
  const large = start(finishRun(3), finishRun(25))
  expect(getScenario(large)).toBe('line-25')
  const failed = apply(large, finishRun(4, failedChecks(violatedReport)), finishRun(30))
  expect(getScenario(failed)).toBe('line-4')
  expect(failed.preview?.viewer.focus).toBeDefined()
})

it('ends at a failure in a run whose replicas are not observed', () => {
  const event = finishRun(4, failedChecks(violatedReport))
  assert(event.kind === 'run')
  const { replicas: _replicas, observe: _observe, ...plan } = event.trace.plan
  const run = start(finishRun(3), { ...event, trace: { ...event.trace, plan } })
  expect([showsGrading(run), getActiveTab(run)]).toEqual([false, 'Why'])
})

const finishGrading = () => {
  const failed = failedChecks(violatedReport)
  return start(finishRun(4, failed), { kind: 'done', report: violatedReport })
}

it('shows the explanation as soon as grading ends, however little of the table has played', () => {
  const run = finishGrading()
  expect([getReport(run), showsGrading(run), getActiveTab(run)]).toEqual([violatedReport, false, 'Why'])
})

it('plays the explained run from its start on request', () => {
  const run = reduceRun(finishGrading(), { kind: 'play-from-start' })
  expect([getActiveTab(run), run.viewer?.at, run.viewer?.isPlaying]).toEqual(['Table', 0, true])
})

it("doesn't come back once it's skipped, and never starts for a screen reader", () => {
  expect(
    apply(reduceRun(start(finishRun(3)), { kind: 'skip-preview' }), finishRun(25)).preview,
  ).toBeUndefined()
  expect(
    reduceRun(startRun('1.1'), { kind: 'event', event: finishRun(3), autoplay: false }).preview,
  ).toBeUndefined()
})

it("doesn't cover the result with a run that has already played once", () => {
  const repeating = wait(start(finishRun(4, failedChecks(violatedReport))), 3000)
  expect(getScenario(repeating)).toBe('line-4')
  expect(apply(repeating, { kind: 'done', report: violatedReport }).preview).toBeUndefined()
})

it('follows the first values of steady traffic until every node has them', () => {
  const writes = Array.from({ length: 200 }, (_, index) => broadcast(5 * index, 'n1', 1000 + index))
  const { viewer } = advancePreview(createPreview(floodTrace(line(6), writes)), Infinity)
  const { rows, omittedRows } = buildViewerFrame(viewer, 'overview', Infinity)
  expect(rows.length).toBeGreaterThan(12)
  expect(viewer.valueCount).toBeLessThan(writes.length)
  expect(rows.flatMap(({ cells }) => cells).filter(({ status }) => status === 'pending')).toEqual([])
  expect(omittedRows).not.toContain('of which')
})

it.each(['', '__proto__', 'constructor', 1e21])('plays a run with the value %j only if it fails', (value) => {
  const run = start(finishRun(3), finishRun(25, [], value))
  expect([run, wait(run, 2200)].map(getScenario)).toEqual(['line-3', 'line-3'])
  expect(getScenario(apply(run, finishRun(4, failedChecks(violatedReport), value)))).toBe('line-4')
})
