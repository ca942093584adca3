import { describe, expect, it } from 'vitest'
import { findInvolvedRequests } from '../../../lib/grading/shrink/failure-scope.ts'
import { shrinkFailure } from '../../../lib/grading/shrink/shrink.ts'
import { fail, holds, type Violation } from '../../../lib/rules/checks/finding.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { type Step, step } from '../../../lib/rules/checks/steps.ts'
import type { Check } from '../../../lib/rules/grader/grader.ts'
import { ringTopology } from '../../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Operation } from '../../../lib/simulator/trace/trace-index.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { expectFailure } from '../../support/finding.ts'
import { task } from '../../support/first-task.ts'
import { createTestGrader, lostValuesCheck } from '../../support/grader.ts'
import { createFakeBundle, createInProcessSandbox } from '../../support/in-process-sandbox.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

const operations = [broadcast(100, 'n1', 41), broadcast(200, 'n3', 42), broadcast(300, 'n5', 43)]
const run = simulateProgram(storeOnlyProgram, { scenario: 'large', topology: ringTopology(6), operations })

/** Shrinks a run and returns every accepted plan, starting with the original. */
async function shrink(
  evaluate: Check['evaluate'],
  original = run,
  programs = { buggy: storeOnlyProgram, reference: solution },
): Promise<Plan[]> {
  const plans: Plan[] = []
  await shrinkFailure({
    task,
    grader: createTestGrader(),
    check: { ...lostValuesCheck, evaluate },
    failingRun: { run: original, finding: expectFailure(evaluate(original)) },
    program: createFakeBundle('buggy'),
    reference: createFakeBundle('reference'),
    sandbox: createInProcessSandbox(programs),
    onShrink: (failure) => plans.push(failure.run.trace.plan),
  })
  return plans
}

describe('shrinkFailure', () => {
  it("first tries only the failure's request, then only its nodes", async () => {
    const steps = [step.neverSent(200, 'n3', 'n4', 42)]
    const plans = await shrink((candidate) => {
      const finding = lostValuesCheck.evaluate(candidate)
      return finding.kind === 'fails' ? fail({ reason: 'lost', message: '', steps }) : finding
    })
    expect(plans.slice(1)).toMatchObject([{ operations: [operations[1]] }, { nodes: ['n3', 'n4'] }])
  })

  it("removes the start spread if the failure doesn't need it", async () => {
    const spread = simulateProgram(storeOnlyProgram, { ...run.plan, startSpreadMs: 1000 })
    expect((await shrink(lostValuesCheck.evaluate, spread)).at(-1)?.startSpreadMs).toBe(0)
  })

  it('removes isolated nodes before their requests', async () => {
    const plans = await shrink(
      ({ index }) =>
        index.serverMessages.length > 0 ? fail({ reason: 'sent', message: '', steps: [] }) : holds,
      simulateProgram(sendOnceProgram, { scenario: 'large', nodes: ['n1', 'n3', 'n5'], operations, loss: 1 }),
      { buggy: sendOnceProgram, reference: storeOnlyProgram },
    )
    expect(plans[1]?.nodes).toHaveLength(2)
  })

  it('rejects plans on which the reference solution also fails', async () => {
    const plans = await shrink(({ index }) =>
      [...index.replicaState.values()].every(({ holders }) => holders.size >= 4)
        ? holds
        : fail({ reason: 'too-few-replicas', message: '', steps: [] }),
    )
    expect(plans.at(-1)?.nodes).toHaveLength(4)
  })

  it('produces the same plans when the message and steps are reworded', async () => {
    const text = 'n5 never sent 43 to n6.'
    const plans = await shrink((candidate) => {
      const finding = lostValuesCheck.evaluate(candidate)
      if (finding.kind !== 'fails') return finding
      const violation = expectFailure(finding)
      return {
        ...violation,
        message: text,
        steps: violation.steps.map((original) => ({ ...original, text })),
      }
    })
    expect(plans.at(-1)?.nodes).toHaveLength(2)
    expect(plans).toEqual(await shrink(lostValuesCheck.evaluate))
  })
})

