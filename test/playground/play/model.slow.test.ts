import { describe, expect, it } from 'vitest'
import { listActions } from '../../../lib/playground/play/actions.ts'
import { advanceWithTraffic, listRequests, sendRequest } from '../../../lib/playground/play/requests.ts'
import { createPlaygroundPlan, preparePlanForPlayground } from '../../../lib/playground/play/setup.ts'
import { createLiveViewer } from '../../../lib/render/viewer/live-viewer.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { buildSeededPlan } from '../../../lib/rules/grader/planned-runs.ts'
import { getActiveFaults } from '../../../lib/rules/scenarios/active-faults.ts'
import {
  advancePlan,
  applyAction,
  type LiveAction,
  truncatePlan,
} from '../../../lib/rules/scenarios/live-plan.ts'
import { branchFromTrace, listInFlight } from '../../../lib/rules/scenarios/messages.ts'
import { type Body, isClient } from '../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { renderSelectedNode } from '../../../lib/tui/kit/panes/node-details.ts'
import { plainStyle } from '../../render/style.ts'
import { broadcast, createPlan, eventsOfKind } from '../../support/run.ts'
import { getTask, tasks } from './tasks.ts'

const everyFault: LiveAction[] = [
  { kind: 'partition', from: ['n1'], to: ['n2'], isOneWay: true },
  { kind: 'partition', from: ['n2'] },
  { kind: 'heal', name: 'partition 1' },
  { kind: 'loss', probability: 0.3 },
  { kind: 'latency', latency: { kind: 'uniform', min: 20, max: 60 } },
  { kind: 'heal' },
  { kind: 'pause', node: 'n1' },
  { kind: 'resume', node: 'n1' },
  { kind: 'loss', probability: 0.1 },
  { kind: 'pause', node: 'n2' },
  { kind: 'restart', node: 'n2' },
  { kind: 'clock-step', node: 'n1', stepMs: -500 },
  { kind: 'drop-message', message: 'n1>n2#1' },
  { kind: 'duplicate-message', message: 'n2>n1#2' },
  { kind: 'latency', latency: { kind: 'constant', ms: 30 } },
  { kind: 'loss', probability: 0 },
]

function getReplies(run: Run): Body[] {
  // A program needs no handler for 3.2's `check_acks`.
  const optional = run.requests('check_acks').map(({ sent }) => sent.reply?.event)
  return eventsOfKind(run, 'send')
    .filter((event) => isClient(event.dest) && !optional.includes(event))
    .map(({ body }) => body)
}

function getState(run: Run, node: string): unknown[] {
  const state = new Set<unknown>()
  for (const event of run.trace.events) {
    if (event.kind === 'learn' && event.node === node) state.add(event.value)
    if (event.kind === 'forget' && event.node === node) state.delete(event.value)
  }
  return [...state].sort()
}

function expectHealthy(run: Run, allowedErrors: number[]): void {
  expect(run.trace.end.kind).toBe('finished')
  expect(eventsOfKind(run, 'unreadable')).toEqual([])
  expect(
    getReplies(run).filter(({ type, code }) => type === 'error' && !allowedErrors.includes(code as number)),
  ).toEqual([])
}

