import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { validateSteps } from '../../lib/authoring/audit/verify-programs.ts'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { findCauseStep } from '../../lib/rules/checks/steps.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { expectFailure } from '../support/finding.ts'
import { locateProgram } from '../support/program-files.ts'
import { broadcast, createPlan } from '../support/run.ts'
import { buildScenarioPlan } from '../support/task-grading.ts'
import { createTempDir } from './workbench.ts'

// Programs whose reports once left out the message that showed the bug. Each runs on a small failing plan, because
// grading and shrinking them would take much longer.

const tasks = allTasks(loadTrack(findPackageRoot()))
const sandbox = new Sandbox(join(findPackageRoot(), 'dist'), 1)
afterAll(() => sandbox.close())

/** Returns the messages that the failure's steps point at, and the step that it highlights. */
async function explain(name: string, overrides: Partial<Plan> & { scenario: string }) {
  const folder = tasks.find(({ number }) => name.startsWith(number))?.folder ?? ''
  const { default: grader } = (await import(join(folder, 'grader', 'grader.ts'))) as { default: Grader }
  const file = join(createTempDir(), 'program.ts')
  copyFileSync(locateProgram(name), file)
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') throw new Error(bundled.error.message)
  const { contract, observe } = buildScenarioPlan(grader, overrides.scenario, 1001)
  const plan = createPlan({ contract, ...(observe && { observe }), seed: 1001, ...overrides })
  const traces: Trace[] = []
  await sandbox.run(bundled.bundle, [plan], (trace) => traces.push(trace))
  const run = new Run(traces[0] as Trace)
  const failed = evaluateRun(grader, run).findings.find(({ finding }) => finding.kind === 'fails')
  const { steps } = expectFailure(failed?.finding ?? { kind: 'holds' })
  expect(validateSteps(steps, run.trace)).toBeUndefined()
  expect(steps.length).toBeLessThanOrEqual(8)
  const messages = steps.flatMap(({ eventId = -1 }) => {
    const event = run.trace.events[eventId]
    const sent = event && 'message' in event ? run.index.sent[event.message] : undefined
    return sent
      ? { from: sent.event.src, to: sent.event.dest, ...sent.event.body, drop: sent.drops[0]?.reason }
      : []
  })
  return { messages, cause: findCauseStep(steps) }
}

const send = (at: number, node: string, body: Body) => ({ at, client: `c${at}`, node, body })

it('shows the ack that covered a gap', async () => {
  const links = [{ from: ['n1'], to: ['n2'] }]
  const { messages } = await explain('2.5-ack-jumps-gap', {
    scenario: 'partition',
    faults: [{ kind: 'partition', name: 'split', from: 500, to: 1900, links }],
    operations: [broadcast(1000, 'n1', 4242)],
  })
  expect(messages.slice(-2)).toMatchObject([
    { to: 'n2', values: [], drop: undefined },
    { to: 'n1', ack: 1 },
  ])
})

it('shows the lost tree copy and the lost request for it', async () => {
  const { messages, cause } = await explain('3.3-asks-only-once', {
    scenario: 'generated-crashes',
    deliveryDelays: { 'n1>n2#1': [], 'n2>n1#1': [] },
    operations: [broadcast(1000, 'n1', 4242)],
    until: 17_000,
  })
  expect(messages.filter(({ drop }) => drop)).toMatchObject([
    { type: 'tree_broadcast', to: 'n2' },
    { type: 'graft', from: 'n2', want: [expect.any(String)] },
  ])
  expect(messages.at(-1)).toMatchObject({ type: 'graft', want: [] })
  expect(cause?.node).toBe('n2')
})

const blockN2 = (writer: string) => ({
  scenario: 'replaced-list',
  operations: [
    send(500, 'n1', { type: 'partition', blocked: ['n2'] }),
    broadcast(800, writer, 4242),
    send(2000, 'n1', { type: 'heal' }),
  ],
})

it('shows a rejected message, and the block that caused it', async () => {
  const { messages, cause } = await explain('3.4-sent-means-delivered', blockN2('n2'))
  expect(messages).toContainEqual(expect.objectContaining({ to: 'n1', blocked: ['n2'] }))
  expect(messages).toContainEqual(expect.objectContaining({ type: 'gossip', drop: 'filter' }))
  expect(cause?.node).toBe('n2')
})

it('blames the node that stopped pulling', async () => {
  const { messages, cause } = await explain('3.4-loop-dies-on-timeout', blockN2('n1'))
  expect(messages).toContainEqual(expect.objectContaining({ type: 'tail', from: 'n2', drop: 'filter' }))
  expect(cause).toMatchObject({ kind: 'missing', link: { from: 'n2', to: 'n1' } })
})

it('shows both grants that had the same ID', async () => {
  const nodes = ['n1', 'n2', 'n3']
  const { messages, cause } = await explain('5.4-grant-ids-collide-across-donors', {
    scenario: 'hot-node',
    nodes,
    operations: [
      ...nodes.map((node, index) => send(index + 1, node, { type: 'open', seats: 3 })),
      ...[1000, 2000, 3000].map((at) => send(at, 'n3', { type: 'buy' })),
    ],
  })
  expect(messages.filter(({ type }) => type === 'borrow_ok')).toMatchObject([
    { from: 'n1', id: '1' },
    { from: 'n2', id: '1' },
  ])
  expect(cause?.node).toBe('n3')
})
