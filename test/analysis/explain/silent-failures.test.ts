import { assert, expect, it } from 'vitest'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { evaluateRun, listFailedResults } from '../../../lib/grading/evaluate/evaluate.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { partition, partitionBetween } from '../../../lib/rules/scenarios/partitions.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { plainStyle } from '../../render/style.ts'
import { loadTask, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'
import { listEventLines } from './shown-lines.ts'

// Each program runs on a small failing plan, because grading and shrinking it would take much longer.

const harness = await setUpHarness()

/** Explains the plan's first failed check, or the first that failed for `reason`. */
async function explain(
  name: string,
  {
    reason,
    source = readProgram(name),
    ...overrides
  }: Partial<Plan> & { scenario: string; reason?: string; source?: string },
) {
  const { task, grader } = await loadTask(name.slice(0, 3))
  const { contract, observe, replicas } = buildScenarioPlan(grader, overrides.scenario, 1001)
  assert(observe)
  const shrunkFrom = { nodes: 9, requests: 9, faults: 9, messages: 9 }
  const [trace] = await harness.run(
    source,
    createPlan({ contract, observe, ...(replicas && { replicas }), shrunkFrom, ...overrides }),
  )
  assert(trace)
  const run = new Run(trace)
  const check = listFailedResults(evaluateRun(grader, run), task.number).find(
    (failed) => reason === undefined || failed.reason === reason,
  )
  const recording = await recordCode(harness.sandbox, await harness.bundle(source), trace, {
    auditsWrites: true,
  })
  assert(check && recording.kind === 'recorded')
  const explanation = explainFailure(check, run, { recording })
  return { check, explanation, blamed: explanation.events[explanation.opensOn] }
}

const send = (at: number, node: string, body: Body) => ({ at, client: `c${at}`, node, body })

it('opens on the reply to a send that had the missing value', async () => {
  const { blamed } = await explain('2.4-return-to-send', {
    scenario: 'same-size',
    operations: [broadcast(1900, 'n1', 1111)],
  })
  const line = blamed?.calls?.[0]?.functions
    .flatMap(({ lines }) => lines)
    .find(({ text }) => text.includes("return { type: 'all'"))
  expect(line?.notes[0]).toMatch(/discarded: n2 .* rpc/)
})

it.each([
  ['echoes the value to its sender', "{ type: 'gossip_ok', message }"],
  ['has a getter that throws', '{ get type() { throw new Error() } }'],
])('ignores a discarded reply that %s', async (_, reply) => {
  const { blamed } = await explain('1.1', {
    scenario: 'generated',
    source: `export default function (node) {
      const seen = []
      node.on('topology', () => ({ type: 'topology_ok' }))
      node.on('read', () => ({ type: 'read_ok', messages: seen }))
      node.on('broadcast', ({ message }) => {
        seen.push(message)
        node.send('n2', { type: 'gossip', message })
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', ({ message }) => {
        seen.push(message)
        return ${reply}
      })
    }`,
    topology: { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] },
    operations: [broadcast(100, 'n1', 1111)],
  })
  expect(listEventLines(blamed).find(({ text }) => text.includes(reply))?.notes).toEqual([])
})

const addAndRemove = [
  send(100, 'n1', { type: 'add', element: 1111 }),
  send(6000, 'n1', { type: 'remove', element: 1111 }),
]

it.each(['4.2', '5.3'])(
  "blames the timer that didn't send a removal in %s, although other nodes gossip",
  async (task) => {
    const { blamed, explanation } = await explain(`${task}-silent-when-empty`, {
      scenario: 'partition',
      nodes: ['n1', 'n2', 'n3'],
      until: 12_000,
      operations: addAndRemove,
    })
    expect(blamed?.calls?.[0]).toMatchObject({ node: 'n1', title: expect.stringContaining('timer') })
    expect(explanation.events.filter(({ arrow, at }) => arrow && at > 6000)).toEqual([])
  },
)

it('blames the receiver of a removal that was sent', async () => {
  const source = readProgram('4.2-silent-when-empty')
    .replace('=== 0', '< 0')
    .replace('removed.merge(remove_set)', '')
  const { blamed } = await explain('4.2', {
    source,
    scenario: 'partition',
    until: 12_000,
    operations: addAndRemove,
  })
  expect(blamed?.node).toBe('n2')
})

