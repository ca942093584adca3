import { assert, expect, it } from 'vitest'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { evaluateRun, listFailedResults } from '../../../lib/grading/evaluate/evaluate.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { partition, partitionInHalf } from '../../../lib/rules/scenarios/partitions.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { plainStyle } from '../../render/style.ts'
import { loadTask, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'

// Each program runs on a small failing plan, because grading and shrinking it would take much longer.

const harness = await setUpHarness()

/** Returns a function that draws Why, by default in the rows that it has at 80×24. */
async function explain(
  name: string,
  overrides: Partial<Plan> & { scenario: string },
  source = readProgram(name),
) {
  const { task, grader } = await loadTask(name.slice(0, 3))
  const { contract, observe, replicas } = buildScenarioPlan(grader, overrides.scenario, 1001)
  assert(observe && replicas)
  const shrunkFrom = { nodes: 9, requests: 9, faults: 9, messages: 9 }
  const [trace] = await harness.run(
    source,
    createPlan({ contract, observe, replicas, shrunkFrom, ...overrides }),
  )
  assert(trace)
  const run = new Run(trace)
  const [check] = listFailedResults(evaluateRun(grader, run), task.number)
  const recording = await recordCode(harness.sandbox, await harness.bundle(source), trace, {
    auditsWrites: true,
  })
  assert(check && recording.kind === 'recorded')
  const explanation = explainFailure(check, run, { recording })
  return (height = 20) => renderExplanation(explanation, plainStyle(80), { height }).join('\n')
}

const send = (at: number, node: string, body: Body) => ({ at, client: `c${at}`, node, body })

it('shows the writes that postponed a timer, and counts those that a shorter view omits', async () => {
  const draw = await explain('3.2-one-timer-for-all-values', {
    scenario: 'steady-load',
    nodes: ['n1', 'n2', 'n3'],
    faults: [{ kind: 'crash', node: 'n1', at: 1100 }],
    operations: [1200, 1400, 1900, 2400, 2600].map((at) => broadcast(at, 'n2', at)),
  })
  const countShown = (screen: string) => screen.match(/c1 broadcast \d+ to n2/g)?.length ?? 0
  expect(draw(36)).toContain('n1 crashed')
  expect(countShown(draw(36))).toBe(5)
  const omitted = [...draw(15).matchAll(/[↑↓] (\d) request/g)].map(([, count]) => Number(count))
  expect(omitted).not.toEqual([])
  expect(omitted.reduce((sum, count) => sum + count, countShown(draw(15)))).toBe(5)
})

it('shows the batch that overtook the ignored one', async () => {
  const draw = await explain('4.1-overtaken-batch-called-stale', {
    scenario: 'backlog',
    deliveryDelays: { 'n1>n2#1': [30] },
    operations: [1111, 2222].map((element, index) => send(100 + index, 'n1', { type: 'add', element })),
  })
  expect(draw()).toMatch(/210 ms.*batch seq=2.*230 ms.*batch seq=1/s)
  expect(draw()).toContain('lastSeq.get(src) = 2')
  expect(draw()).not.toContain('lastSeq = ')
})

const twoWrites = {
  scenario: 'partitioned-line',
  topology: { n1: ['n2'], n2: ['n1'] },
  operations: [broadcast(100, 'n1', 1111), broadcast(150, 'n1', 2222)],
}

it('opens on the sender that gave up on a value that arrived early, and then shows the rejection', async () => {
  const draw = await explain('1.5-gap-treated-as-final', {
    ...twoWrites,
    deliveryDelays: { 'n1>n2#1': [] },
  })
  expect(draw(36)).toMatch(/n2 got 2222 ahead of 1111.*▸[^\n]*results.*n1 never sent 2222 to n2 again/s)
  expect(draw(Infinity).match(/(?<=^─ )n\d handles \w+/gm)).toEqual([
    'n1 handles results',
    'n2 handles items',
  ])
})

it('opens on the receiver of a value that arrived early, if it answered as it does for a stored one', async () => {
  const name = '1.5-gap-treated-as-final'
  const alwaysAcks = readProgram(name).replace("seq > want ? 'early' : 'stored'", "'stored'")
  const draw = await explain(name, { ...twoWrites, deliveryDelays: { 'n1>n2#1': [] } }, alwaysAcks)
  expect(draw(Infinity)).not.toContain('never sent')
  expect(draw(Infinity)).toMatch(
    /n2 got 2222 ahead of 1111.*─ n2 handles items from n1.*─ n1 handles results from n2/s,
  )
})

it("shows how the sender took the answer to a value that wasn't stored, even if it arrived in order", async () => {
  const name = '1.5-gap-treated-as-final'
  const rejectsWhileBusy = readProgram(name).replace('seq === want', 'seq === want && seen.size === 0')
  const draw = await explain(name, twoWrites, rejectsWhileBusy)
  expect(draw(Infinity)).not.toContain('ahead of')
  expect(draw(Infinity)).toMatch(/─ n2 handles items from n1.*─ n1 handles results from n2/s)
})

it('shows the lost ack, and the second delivery that it caused', async () => {
  const draw = await explain('4.5-duplicate-sampled-again', {
    scenario: 'replicas-5-loss',
    deliveryDelays: { 'n2>n1#1': [] },
    operations: [
      send(100, 'n1', { type: 'bench_write', key: 'k4', value: 1111 }),
      send(7000, 'n2', { type: 'bench_report' }),
    ],
  })
  expect(draw(36)).toMatch(/delta_ok \(lost\).*410 ms.*same content as at 210 ms/s)
  // The comparison is in a helper, behind the condition that let the duplicate through.
  expect(draw(Infinity)).toMatch(/─ n2 handles delta from n1 at 410 ms.*▌ const beats/s)
})

it('shows a timer inside the function that set its variable', async () => {
  const draw = await explain('3.2-waits-only-for-neighbors', {
    scenario: 'steady-load',
    nodes: ['n1', 'n2', 'n3'],
    faults: [{ kind: 'crash', node: 'n1', at: 1100 }],
    operations: [broadcast(1200, 'n3', 1111)],
  })
  expect(draw()).toMatch(/─ n3's timer fires.*const pending.*▌ +for/s)
})

it('says that a fallback was due 2 s after the broadcast, not at the end of the run', async () => {
  const nodes = ['n1', 'n2', 'n3']
  const draw = await explain('3.2-waits-only-for-neighbors', {
    scenario: 'steady-load',
    nodes,
    faults: [{ kind: 'crash', node: 'n1', at: 1100 }],
    operations: [
      ...nodes.map((node) => send(1000, node, { type: 'tree_info' })),
      broadcast(1200, 'n3', 1111),
    ],
  })
  expect(draw()).toContain('directly to n2 by 3.2 s')
})

it("shows the write that didn't change the variable that a timer tests", async () => {
  const draw = await explain('4.1-changed-flag-overwritten', {
    scenario: 'backlog',
    operations: [send(100, 'n1', { type: 'merge', elements: [1111, 1111] })],
  })
  expect(draw(36)).toMatch(
    /─ n1's timer fires.*─ n1 handles merge from c1.*▌ +changed = !.*▌ +if \(changed\)/s,
  )
})

it('shows the whole reply that left a value out, below the timer that only asks', async () => {
  const draw = await explain('3.3-offset-skips-withheld', {
    scenario: 'long-partition',
    until: 20_000,
    deliveryDelays: { 'n1>n2#1': [] },
    operations: [broadcast(100, 'n1', 1111)],
  })
  expect(draw(36)).toMatch(/─ n1 handles pull from n2.*▌ +next: arrivals\.length/s)
})

it("shows the round that left a key out, rather than the sender's merge of what it already had", async () => {
  const draw = await explain('4.3-gossips-two-keys', {
    scenario: 'in-flight',
    until: 7000,
    observe: {
      ...buildScenarioPlan((await loadTask('4.3')).grader, 'in-flight', 1001).observe,
      keys: ['x', 'y', 'z'],
    } as Plan['observe'] & {},
    operations: ['x', 'y', 'z'].map((key, index) =>
      send(100 + index, 'n1', { type: 'write', key, value: 1111 * (index + 1) }),
    ),
  })
  expect(draw()).toMatch(/─ n1's timer fires.*slice\(0, 2\)/s)
})

it('keeps the timer that outlasts the deadline, and each partition that dropped the value', async () => {
  const nodes = ['n1', 'n2']
  const draw = await explain('1.5-uncapped-backoff', {
    scenario: 'generated',
    topology: { n1: ['n2'], n2: ['n1'] },
    until: 72_000,
    faults: [
      partition('first', 1000, 53_000, partitionInHalf(nodes)),
      partition('second', 54_000, 65_000, partitionInHalf(nodes)),
    ],
    operations: [broadcast(2000, 'n2', 1111)],
  })
  // The tenth attempt is the last before the heal, and it backs off for 100 ms × 2⁹.
  expect(draw()).toMatch(/healed at 53.*healed at 65.*n2 set a timer of 51\.2 s.*lacks 1111/s)
})

it("keeps a lost message's arrow if its remark has no room", async () => {
  const draw = await explain('1.5-sync-only-when-changed', {
    scenario: 'one-way',
    topology: { n1: ['n2'], n2: ['n1'] },
    faults: [partition('halves', 1000, 3000, partitionInHalf(['n1', 'n2']))],
    operations: [broadcast(1100, 'n1', 1111)],
  })
  expect(draw(16)).toContain('(partitioned)')
  expect(draw(16)).not.toContain('earlier')
})

it('takes one row for a remove, and names neither add if it left one of two', async () => {
  const draw = await explain('5.3-first-tag', {
    scenario: 'partition',
    until: 15_000,
    operations: [
      send(100, 'n1', { type: 'add', element: 1111 }),
      send(101, 'n2', { type: 'add', element: 1111 }),
      send(7000, 'n1', { type: 'remove', element: 1111 }),
    ],
  })
  expect(draw(36).match(/to remove 1111/g)).toHaveLength(1)
  expect(draw(36)).toMatch(/expected +absent +observed by a remove/)
})

it('opens on the code of the read that it points to, and then shows the write', async () => {
  const write = (at: number, client: string, context: Record<string, number>) => ({
    ...send(at, 'n1', { type: 'vv_write', key: 'cart', value: at, context }),
    client,
  })
  const draw = await explain('4.4-context-last-wins', {
    scenario: 'script-vv',
    nodes: ['n1'],
    operations: [
      write(100, 'c1', {}),
      write(200, 'c1', { c1: 1 }),
      write(300, 'c2', { c1: 1 }),
      send(400, 'n1', { type: 'vv_read', key: 'cart' }),
    ],
  })
  expect(draw(Infinity)).toMatch(/▸ +400 ms.*─ n1 handles vv_read.*─ n1 handles vv_write/s)
})