describe('a failure that needs many requests', () => {
  const requests = Array.from({ length: 96 }, (_, index) => broadcast(100 + index, 'n1', index))
  const large = simulateProgram(storeOnlyProgram, {
    scenario: 'large',
    topology: ringTopology(3),
    operations: requests,
  })
  const shrinkWhile = async (isBroken: (plan: Plan) => boolean) => {
    let reruns = 0
    const plans = await shrink((candidate) => {
      const isOurs = candidate.messages().length > 0
      if (!isOurs) reruns++
      return !isOurs && isBroken(candidate.plan) ? fail({ reason: 'lost', message: '', steps: [] }) : holds
    }, large)
    return { reruns, plan: plans.at(-1) as Plan }
  }

  it("doesn't try to remove each of them, and still removes nodes", async () => {
    const { reruns, plan } = await shrinkWhile(
      ({ operations, nodes }) => operations.length > 95 && nodes.length > 1,
    )
    expect(plan.nodes).toHaveLength(2)
    // Chunks of 48, 24, 12 and 6 take 2 + 4 + 8 + 16 reruns. Chunks of 3 would take 32 more.
    expect(reruns).toBeLessThan(30 + 32)
  })

  it('finds eleven that are spread over the whole run', async () => {
    const needed = requests.filter((_, index) => index % 9 === 0).map(({ at }) => at)
    const { plan } = await shrinkWhile(
      ({ operations, nodes }) =>
        nodes.length > 1 && needed.every((at) => operations.some((other) => other.at === at)),
    )
    expect(plan.operations.map(({ at }) => at)).toEqual(needed)
  })
})

describe('findInvolvedRequests', () => {
  const operation = run.index.operations.find(({ request }) => request.message === 42) as Operation
  const events = run.trace.events.map((event) =>
    event.kind === 'learn' && event.value === 42
      ? { ...event, value: 'entry-id', record: { key: 'x', value: 42 } }
      : event,
  )
  const trace = { ...run.trace, events }

  it.each<[string, Partial<Violation>]>([
    ['its send event', { steps: [step.requested(operation)] }],
    ['its reply', { steps: [step.replied(operation)] }],
    ['its value', { value: 42 }],
    ["a store entry's record", { value: 'entry-id' }],
  ])('identifies a request by %s', (_, fields) => {
    const finding = fail({ reason: 'lost', message: '', steps: [], ...fields })
    expect(findInvolvedRequests({ run: new Run(trace), finding })).toEqual([operations[1]])
  })
})

describe('renaming', () => {
  const failIf =
    (isBroken: (candidate: Run) => boolean, listSteps = (_: Run): Step[] => []): Check['evaluate'] =>
    (candidate) =>
      candidate.messages().length === 0 && candidate.nodes.length > 1 && isBroken(candidate)
        ? fail({ reason: 'lost', message: '', steps: listSteps(candidate) })
        : holds
  const listValues = ({ operations }: Plan) => operations.map(({ body }) => body.message)
  const original = simulateProgram(storeOnlyProgram, {
    scenario: 'large',
    topology: { n7: ['n13'], n13: ['n7'] },
    operations: [broadcast(100, 'n13', 1695092, 'c40'), broadcast(200, 'n7', 1060657, 'c52')],
  })
  const hasBoth = ({ plan }: Run) => plan.operations.length === 2

  it('numbers nodes and clients from 1, and shortens values without reordering them', async () => {
    expect((await shrink(failIf(hasBoth), original)).at(-1)).toMatchObject({
      nodes: ['n1', 'n2'],
      topology: { n1: ['n2'], n2: ['n1'] },
      operations: [broadcast(100, 'n2', 2222, 'c1'), broadcast(200, 'n1', 1111, 'c2')],
    })
  })

  it('keeps only the value that the failure depends on', async () => {
    const check = failIf((candidate) => hasBoth(candidate) && listValues(candidate.plan).includes(1695092))
    const plan = (await shrink(check, original)).at(-1) as Plan
    expect([plan.nodes, listValues(plan)]).toEqual([
      ['n1', 'n2'],
      [1695092, 1111],
    ])
  })

  it('rejects a value that changes the steps', async () => {
    const check = failIf(hasBoth, ({ plan }) => (listValues(plan).includes(1111) ? [step.note(0, '')] : []))
    expect(listValues((await shrink(check, original)).at(-1) as Plan)).toEqual([2222, 1060657])
  })
})
