import { assert, expect, it } from 'vitest'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import { failedChecks } from '../../../../lib/report/report.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { listFailedChecks } from '../../../../lib/tui/screens/run/failures.ts'
import { type RunAction, reduceRun, startRun } from '../../../../lib/tui/screens/run/reduce.ts'
import { listTabs } from '../../../../lib/tui/screens/run/state.ts'
import { broadcast, floodTrace, line, ring } from '../../../render/flood.ts'
import { passedReport, violatedReport } from '../../../render/reports.ts'
import { debriefedReport, gradeEvents } from '../../fakes.ts'

const toActions = (events: GradeEvent[], autoplay = true) =>
  events.map((event): RunAction => ({ kind: 'event', event, autoplay }))
const viewAfter = (...actions: RunAction[]) => actions.reduce(reduceRun, startRun('1.1')).viewer
const tick = (count: number) =>
  Array.from({ length: count }, (): RunAction => ({ kind: 'tick', elapsedMs: 100 }))
const failing = toActions(gradeEvents(violatedReport))
/** A pass whose Table shows a graded run. */
const passing: RunAction[] = [
  ...toActions(gradeEvents(passedReport)),
  { kind: 'set', changes: { example: undefined, tableSource: 'viewer' } },
]

it('keeps the run that the learner is using, and offers the shrunk one as the next failure', () => {
  const [check] = failedChecks(violatedReport)
  assert(check)
  const trace = floodTrace(ring(3), [], { scenario: 'ring-of-6', seed: 3 })
  const ending = toActions([
    { kind: 'shrinking', trace, failed: check },
    { kind: 'done', report: violatedReport, featuredRun: trace },
  ])
  const actions: RunAction[] = [...failing.slice(0, -1), { kind: 'step', by: 1 }, ...ending]
  expect(viewAfter(...actions)?.network.trace).not.toBe(trace)
  expect(viewAfter(...actions, { kind: 'cycle-failure', by: 1 })?.network.trace).toBe(trace)
})

it('leads the hints with a blocked goroutine only while that failure is on display', () => {
  const cause = { title: 'Blocked on a mutex', fix: '', observed: '' }
  const shown = failing.reduce(reduceRun, startRun('1.1'))
  assert(shown.why)
  const explanation = { ...shown.why.explanation, cause, isBlocked: true }
  const report = { ...violatedReport, mistakes: [], explanation }
  const blocked = toActions(gradeEvents(report)).reduce(reduceRun, startRun('1.1'))
  expect(listFailedChecks(blocked)[0]?.id).toBe('blocked-goroutine')

  const check = { id: 'other', name: 'Another check', required: true, status: 'failed', message: '' } as const
  const other = reduceRun(blocked, { kind: 'show-star', trace: floodTrace(ring(3), []), check })
  expect(listFailedChecks(other)[0]?.id).toBe('other')
})

it("ends on the report's failure, although the last failing run still fails", () => {
  const trace = floodTrace(ring(3), [broadcast(100, 'n1', 42)])
  const rerun = toActions([
    { kind: 'rerun', id: '', trace, outcome: 'incorrect', failed: failedChecks(violatedReport) },
  ])
  const during = rerun.reduce(reduceRun, startRun('1.1', viewAfter(...failing)))
  expect(during.viewer?.network.trace).toBe(trace)
  const { viewer, why } = failing.reduce(reduceRun, during)
  expect(viewer?.network.trace.plan).toMatchObject({ scenario: 'ring-of-6', seed: 3 })
  expect(why?.diagnosis).toBe(violatedReport.mistakes[0])
})

it.each([
  ['passed', undefined],
  ['failed', 'star'],
] as const)("shows a rerun's missed star only if the grading agrees: %s", (status, shown) => {
  const [check] = failedChecks(violatedReport)
  assert(check)
  const star = { ...check, id: 'star', required: false }
  const previous = viewAfter(...passing, { kind: 'show-star', trace: floodTrace(ring(3), []), check: star })
  const trace = floodTrace(ring(3), [broadcast(100, 'n1', 42)])
  const { rerun, viewer } = toActions([
    { kind: 'rerun', id: '', trace, outcome: 'holds', failed: [star] },
    ...gradeEvents({ ...passedReport, checks: [{ ...star, status }] }),
  ]).reduce(reduceRun, startRun('1.1', previous))
  assert(viewer)
  expect([rerun?.focus?.check.id, viewer.focus?.check.id]).toEqual([shown, shown])
})

