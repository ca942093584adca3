import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { advanceWithTraffic, listRequests } from '../../../lib/playground/play/requests.ts'
import { createPlaygroundPlan, preparePlanForPlayground } from '../../../lib/playground/play/setup.ts'
import type { Grader, Scenario } from '../../../lib/rules/grader/grader.ts'
import { buildSeededPlan, getGeneratedScenarios } from '../../../lib/rules/grader/planned-runs.ts'
import {
  advancePlan,
  applyAction,
  type LiveAction,
  truncatePlan,
} from '../../../lib/rules/scenarios/live-plan.ts'
import { listInFlight } from '../../../lib/rules/scenarios/messages.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { bundleOrThrow, loadTask, openSandbox } from './harness.ts'

/** Latencies, timers and polls are multiples of this, so acting on the same grid produces ties. */
const gridMs = 100

type Step =
  | { kind: 'act'; action: LiveAction }
  | { kind: 'advance'; ms: number; requestsPerSecond: number }
  | { kind: 'request'; node: string; client: string; slots: number }
  | { kind: 'drop-message' | 'duplicate-message'; pick: number }
  | { kind: 'rewind'; percent: number }

const node = fc.constantFrom('n1', 'n2', 'n3')
const action: fc.Arbitrary<LiveAction> = fc.oneof(
  fc.record({ kind: fc.constantFrom('crash', 'restart', 'pause', 'resume'), node }),
  fc.record({ kind: fc.constant('partition'), from: fc.tuple(node), isOneWay: fc.boolean() }),
  fc.constant({ kind: 'heal' } as const),
  fc.record({ kind: fc.constant('clock-step'), node, stepMs: fc.constantFrom(-5000, 300) }),
  fc.record({ kind: fc.constant('loss'), probability: fc.constantFrom(0, 0.3) }),
  fc.constantFrom<LiveAction>(
    { kind: 'latency', latency: { kind: 'constant', ms: 0 } },
    { kind: 'latency', latency: { kind: 'constant', ms: 3 * gridMs } },
    { kind: 'latency', latency: { kind: 'exponential', mean: 80 } },
  ),
)
const advance = fc.record({
  kind: fc.constant('advance'),
  ms: fc.oneof(fc.constantFrom(0, 0.25, 50, gridMs), fc.nat(900)),
  requestsPerSecond: fc.constantFrom(0, 10),
})
// Both clients that the plan already has and new ones, with requests that are due now or later.
const request = fc.record({
  kind: fc.constant('request'),
  node,
  client: fc.constantFrom('c1', 'c2', 'c900', 'c901', 'c902', 'c903'),
  slots: fc.nat(3),
})
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('act'), action }) },
  { weight: 5, arbitrary: advance },
  { weight: 5, arbitrary: request },
  fc.record({ kind: fc.constantFrom('drop-message', 'duplicate-message'), pick: fc.nat() }),
  fc.record({ kind: fc.constant('rewind'), percent: fc.nat(99) }),
) as fc.Arbitrary<Step>

function applyStep(grader: Grader, trace: Trace, next: Step): Plan {
  const { plan } = trace
  const nextSlot = Math.ceil(plan.until / gridMs) * gridMs
  switch (next.kind) {
    case 'act':
      return applyAction(advancePlan(plan, nextSlot - plan.until), next.action)
    case 'advance':
      return advanceWithTraffic(grader, plan, next.ms, next.requestsPerSecond)
    case 'request': {
      if (!plan.nodes.includes(next.node)) return plan
      const body = listRequests(grader, plan, next.node)[0] as Body
      const at = nextSlot + next.slots * gridMs
      const operation = { at, client: next.client, node: next.node, body, timeoutMs: 2 * gridMs }
      return { ...plan, operations: [...plan.operations, operation] }
    }
    case 'rewind':
      return truncatePlan(plan, (plan.until * next.percent) / 100)
    default: {
      const inFlight = listInFlight(trace, plan.until)
      const { message = 'n1>n2#1' } = inFlight[next.pick % inFlight.length] ?? {}
      return applyAction(plan, { kind: next.kind, message })
    }
  }
}

function tryStep(grader: Grader, trace: Trace, next: Step): Plan {
  try {
    return applyStep(grader, trace, next)
  } catch (error) {
    // For example, resuming a node that isn't paused.
    if (error instanceof UserError) return trace.plan
    throw error
  }
}

function createStartPlan(grader: Grader, seed: number, cutPercent: number | undefined): Plan {
  if (cutPercent === undefined) return createPlaygroundPlan(grader, { nodes: 4, seed })
  const plan = buildSeededPlan(getGeneratedScenarios(grader)[0] as Scenario, seed)
  return truncatePlan(preparePlanForPlayground(plan), (Math.min(plan.until, 5000) * cutPercent) / 100)
}

// 3.2 and 5.2 have polls, and 4.4's clients send several requests that depend on each other.
it.each(['1.5', '3.2', '4.3', '4.4', '5.2'])(
  'matches a run from scratch with the solution of %s',
  async (number) => {
    const { task, grader } = await loadTask(number)
    const bundle = await bundleOrThrow(solutionFile(task))
    const sandbox = openSandbox(2)
    const live = sandbox.openLiveRun(bundle)
    onTestFinished(() => live.close())
    const property = fc.property(
      fc.nat(1000),
      fc.option(fc.nat(100), { nil: undefined, freq: 2 }),
      fc.array(step, { minLength: 20, maxLength: 30 }),
      async (seed, cutPercent, steps) => {
        let trace = await live.runTo(createStartPlan(grader, seed, cutPercent))
        const expectSameAsFromScratch = () =>
          sandbox.run(bundle, [trace.plan], (whole) =>
            expect(JSON.stringify(trace)).toBe(JSON.stringify(whole)),
          )
        for (const next of steps) {
          const previous = trace
          if (next.kind === 'rewind') await expectSameAsFromScratch()
          trace = await live.runTo(tryStep(grader, trace, next))
          // Otherwise, starting over every time would pass.
          if (next.kind !== 'rewind') expect(trace.events[0]).toBe(previous.events[0])
        }
        await expectSameAsFromScratch()
      },
    )
    await fc.assert(property, { numRuns: 5 })
  },
)
