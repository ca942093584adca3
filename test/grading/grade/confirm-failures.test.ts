import { expect, it } from 'vitest'
import { holds } from '../../../lib/grading/checks/finding.ts'
import { runAndConfirmFailures } from '../../../lib/grading/grade/confirm-failures.ts'
import type { Check, Grader } from '../../../lib/grading/grade/grader.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { TimedTrace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../support/run.ts'

const plan = createPlan({ operations: [] })
const check: Check = {
  ...{ id: 'quick', name: 'Quick', scenarios: [plan.scenario] },
  evaluate: ({ trace }) => (trace.end.at > 100 ? { kind: 'fails', message: 'It was slow.' } : holds),
}
const grader: Grader = { contract: {}, featuredScenario: '', scenarios: [], checks: [check], mistakes: [] }

const timed = (at: number, max: number): TimedTrace => ({
  trace: { version: 1, plan, events: [], end: { kind: 'finished', at } },
  lateMs: { p99: 0, max },
})
const [good, bad, busy] = [timed(1, 0), timed(200, 0), timed(300, 400)]

/** The traces that count when the tries at one plan go like this. All tries must be needed. */
async function counted(...tries: TimedTrace[]) {
  const traces = []
  const run = async (plans: Plan[]) => tries.splice(0, plans.length)
  for await (const trace of runAndConfirmFailures(grader, [plan], run)) traces.push(trace)
  expect(tries).toEqual([])
  return traces
}

it('a failure in real time counts only if it comes again', async () => {
  expect(await counted(bad, good)).toEqual([good.trace])
  expect(await counted(bad, bad)).toEqual([bad.trace])
})

it('a failure that a busy machine may explain is not the one that counts', async () => {
  expect(await counted(busy, busy, busy, good)).toEqual([good.trace])
  expect(await counted(bad, busy)).toEqual([bad.trace])
})

it('a node alone that was late with no answer is judged on a busy machine too', async () => {
  const alone = { ...busy, trace: { ...busy.trace, plan: { ...plan, nodes: ['n1'] } } }
  expect(await counted(alone, alone)).toEqual([alone.trace])
})

it('there is no verdict if the machine stays busy', async () => {
  await expect(counted(busy, busy, busy, busy)).rejects.toMatchObject({
    exitCode: 3,
    message: expect.stringMatching(/^No verdict: .* 400 ms late.* It was slow\.$/),
  })
})

it('a run without a verdict leaves it to the next, which can refuse a program but not pass it', async () => {
  const outcome = (...tries: TimedTrace[]) =>
    runAndConfirmFailures(grader, [plan, { ...plan }], async (plans) => tries.splice(0, plans.length))
  const refused = outcome(busy, bad, busy, busy, busy, bad)
  expect((await refused.next()).value).toEqual(bad.trace)
  expect((await refused.next()).done).toBe(true)
  const unrefused = outcome(busy, good, busy, busy, busy)
  await unrefused.next()
  await expect(unrefused.next()).rejects.toMatchObject({ exitCode: 3 })
})

it('a check that has time to spare counts on a machine that is late by less', async () => {
  const first = (slackMs: number) =>
    runAndConfirmFailures({ ...grader, checks: [{ ...check, slackMs }] }, [plan], async () => [busy]).next()
  expect((await first(500)).value).toEqual(busy.trace)
  await expect(first(300)).rejects.toMatchObject({ exitCode: 3 })
})