it('ignores a stop that arrives after the report', () => {
  const graded = passing.reduce(reduceRun, startRun('1.1'))
  expect(reduceRun(graded, { kind: 'ended', outcome: { kind: 'stopped' } }).outcome.kind).toBe('graded')
})

it('cycles through the other failures and runs', () => {
  expect(viewAfter(...failing, { kind: 'cycle-failure', by: 1 })?.network.trace.plan.seed).toBe(9)
  expect(viewAfter(...failing, { kind: 'cycle-run', by: 1 })?.network.trace.plan.seed).toBe(4)
})

it('opens at the failure, and returns there', () => {
  const rewind: RunAction = { kind: 'seek', to: 'start' }
  const times = [[], [rewind], [rewind, { kind: 'go-to-violation' } as const]].map(
    (actions) => viewAfter(...failing, ...actions)?.at,
  )
  expect(times).toEqual([40, 0, 40])
})

it('steps from the deadline to the last step, and back', () => {
  const backward: RunAction = { kind: 'step', by: -1 }
  expect(viewAfter(...failing, backward)?.at).toBe(20)
  expect(viewAfter(...failing, backward, { kind: 'step', by: 1 })?.at).toBe(40)
})

it('has a Logs tab only for a run with logs', () => {
  const silent = floodTrace(line(2), [])
  const log = { kind: 'log', id: silent.events.length, at: silent.end.at, node: 'n1', text: 'hi' } as const
  const hasLogsTab = (trace: Trace) =>
    listTabs(toActions(gradeEvents(passedReport, trace)).reduce(reduceRun, startRun('1.1'))).includes('Logs')
  expect([silent, { ...silent, events: [...silent.events, log] }].map(hasLogsTab)).toEqual([false, true])
})

it('indexes a large featured run only when the learner leaves the debrief', () => {
  const writes = Array.from({ length: 800 }, (_, index) => broadcast(index, 'n1', index))
  const trace = floodTrace(line(10), writes)
  const actions = toActions(gradeEvents(debriefedReport, trace))
  expect(viewAfter(...actions)?.network.trace === trace).toBe(false)
  expect(viewAfter(...actions, { kind: 'cycle-tab', by: 1 })?.network.trace === trace).toBe(true)
})

it('plays a pass once, and again on request', () => {
  expect(viewAfter(...passing, ...tick(30))).toMatchObject({ at: 130, isPlaying: false })
  expect(viewAfter(...passing, ...tick(30), { kind: 'toggle-play' })).toMatchObject({
    at: 100,
    isPlaying: true,
  })
})

it('shows the end of a pass if autoplay is off', () => {
  expect(viewAfter(...toActions(gradeEvents(passedReport), false))).toMatchObject({
    at: 130,
    isPlaying: false,
  })
})

it('steps back to the keyframe that playback has just passed', () => {
  const pastSecondKeyframe: RunAction[] = [{ kind: 'step', by: 1 }, { kind: 'toggle-play' }, ...tick(1)]
  expect(viewAfter(...passing, ...pastSecondKeyframe, { kind: 'step', by: -1 })?.at).toBe(110)
})

it('does not jump after a stall', () => {
  expect(viewAfter(...passing, { kind: 'tick', elapsedMs: 60_000 })?.at).toBeLessThan(105)
})

it('selects the first value of a fault-free run and its last receiver, and wraps around', () => {
  const trace = floodTrace(line(5), [broadcast(100, 'n3', 1), broadcast(200, 'n1', 2)])
  const actions = toActions(gradeEvents(passedReport, trace))
  expect(viewAfter(...actions)).toMatchObject({ node: 'n5', flow: { value: { value: 1 } } })
  expect(viewAfter(...actions, { kind: 'value', by: 1 }, { kind: 'node', by: 1 })).toMatchObject({
    node: 'n1',
    flow: { value: { value: 2 } },
  })
})
