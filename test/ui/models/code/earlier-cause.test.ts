import { expect, it } from 'vitest'
import { partition } from '#scenarios'
import { type Step, step } from '../../../../lib/grading/checks/steps.ts'
import type { CheckResult } from '../../../../lib/grading/report/report.ts'
import type { CodeStep, VariableChange } from '../../../../lib/runtime/program/code-recording.ts'
import { type EventOf, timerLabel } from '../../../../lib/simulator/trace/event.ts'
import type { RecordedCode } from '../../../../lib/ui/models/code/code-view.ts'
import { findExpiry, findIgnoredMessage, findOmission } from '../../../../lib/ui/models/code/earlier-cause.ts'
import { openCode } from '../../../../lib/ui/models/code/opening.ts'
import { createViewer } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'
import { violatedReport } from '../../reports.ts'

const trace = floodTrace(line(2), [broadcast(100, 'n1', 42)])
const failed = violatedReport.checks.find(({ status }) => status === 'failed') as CheckResult
const explain = (...steps: Step[]) => createViewer(trace, { ...failed, at: 600, steps })
const missing = step.missing(600, '', { node: 'n1', link: { from: 'n1', to: 'n2' }, value: 42 })
const place = { file: 'f', line: 1 }
const timer = (at: number, ...changes: VariableChange[]): CodeStep => ({
  node: 'n1',
  at,
  activity: timerLabel,
  lines: [{ ...place, count: 1 }],
  sends: [],
  caught: [],
  changes,
})
const record = (...steps: CodeStep[]): RecordedCode => ({
  kind: 'recorded',
  sources: { f: 'if (acked[peer]) return' },
  steps,
})

it.each([
  ['after the last send', 'acked', 'n2', 300, true],
  ['before the last send', 'acked', 'n2', 50, false],
  ['about another peer', 'acked', 'n3', 300, false],
  ['that no timer reads', 'stats', 'n2', 300, false],
])('decides whether a change %s explains a silent link', (_, variable, peer, at, isExplained) => {
  const recording = record(
    timer(0, { path: [variable], to: 'Object' }),
    timer(at, { path: [variable, peer], to: 'true' }),
    timer(500),
  )
  expect(openCode(explain(missing), recording).code?.reason?.kind === 'went-silent').toBe(isExplained)
})

it('finds the timer that discarded a value, unless it only moved the value', () => {
  const start = timer(0, { path: ['box'], to: 'Object' }, { path: ['box', '42'], to: 'true' })
  const removal = { path: ['box', '42'], from: 'true' }
  const find = (...changes: VariableChange[]) =>
    findExpiry(explain(missing), record(start, timer(200, ...changes)), timer(600))
  expect(find(removal)?.step.at).toBe(200)
  expect(find(removal, { path: ['last'], to: '42' })).toBeUndefined()
})

it('calls a message ignored only if the recording saw everything that its handler did', () => {
  const delivery = trace.events.find(
    (event) => event.kind === 'deliver' && event.src === 'n1' && event.dest === 'n2',
  ) as EventOf<'deliver'>
  const find = (accuracy: 'complete' | 'partial') =>
    findIgnoredMessage(
      explain(step.event(delivery, '', 42)),
      record({ ...timer(delivery.at), node: 'n2', eventId: delivery.id, end: { line: place, accuracy } }),
    )
  expect([find('complete')?.step.at, find('partial')]).toEqual([delivery.at, undefined])
})

it('finds the message that omitted a value, if its sender uses the variable that holds the value', () => {
  const faults = [partition('halves', 50, 200, [{ from: ['n1'], to: ['n2'] }])]
  const lossy = floodTrace(line(2), [broadcast(100, 'n1', 42), broadcast(300, 'n1', 43)], { faults })
  const viewer = createViewer(lossy, { ...failed, at: 600, steps: [missing] })
  const sends = viewer.network.index.serverMessages
    .filter(({ event }) => event.at === 300)
    .map(({ event }) => ({ eventId: event.id }))
  const find = (variable: string) =>
    findOmission(
      viewer,
      record(timer(0), timer(100, { path: [variable], to: '42' }), { ...timer(300), sends }),
    )?.step.at
  expect([find('acked'), find('other')]).toEqual([300, undefined])
})
