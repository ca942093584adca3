import { describe, expect, it } from 'vitest'
import { Run } from '../../../lib/grading/checks/run.ts'
import { type Step, step } from '../../../lib/grading/checks/steps.ts'
import { citeSources } from '../../../lib/grading/explain/cite-sources.ts'
import { runBundle } from '../../../lib/grading/grader/run-plans.ts'
import { runIdForPlan } from '../../../lib/grading/report/run-id.ts'
import type { Bundle } from '../../../lib/runtime/program/source-location.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()
harness.write(
  'forward.ts',
  `export function forward(node: any) {\n  node.send('n2', { type: 'gossip' })\n}\n`,
)
const bundle = await harness.bundle(`import { forward } from './forward.ts'
export default function (node: any) {
  node.on('broadcast', () => {
    forward(node)
    return { type: 'broadcast_ok' }
  })
  node.on('gossip', () => {
    node.now()
  })
}`)

/** Runs the plan, and returns the cited steps of a failed check that has these steps. */
async function citeSteps(
  bundle: Bundle,
  plan: Plan,
  getSteps: (trace: Trace) => Step[],
  replay = runIdForPlan('1.1', plan),
) {
  const { sandbox } = harness
  const [trace] = (await runBundle(sandbox, bundle, [plan])) as [Trace]
  expect(trace.end.kind).toBe('finished')
  const check = { id: '', name: '', status: 'failed', required: true, message: '', replay } as const
  const [cited] = await citeSources([{ ...check, steps: getSteps(trace) }], {
    task: '1.1',
    sandbox,
    bundle,
    trace,
  })
  return cited?.steps
}

/** Returns the citations for a check that has a step for each message event. */
async function cite(requests: number, replay?: string) {
  const plan = createPlan({ operations: Array.from({ length: requests }, () => broadcast(0, 'n1', 7)) })
  const getSteps = ({ events }: Trace) =>
    events.flatMap((event) =>
      'src' in event ? step.event(event, `${event.kind} ${event.src}>${event.dest}`) : [],
    )
  const steps = await citeSteps(bundle, plan, getSteps, replay)
  return steps?.flatMap(({ text, source }) => (source ? [[text, source.file, source.line]] : []))
}

describe('steps', () => {
  it('cite the line that sent or handled their message', async () => {
    expect(await cite(1)).toEqual([
      ['send c1>n1', 'program.ts', 4],
      ['deliver c1>n1', 'program.ts', 4],
      ['send n1>n2', 'forward.ts', 2],
      ['send n1>c1', 'program.ts', 5],
      ['deliver n1>n2', 'program.ts', 8],
    ])
  })

  it('cite nothing if they are about another run', async () => {
    expect(await cite(1, '1.1-other-s1')).toEqual([])
  })

  it('cite nothing in a large run', async () => {
    expect(await cite(400)).toEqual([])
  })
})

/** Returns the effect of a peer's message on n2, which has these declarations and this handler body on line 4. */
async function findEffect(declarations: string, handler: string, overrides: Partial<Plan> = {}) {
  const program = await harness.bundle(`export default function (node: any) {
  ${declarations}
  node.on('gossip', async ({ value }: any) => {
    ${handler}
  })
  node.on('broadcast', () => {
    node.send('n2', { type: 'gossip', value: 7 })
    return { type: 'broadcast_ok' }
  })
}`)
  const plan = createPlan({ operations: [broadcast(100, 'n1', 7)], ...overrides })
  const steps = await citeSteps(program, plan, (trace) =>
    new Run(trace).index.serverMessages.map((message) => step.received(message, 7)),
  )
  expect(steps?.[0]?.source).toBeDefined()
  return steps?.[0]?.effect
}

describe('the effect of a message', () => {
  it.each([
    ['const s = { n1: { got: 0 } }', 's.n1.got = 1', { path: ['s', 'n1', 'got'], from: '0', to: '1' }],
    ['const s = new Set()', 's.add(value)', { path: ['s'], to: '7', isMember: true }],
    ['const s = new Map()', "s.set('a', { log: [value] })", { path: ['s', 'a'], to: '{log: [7]}' }],
    ['let s: any', 's = { id: value }', { path: ['s'], from: 'undefined', to: 'Object' }],
    ['const s = [1, 2, 3]', 's.shift()', { path: ['s'], from: 'Array(3)', to: 'Array(2)' }],
  ])('is one change after `%s; %s`', async (declarations, handler, change) => {
    expect(await findEffect(declarations, handler)).toEqual({
      kind: 'changed',
      node: 'n2',
      changes: [change],
      omitted: 0,
    })
  })

  it('leaves out counters and changes that are about other values', async () => {
    const handler = 'count++; for (let key = 0; key < 9; key++) s.set(key, true)'
    expect(await findEffect('let count = 0; const s = new Map()', handler)).toMatchObject({
      changes: [{ path: ['s', '7'] }],
      omitted: 9,
    })
  })

  it.each([
    ['let max = 9', 'if (value > max) max = value'],
    ['const s = { max: 9 }', 's.max = Math.max(s.max, value)'],
    ['const s = new Map([[1, new Set([7])]])', 's.get(1)?.add(value)'],
  ])('is unchanged after `%s; %s`', async (declarations, handler) => {
    const lastLine = { file: 'program.ts', line: 4 }
    expect(await findEffect(declarations, handler)).toEqual({ kind: 'unchanged', node: 'n2', lastLine })
  })

  it.each([
    ['const s = new WeakMap()', 's.set(node, value)'],
    ['const s = new Uint8Array(9)', 's[value] = 1'],
    ['class S { static last = 0 }', 'S.last = value'],
    ['', 'node.last = value'],
    ['const create = (n: number) => () => n++; const next1 = create(0)', 'next1()'],
    ['let bump: any; node.after(1, () => { let n = 0; bump = () => n++ })', 'bump()'],
    ["let s = 'x'.repeat(300)", 's += value'],
    ['const s = Array(3000).fill(0)', 's[2500] = value'],
    ['let s = 0', 'await new Promise(() => {}); s = value'],
    ['let s = 0', 'setTimeout(() => { s = value }, 5)'],
    ['const s: any = undefined', 's?.a.add(value)'],
  ])('is unknown after `%s; %s`', async (declarations, handler) => {
    expect(await findEffect(declarations, handler)).toBeUndefined()
  })

  it("doesn't include a change that the observer's read made", async () => {
    const read =
      "const s = { reads: 0 }; node.on('read', () => ({ type: 'read_ok', messages: [], reads: s.reads++ }))"
    const observe = { request: { type: 'read' }, reply: 'read_ok', field: 'messages' }
    expect(await findEffect(read, 'node.now()', { observe })).toBeUndefined()
  })
})
