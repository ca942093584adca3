import { describe, expect, it } from 'vitest'
import { listCompletions } from '../../lib/cli/commands/completion/candidates.ts'
import { commands } from '../../lib/cli/commands.ts'
import { serializePlanFile } from '../../lib/playground/play/plan-file.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir, programPath } from './workbench.ts'

const plan: Plan = {
  scenario: 'playground',
  seed: 1,
  nodes: ['n1', 'n2'],
  topology: { n1: ['n2'], n2: ['n1'] },
  latency: { kind: 'constant', ms: 10 },
  faults: [{ kind: 'partition', name: 'halves', from: 1, to: 1000, links: [{ from: ['n1'], to: ['n2'] }] }],
  operations: [{ at: 100, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 7 } }],
  observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
  contract: { broadcast: { message: 'value' } },
  until: 7000,
}

const cwd = createTempDir({
  'partition.plan.json': serializePlanFile({ task: '1.1', plan }),
  'plans/short.plan.json': serializePlanFile({ task: '1.1', plan: { ...plan, until: 1500 } }),
  'copies.plan.json': serializePlanFile({
    task: '1.1',
    plan: {
      ...plan,
      operations: [100, 200].map((at) => ({
        at,
        client: 'c1',
        node: 'n1',
        body: { type: 'broadcast', message: at },
        copies: { constructor: 'constructor', toString: 'type', message: 'valueOf' },
      })),
    },
  }),
  'reads.plan.json': serializePlanFile({
    task: '1.1',
    plan: {
      ...plan,
      operations: [100, 200, 300, 400, 500, 600].map((at) => ({
        at,
        client: 'c1',
        node: 'n1',
        body: { type: 'read' },
      })),
    },
  }),
  'bad.plan.json': serializePlanFile({ task: '1.1', plan: { ...plan, until: -1 } }),
  'throws.ts': `export default function (node) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('broadcast', () => { console.log('last words'); throw new Error('boom') })
}`,
  'rejects.ts': `export default function (node) {
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('broadcast', () => { throw node.error(10, 'Not written yet.') })
}`,
  'unreadable.ts': 'export default function () {}',
  'broken.ts': 'export default function ( {',
})
const floods = programPath('1.1', 'solution.ts')
const retries = programPath('1.5', 'variants/batched-acks.ts')

describe.concurrent('a plan file', () => {
  it.each([
    ['partition', floods, 1, /n1 can't send to n2.*broadcast 7 at n1.*heals.*didn't converge.* n2/],
    ['partition', retries, 0, /n2 learns 7.*replicas agree/],
    ['copies', retries, 0, /n2 learns 100, 200.*replicas agree/],
    ['reads', floods, 0, /100 ms 6 requests, until 600 ms.*1 s Heal.*7 s The plan ends/],
    ['plans/short', floods, 0, /differ so far/],
    ['partition', 'throws.ts', 1, /last words.*failed with an error.*throws\.ts:3:\d+: Error: boom/],
    [
      'partition',
      'rejects.ts',
      1,
      /✗ 1.1 Your program rejected every write.*replied to 1 request with an error.*Not written yet/,
    ],
    ['partition', 'unreadable.ts', 1, /Can't read the state of n1/],
    ['partition', 'broken.ts', 1, /does not build/],
  ])('%s is replayed with %s', async (name, file, code, output) => {
    const result = await runWorkbench(['replay', `${name}.plan.json`, '--file', file, '--logs'], { cwd })
    expect(result).toMatchObject({ code, stderr: '' })
    expect(collapseWhitespace(result.stdout)).toMatch(output)
  })

  it('is drawn by --diagram', async () => {
    const result = await runWorkbench(['replay', 'partition.plan.json', '--diagram', '--file', floods], {
      cwd,
    })
    expect(result).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/─ broadcast 7 \(partitioned\) ─+▶×/),
    })
  })

  it('is a usage error if it is invalid', async () => {
    const result = await runWorkbench(['replay', 'bad.plan.json', '--file', floods], { cwd })
    expect(result).toMatchObject({ code: 2, stdout: '', errorCode: 'invalid-plan-file' })
  })
})

it('completion offers plan files, and falls back to paths', async () => {
  const complete = async (word: string) =>
    (await listCompletions(commands, ['replay', word], cwd)).map((line) => line.split('\t')[0])
  expect(await complete('p')).toContain('partition.plan.json')
  expect(await complete('plans/')).toContain('plans/short.plan.json')
  expect(await complete('pla')).toEqual([':0'])
})
