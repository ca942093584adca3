import { expect, it } from 'vitest'
import {
  runAndConfirmFailures,
  skipUnconfirmedStar,
} from '../../../../lib/extras/maelstrom/grading/confirm-failures.ts'
import type { GradeEvent } from '../../../../lib/report/grade-event.ts'
import { fail, holds } from '../../../../lib/rules/checks/finding.ts'
import type { Check, Grader } from '../../../../lib/rules/grader/grader.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { TimedTrace } from '../../../../lib/simulator/trace/trace.ts'
import { createPlan, read } from '../../../support/run.ts'

const plan = createPlan({ operations: [] })
const check: Check = {
  id: 'quick',
  name: 'Quick',
  scenarios: [plan.scenario],
  modes: [],
  evaluate: ({ trace }) =>
    trace.end.at > 100 ? fail({ reason: 'slow', message: 'It was slow.', steps: [] }) : holds,
}
const grader: Grader = {
  contract: {},
  replySchemas: {},
  featuredScenario: '',
  scenarios: [],
  checks: [check],
  mistakes: [],
}

const createAttempt = (at: number, max: number): TimedTrace => ({
  trace: { version: 1, plan, events: [], end: { kind: 'finished', at } },
  lateMs: { p99: 0, max },
})
const [passing, failing, lagging] = [createAttempt(1, 0), createAttempt(200, 0), createAttempt(300, 400)]

/** Returns the accepted traces for one plan, and asserts that every scripted attempt was used. */
async function collectTraces(...attempts: TimedTrace[]) {
  const traces = []
  const run = async (plans: Plan[]) => attempts.splice(0, plans.length)
  for await (const trace of runAndConfirmFailures(grader, [plan], run)) traces.push(trace)
  expect(attempts).toEqual([])
  return traces
}

it('confirms a failure only if it repeats', async () => {
  expect(await collectTraces(failing, passing)).toEqual([passing.trace])
  expect(await collectTraces(failing, failing)).toEqual([failing.trace])
})

it('does not report a failure that lag could explain', async () => {
  expect(await collectTraces(lagging, lagging, lagging, passing)).toEqual([passing.trace])
  expect(await collectTraces(failing, lagging)).toEqual([failing.trace])
})

it('confirms a single-node failure despite lag if no reply was late', async () => {
  const singleNode = { ...lagging, trace: { ...lagging.trace, plan: { ...plan, nodes: ['n1'] } } }
  expect(await collectTraces(singleNode, singleNode)).toEqual([singleNode.trace])
})

it('gives no verdict if the machine stays busy', async () => {
  await expect(collectTraces(lagging, lagging, lagging, lagging)).rejects.toMatchObject({
    exitCode: 3,
    code: 'too-busy',
    message: expect.stringMatching(/400 ms.*It was slow/),
  })
})

it('can still fail a program after an inconclusive run, but cannot pass it', async () => {
  const runTwoPlans = (...attempts: TimedTrace[]) =>
    runAndConfirmFailures(grader, [plan, { ...plan }], async (plans) => attempts.splice(0, plans.length))
  const confirmed = runTwoPlans(lagging, failing, lagging, lagging, lagging, failing)
  expect((await confirmed.next()).value).toEqual(failing.trace)
  expect((await confirmed.next()).done).toBe(true)
  const inconclusive = runTwoPlans(lagging, passing, lagging, lagging, lagging)
  await inconclusive.next()
  await expect(inconclusive.next()).rejects.toMatchObject({ exitCode: 3 })
})

it("confirms a failure if the lag is within the check's slack", async () => {
  const late = createAttempt(300, 200)
  const runWithModes = (modes: Check['modes']) =>
    runAndConfirmFailures({ ...grader, checks: [{ ...check, modes }] }, [plan], async () => [late]).next()
  expect((await runWithModes(['loose-timing'])).value).toEqual(late.trace)
  await expect(runWithModes([])).rejects.toMatchObject({ exitCode: 3 })
})

const blurred = { ...failing, skippedPolls: true }
/** Its client never got to send its request. */
const delayed = {
  ...failing,
  trace: { ...failing.trace, plan: { ...plan, operations: [read(0, 'n1')] } },
  pollDelayMs: 3000,
}

it("gives no verdict if the grader's reads delayed every attempt", async () => {
  await expect(collectTraces(delayed, delayed, delayed, delayed)).rejects.toMatchObject({
    exitCode: 3,
    code: 'unobservable',
  })
})

it('confirms a failure with skipped polls only if it also happens without', async () => {
  expect(await collectTraces(blurred, blurred, passing)).toEqual([passing.trace])
  expect(await collectTraces(blurred, delayed)).toEqual([blurred.trace])
})

it('announces a repeat, which polls after every message if the failure skipped polls', async () => {
  const events: GradeEvent[] = []
  const traces = runAndConfirmFailures(
    grader,
    [plan],
    async (_, options) => [options?.pollsEveryMessage ? passing : blurred],
    (event) => events.push(event),
  )
  expect((await traces.next()).value).toEqual(passing.trace)
  expect(events).toEqual([{ kind: 'repeating', scenario: 'test', runNumber: 2, maxRuns: 4 }])
})

it('gives no verdict if a node had too little CPU time to start', async () => {
  const starved = { ...failing, startupTimedOut: true, starvation: 0.9 }
  await expect(collectTraces(starved)).rejects.toMatchObject({ exitCode: 3, code: 'too-busy' })
})

it.each([
  [{ pollDelayMs: 1 }, 'failed'],
  [{ pollDelayMs: 300 }, 'skipped'],
  [{ skippedPolls: true }, 'skipped'],
])('after a run with %o, a missed star is %s', (timing, status) => {
  const star = { id: 'no-echo', name: '', required: false, status: 'failed', message: '' } as const
  expect(skipUnconfirmedStar(star, timing).status).toBe(status)
  expect(skipUnconfirmedStar({ ...star, required: true }, timing).status).toBe('failed')
})
