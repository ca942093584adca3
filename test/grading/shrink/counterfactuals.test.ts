import { expect, it } from 'vitest'
import { addCounterfactual } from '../../../lib/grading/shrink/counterfactuals.ts'
import { fail, holds } from '../../../lib/rules/checks/finding.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { step } from '../../../lib/rules/checks/steps.ts'
import type { Check, Grader } from '../../../lib/rules/grader/grader.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { broadcast, createPlan } from '../../support/run.ts'

const harness = await setUpHarness()

/** n1 sends `bodies` to n2. The check holds if n2 logs, which it does at 500 ms if `condition` is true. */
async function explain(bodies: object[], condition: string, overrides: Partial<Plan>, signal?: AbortSignal) {
  const program = await harness.bundle(`export default function (node: any) {
  const got: string[] = []
  node.on('broadcast', () => {
    for (const body of ${JSON.stringify(bodies)}) node.send('n2', { type: 'note', ...body })
    return { type: 'broadcast_ok' }
  })
  node.on('note', ({ id, wantsAnswer }: any) => {
    got.push(id)
    if (wantsAnswer) node.send('n1', { type: 'answer' })
  })
  node.on('answer', () => {})
  node.after(500, () => node.id === 'n2' && ${condition} && node.log('done'))
}`)
  const plan = createPlan({ operations: [broadcast(100, 'n1', 7)], until: 1000, ...overrides })
  const steps = [step.note(0, ''), step.missing(1000, '', { node: 'n2' })]
  const finding = fail({ reason: 'silent', message: '', value: 7, steps })
  const evaluate = (run: Run) => (run.events('log').length > 0 ? holds : finding)
  const check: Check = { id: 'logs', name: '', scenarios: [plan.scenario], modes: [], evaluate }
  const { sandbox } = harness
  const run = new Run(((await runBundle(sandbox, program, [plan])) as [Trace])[0])
  expect(evaluate(run)).toBe(finding)
  const grader = { checks: [check] } as Grader
  const result = await addCounterfactual({
    grader,
    check,
    failingRun: { run, finding },
    sandbox,
    program,
    signal,
  })
  return result.finding.steps.flatMap(({ passesIf, eventId = -1 }) => {
    const event = run.trace.events[eventId]
    return passesIf
      ? [[passesIf, event && 'message' in event ? run.index.sent[event.message]?.event.body.id : event?.kind]]
      : []
  })
}

const notes = [{ id: 'a' }, { id: 'b' }]
const bothLost = { deliveryDelays: { 'n1>n2#1': [], 'n1>n2#2': [] } }

it('finds the lost message whose arrival makes the run pass', async () => {
  expect(await explain(notes, "got.includes('b')", bothLost)).toEqual([['delivered', 'b']])
})

it('finds the delivered message whose loss makes the run pass', async () => {
  expect(await explain(notes, "!got.includes('a')", {})).toEqual([['lost', 'a']])
})

it('says nothing about losing a message whose answer was lost anyway', async () => {
  const request = [{ id: 'a', wantsAnswer: true }]
  expect(await explain(request, "!got.includes('a')", {})).toEqual([['lost', 'a']])
  expect(await explain(request, "!got.includes('a')", { deliveryDelays: { 'n2>n1#1': [] } })).toEqual([])
})

it('finds a fault that the steps leave out', async () => {
  const faults: Plan['faults'] = [{ kind: 'crash', node: 'n2', at: 200, restartAt: 300 }]
  expect(await explain(notes, 'got.length > 0', { faults })).toEqual([['removed', 'crash']])
})

it('says nothing if either of two changes makes the run pass', async () => {
  expect(await explain(notes, 'got.length > 0', bothLost)).toEqual([])
})

it('says nothing about a message that carries the missing value', async () => {
  expect(await explain([{ id: 'a', value: 7 }], 'got.length > 0', bothLost)).toEqual([])
})

it("says nothing if the budget doesn't cover every change", async () => {
  const many = Array.from({ length: 50 }, (_, id) => ({ id }))
  expect(await explain(many, '!got.includes(0)', {})).toEqual([])
})

it('says nothing once it is interrupted', async () => {
  expect(await explain(notes, "got.includes('b')", bothLost, AbortSignal.abort())).toEqual([])
})