it.each([
  ['n1', 'n2'],
  ['n2', 'n1'],
])('blames %s for a merge law if it kept a removed element', async (wrong, right) => {
  const add = { type: 'add', element: 'b' }
  const remove = { type: 'merge', add_set: [], remove_set: ['b'] }
  const { blamed, explanation } = await explain('4.2', {
    source: readProgram('4.2-silent-when-empty').replace(
      'merge(remove_set)',
      'merge(remove_set.filter((x) => added.has(x)))',
    ),
    scenario: 'permutations',
    reason: 'not-commutative',
    until: 150,
    operations: [
      send(10, wrong, remove),
      send(20, wrong, add),
      send(30, right, add),
      send(40, right, remove),
    ],
  })
  expect(blamed).toMatchObject({ node: wrong, calls: [{ node: wrong }, { node: wrong }] })
  // This sentence is too long for n2's lane, so it starts in n1's.
  expect(renderExplanation(explanation, plainStyle(80)).join('\n')).toMatch(/ms +n2 applied merge/)
})

it.each(['4.3-tie-with-own-id', '4.3-restamp-node'])(
  'shows a stored ts in a tie, and the node ID that each value was written with: %s',
  async (name) => {
    const merge = (at: number, value: string, node: string) =>
      send(at, 'n1', { type: 'kv_merge', entries: { t: { value, ts: 1007, node } } })
    const { blamed } = await explain(name, {
      scenario: 'script',
      nodes: ['n1'],
      operations: [
        merge(500, 'other', 'n3'),
        merge(520, 'zzz', 'n2'),
        send(530, 'n1', { type: 'kv_read', key: 't' }),
      ],
    })
    expect(blamed?.comparison?.rows).toEqual([
      { role: 'had', value: 'other', ts: 1007, node: 'n3' },
      { role: 'received', value: 'zzz', ts: 1007, node: 'n2', reason: 'loses-tie' },
      { role: 'expected', value: 'other', ts: 1007, node: 'n3' },
      { role: 'has', value: 'zzz', ts: 1007, node: 'n2' },
    ])
  },
)

it('shows the ts that a node stored, if the value was written with another', async () => {
  const merge = (at: number, value: string, ts: number) =>
    send(at, 'n1', { type: 'kv_merge', entries: { t: { value, ts, node: 'n2' } } })
  const { blamed } = await explain('4.3-restamp-node', {
    source: readProgram('4.3-restamp-node').replace('...e, node: node.id', '...e, ts: e.ts - 5'),
    scenario: 'script',
    reason: 'wrong-entry',
    nodes: ['n1'],
    operations: [
      merge(500, 'new', 1007),
      merge(520, 'old', 1006),
      send(530, 'n1', { type: 'kv_read', key: 't' }),
    ],
  })
  expect(blamed?.comparison?.rows.map(({ ts }) => ts)).toEqual([1002, 1006, 1007, 1001])
  expect(blamed?.comparison?.rows[1]).not.toHaveProperty('reason')
})

it('reports the balance that the rejecting call left', async () => {
  const { check } = await explain('5.4-transfer-signs.js', {
    scenario: 'hot-node',
    reason: 'rejected-with-seats-left',
    operations: [
      send(0, 'n1', { type: 'open', seats: 1 }),
      send(1, 'n2', { type: 'open', seats: 1 }),
      send(100, 'n2', { type: 'buy' }),
    ],
  })
  expect(check.steps?.map(({ text }) => text)).toContain('Seats left: 2 on n1 and -1 on n2.')
})

it('names the broken link behind a high lag', async () => {
  const { check } = await explain('4.5-star-direct-only', {
    scenario: 'lag',
    nodes: ['n1', 'n2', 'n3'],
    faults: [partition('link', 100, 7000, partitionBetween(['n1'], ['n3']))],
    operations: [send(6000, 'n3', { type: 'bench_report' })],
  })
  expect(check.message).toContain('link between n1 and n3')
})