describe.each(tasks)('task $number', ({ number, grader, runSolution }) => {
  // A key can be read before it has replicated, and a restarted box office has no seats.
  const allowedErrors = { '4.4': [20], '5.4': [22] }[number] ?? []

  it.each([1, 2, undefined])('serves every default request with %s nodes', async (nodes) => {
    let plan = advancePlan(createPlaygroundPlan(grader, { nodes, seed: 1 }), 100)
    for (const index of Object.keys(grader.contract).keys())
      plan = advancePlan(sendRequest(grader, plan, 'n1', listRequests(grader, plan, 'n1')[index] as Body), 50)
    const run = await runSolution(advancePlan(plan, 1000))
    expectHealthy(run, [])
    const answered = run.index.operations.filter(({ reply }) => reply !== undefined)
    const types = answered.map(({ request }) => request.type).filter((type) => type !== 'check_acks')
    expect(new Set(types)).toEqual(new Set(Object.keys(grader.contract)))
  })

  it('serves steady traffic through every kind of fault', async () => {
    const start = createPlaygroundPlan(grader, { seed: 1, ...(number === '2.2' && { nodes: 2 }) })
    const plan = everyFault.reduce(
      (next, action) => applyAction(advanceWithTraffic(grader, next, 200, 10), action),
      start,
    )
    const run = await runSolution(advancePlan(plan, 1000))
    expectHealthy(run, allowedErrors)
    expect(getReplies(run).length).toBeGreaterThan(25)
  })

  it('reproduces the start of a graded run after a rewind and an action', async () => {
    for (const scenario of grader.scenarios) {
      const graded = buildSeededPlan(scenario, 1001)
      if (graded.nodes.length > (process.env.ALL_PROGRAMS ? 100 : 5)) continue
      const horizon = Math.min(graded.until, process.env.ALL_PROGRAMS ? 60_000 : 4000)
      const { trace } = await runSolution({ ...graded, until: horizon })
      const prepared = { ...trace, plan: preparePlanForPlayground(graded) }
      const middle = trace.events[Math.floor(trace.events.length * 0.7)]?.at ?? 0
      for (const at of [Math.max(1, middle), horizon]) {
        const branch = applyAction(branchFromTrace(prepared, at), { kind: 'restart', node: 'n1' })
        const getPrefix = ({ events }: typeof trace) =>
          JSON.stringify(events.filter((event) => event.at < at))
        expect(
          getPrefix((await runSolution(branch)).trace) === getPrefix(trace),
          `${scenario.name} at ${at}`,
        ).toBe(true)
      }
    }
  })
})

function play(number: string) {
  const { grader, runSolution } = getTask(number)
  return {
    grader,
    start: advancePlan(createPlaygroundPlan(grader, { nodes: 5, seed: 1 }), 500),
    write: (plan: Plan, node: string) =>
      sendRequest(grader, plan, node, listRequests(grader, plan, node)[0] as Body, { readsFirst: true }),
    run: (plan: Plan, ms = 4000) => runSolution(advancePlan(plan, ms)),
  }
}

describe('lessons', () => {
  it('loses a value in 1.1 when one link is partitioned', async () => {
    const { start, write, run } = play('1.1')
    const cut = applyAction(start, { kind: 'partition', from: ['n2'], to: ['n3'] })
    const result = await run(applyAction(advancePlan(write(cut, 'n1'), 1000), { kind: 'heal' }))
    expect(start.nodes.map((node) => getState(result, node))).toEqual([[1], [1], [], [], []])
  })

  it.each([
    [0, 'x = 2'],
    [-5000, 'x = 1'],
  ])('with the later writer in 4.3 skewed by %i ms, converges on %s', async (stepMs, winner) => {
    const { start, write, run } = play('4.3')
    const skewed = applyAction(start, { kind: 'clock-step', node: 'n2', stepMs })
    expect(getState(await run(write(advancePlan(write(skewed, 'n1'), 50), 'n2')), 'n2')).toEqual([winner])
  })

  it('keeps concurrent writes in 4.4 as siblings until a write that has read them', async () => {
    const { start, write, run } = play('4.4')
    const concurrent = advancePlan(write(write(start, 'n1'), 'n2'), 3000)
    expect(getState(await run(concurrent), 'n4')).toEqual(['x = 1', 'x = 2'])
    expect(getState(await run(write(concurrent, 'n3')), 'n4')).toEqual(['x = 3'])
  })
})

describe('steady traffic', () => {
  it.each([
    ['4.2', 'remove'],
    ['4.4', 'vv_read'],
  ])('is the same in %s regardless of the step size', (number, secondType) => {
    const { grader, start } = play(number)
    let sliced = start
    while (sliced.until < 5000) sliced = advanceWithTraffic(grader, sliced, 33.3, 7)
    const whole = advanceWithTraffic(grader, start, sliced.until - start.until, 7)
    expect(sliced.operations).toEqual(whole.operations)
    expect(whole.operations.map(({ body }) => body.type)).toContain(secondType)
  })

  it('sends fresh values at the given rate, to running nodes only', () => {
    const { grader, start } = play('1.1')
    const { operations } = advanceWithTraffic(
      grader,
      applyAction(start, { kind: 'crash', node: 'n2' }),
      3000,
      10,
    )
    expect(operations.map(({ body }) => body.message)).toEqual(
      Array.from({ length: 30 }, (_, index) => index + 1),
    )
    expect(new Set(operations.map(({ node }) => node))).toEqual(new Set(['n1', 'n3', 'n4', 'n5']))
  })
})

it.each(['1.1', '4.4'])('rebuilds a plan of task %s from its actions', (number) => {
  const { grader, start } = play(number)
  const plan = everyFault.reduce(
    (next, action) => applyAction(advanceWithTraffic(grader, next, 70, 10), action),
    start,
  )
  const rebuilt = listActions(plan).reduce(
    (next, { at, action }) => applyAction(advancePlan(next, at - next.until), action),
    start,
  )
  expect(rebuilt).toEqual(plan)
})

it('lists a message in flight under the label that drops it', async () => {
  const { start, write, run } = play('1.1')
  const plan = advancePlan(write(advancePlan(write(start, 'n1'), 1000), 'n1'), 50)
  expect(listInFlight((await run(plan)).trace, plan.until)).toMatchObject([
    { message: 'n1>n2#2', sentAt: 1502 },
  ])
  expect(getState(await run(applyAction(plan, { kind: 'drop-message', message: 'n1>n2#2' })), 'n2')).toEqual([
    1,
  ])
})

describe('a branch of a graded run', () => {
  const { runSolution } = getTask('1.1')
  const graded = createPlan({
    topology: { n1: ['n2'], n2: ['n1'] },
    operations: [broadcast(100, 'n1', 1, 'c2'), broadcast(900, 'n1', 2, 'c2')],
  })
  const broadcastAgain = (plan: Plan) => {
    const body = { type: 'broadcast', message: 3 }
    return runSolution(
      advancePlan(applyAction(plan, { kind: 'request', node: 'n1', body, timeoutMs: 100 }), 100),
    )
  }

  it('can turn off the base loss', async () => {
    const branch = truncatePlan({ ...graded, loss: 1 }, 500)
    expect(getActiveFaults(branch, 500).loss).toBe(1)
    expect(
      getState(await broadcastAgain(applyAction(branch, { kind: 'loss', probability: 0 })), 'n2'),
    ).toEqual([3])
  })

  it('forgets the delivery overrides of later messages', async () => {
    const { trace } = await runSolution({ ...graded, deliveryDelays: { 'n1>n2#1': [], 'n1>n2#2': [] } })
    expect(getState(await broadcastAgain(branchFromTrace(trace, 500)), 'n2')).toEqual([3])
  })

  it('keeps faults active instead of ending them on schedule', () => {
    const faults: Plan['faults'] = [
      { kind: 'crash', node: 'n1', at: 200, restartAt: 600 },
      { kind: 'pause', node: 'n2', from: 200, to: 600 },
      { kind: 'clock-step', node: 'n2', at: 300, stepMs: 5 },
      { kind: 'clock-step', node: 'n2', at: 500, stepMs: 70 },
    ]
    const branch = advancePlan(truncatePlan({ ...graded, faults, skew: { n2: 10 } }, 500), 1000)
    expect(getActiveFaults(branch, branch.until)).toMatchObject({
      nodeStates: { n1: 'crashed', n2: 'paused' },
      clockOffsets: { n1: 0, n2: 15 },
    })
  })
})

it("doesn't show 3.2's check_acks as a node's last request", async () => {
  const { grader, runSolution } = getTask('3.2')
  const run = await runSolution(advancePlan(createPlaygroundPlan(grader, { seed: 1 }), 2000))
  expect(run.requests().at(-1)?.request.type).toBe('check_acks')
  const details = renderSelectedNode(createLiveViewer(run.trace, 2000), plainStyle(200)).join()
  expect(details).toContain('tree_info')
  expect(details).not.toContain('check_acks')
})
