import { assert, describe, expect, it } from 'vitest'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { evaluateRun, listFailedResults } from '../../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { partition, partitionBetween } from '../../../lib/rules/scenarios/partitions.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { loadTask, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'

const harness = await setUpHarness()

/** Explains a small failing run. `handled` has each message whose handler's code is shown, and `arrows` each one that's drawn. */
async function explain(
  name: string,
  overrides: Partial<Plan> & { scenario: string },
  source = readProgram(name),
) {
  const { task, grader } = await loadTask(name.slice(0, 3))
  const { contract, observe, replicas } = buildScenarioPlan(grader, overrides.scenario, 1001)
  assert(observe && replicas)
  const plan = createPlan({ contract, observe, replicas, until: 7000, ...overrides })
  const [trace] = await harness.run(source, plan)
  assert(trace)
  const run = new Run(trace)
  const [check] = listFailedResults(evaluateRun(grader, run), task.number)
  const recording = await recordCode(harness.sandbox, await harness.bundle(source), trace, {})
  assert(check && recording.kind === 'recorded')
  const { events, opensOn } = explainFailure(check, run, { recording })
  const describe = ({ eventId = -1 }: { eventId?: number | undefined }) => {
    const event = trace.events[eventId]
    const sent = event && 'message' in event ? run.index.sent[event.message]?.event : undefined
    return sent ? `${sent.body.type} ${sent.src}>${sent.dest}` : []
  }
  const calls = events[opensOn]?.calls ?? []
  return {
    arrows: events.filter(({ arrow }) => arrow).flatMap(describe),
    dropped: events.filter(({ arrow }) => arrow?.outcome === 'dropped').flatMap(describe),
    changes: events.flatMap(({ changes }) => changes.map(({ text }) => text)),
    handled: calls.flatMap(describe),
    accused: events.flatMap(({ kind, node }) => (kind === 'missing' ? node : [])),
    opensOnNode: calls[0]?.node,
  }
}

const send = (at: number, body: Body) => ({ at, client: `c${at}`, node: 'n1', body })
const value = {
  scenario: 'pair',
  topology: { n1: ['n2'], n2: ['n1'] },
  operations: [broadcast(300, 'n1', 1111)],
}
const removal = {
  scenario: 'in-flight',
  operations: [send(100, { type: 'add', element: 1111 }), send(900, { type: 'remove', element: 1111 })],
}
const write = { scenario: 'partition', operations: [send(100, { type: 'write', key: 'x', value: 1111 })] }
const count = {
  scenario: 'increments',
  operations: [100, 900].map((at) => send(at, { type: 'add', delta: 1 })),
}

it.each([
  ['1.3-pull-inverted', value, ['pull', 'pull_ok']],
  ['1.3-push-acks-never-stores', value, ['gossip', 'gossip_ok']],
  ['1.3-pull-silent', value, ['have']],
  ['4.2-shared-cursor', removal, ['pull', 'pull_ok']],
  ['5.3-pull-tags', removal, ['pull', 'pull_ok']],
  ['5.5-pull-versions', count, ['pull', 'pull_ok']],
])('%s shows an exchange in each direction, and its handler once', async (name, plan, types) => {
  const { arrows, handled } = await explain(name, plan)
  const bothWays = (type = '') => [`${type} n1>n2`, `${type} n2>n1`]
  expect(arrows).toEqual(expect.arrayContaining(types.flatMap(bothWays)))
  expect(handled.filter((message) => bothWays(types[0]).includes(message))).toHaveLength(1)
})

it('shows only the exchange that brought the value, if the node ignored it', async () => {
  const source = readProgram('1.3-pull-inverted')
    .replace('theirs.has(v)', '!theirs.has(v)')
    .replace('of reply.missing', 'of []')
  const { arrows, handled } = await explain('1.3', value, source)
  expect(arrows).toEqual(['pull n2>n1', 'pull_ok n1>n2'])
  expect(handled[0]).toBe('pull_ok n1>n2')
})

it('shows the exchange that moved a cursor past the value', async () => {
  const { changes } = await explain('1.5-cursor-offbyone', { ...value, scenario: 'one-way' })
  expect(changes).toContain('cursors.n1 = 1')
})

/** Makes every reply late from the plan's last request on. */
function shortenTimeouts(name: string, { operations }: Pick<Plan, 'operations'>): string {
  const timeoutMs = `performance.now() < ${operations.at(-1)?.at} - 50 ? 1000 : 1`
  return readProgram(name)
    .replace('node.rpc(', 'rpc(')
    .replace(
      /export default.*/,
      `$&\n  const rpc = (peer, body) => node.rpc(peer, body, { timeoutMs: ${timeoutMs} })`,
    )
}

it.each([
  ['1.3-pull-inverted', value],
  ['4.2-shared-cursor', removal],
  ['4.3-versions-haskey', write],
  ['5.3-pull-tags', removal],
  ['5.5-pull-versions', count],
])('%s opens on a request whose reply comes after its timeout', async (name, plan) => {
  const { arrows, dropped, opensOnNode } = await explain(name, plan, shortenTimeouts(name, plan))
  expect(arrows.slice(-2)).toEqual(['pull n2>n1', 'pull_ok n1>n2'])
  expect(dropped).toEqual(['pull_ok n1>n2'])
  expect(opensOnNode).toBe('n2')
})

it('opens on a push whose late acks keep the next value in the queue', async () => {
  const operations = [broadcast(100, 'n1', 2222), broadcast(300, 'n1', 1111)]
  const { dropped, accused, opensOnNode } = await explain('1.5-acks-after-the-timeout', {
    ...value,
    scenario: 'one-way',
    operations,
  })
  expect({ dropped, accused, opensOnNode }).toEqual({
    dropped: ['push_ok n2>n1'],
    accused: ['n1'],
    opensOnNode: 'n1',
  })
})

it.each([
  ['4.2-shared-cursor', removal],
  ['5.3-pull-tags', removal],
  ['5.5-pull-versions', count],
])('%s shows how the stale node handled its reply', async (name, plan) => {
  expect((await explain(name, plan)).handled).toContain('pull_ok n1>n2')
})

it("opens on the node that stopped asking, although its peer's requests list the value", async () => {
  const deliveryDelays = { 'n2>n1#1': [] }
  const { arrows, opensOnNode } = await explain('1.3-pull-stuck-flag', { ...value, deliveryDelays })
  expect(arrows).toContain('pull n1>n2')
  expect(opensOnNode).toBe('n2')
})

it("doesn't say that a node stopped asking if its requests are only lost", async () => {
  const faults = [{ kind: 'loss' as const, from: 200, to: 7000, probability: 1 }]
  expect((await explain('1.3-pull-inverted', { ...value, faults })).accused).not.toContain('n2')
})

it('shows one direction if only the node with the value sends requests', async () => {
  const source = readProgram('1.3-push-acks-never-stores').replace('if (peer)', 'if (peer && seen.size > 0)')
  const { arrows, handled } = await explain('1.3', value, source)
  expect([new Set(arrows), handled]).toEqual([new Set(['gossip n1>n2']), ['gossip n1>n2']])
})

it("doesn't take a node with nothing to push for one that stopped asking", async () => {
  // Only n2 pushes, and only once. Acks list the values that they received.
  const source = readProgram('1.3-push-acks-never-stores')
    .replace('=> seen.has(value)', '=> !seen.has(value)')
    .replace('let neighbors', 'let pushes = 0, neighbors')
    .replace('if (peer)', "if (node.id === 'n2' && seen.size > 0 && pushes++ === 0)")
  const operations = [broadcast(100, 'n2', 2222), broadcast(900, 'n1', 1111)]
  const { opensOnNode } = await explain('1.3', { ...value, operations }, source)
  expect(opensOnNode).toBe('n1')
})

it('shows the hop at which a late value waited longest, instead of the last one', async () => {
  const { arrows, opensOnNode } = await explain('1.5-uncapped-backoff', {
    scenario: 'partitioned-line',
    nodes: ['n1', 'n2', 'n3', 'n4'],
    topology: { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2', 'n4'], n4: ['n3'] },
    faults: [partition('halves', 0, 27_000, partitionBetween(['n1', 'n2'], ['n3', 'n4']))],
    operations: [broadcast(100, 'n1', 1111)],
    until: 70_000,
  })
  expect(arrows.filter((arrow) => arrow.endsWith('n2>n3'))).toHaveLength(2)
  expect(opensOnNode).toBe('n2')
})

it('shows the node that was slow to ask, if a late value was pulled', async () => {
  const { opensOnNode } = await explain('1.3-pull-serial', {
    ...value,
    faults: [{ kind: 'loss', from: 200, to: 5290, probability: 1 }],
    until: 9000,
  })
  expect(opensOnNode).toBe('n2')
})

it('shows the node that withheld a late value from earlier pulls', async () => {
  const source = readProgram('1.3-pull-inverted').replace(
    'theirs.has(v)',
    '!theirs.has(v) && performance.now() > 6500',
  )
  expect((await explain('1.3', { ...value, until: 9000 }, source)).opensOnNode).toBe('n1')
})

describe('in a design that only pushes', () => {
  const afterPushes = { ...value, operations: [broadcast(100, 'n2', 2222), broadcast(2000, 'n1', 1111)] }
  const blamesHolder = { accused: ['n1'], opensOnNode: 'n1' }

  it("doesn't blame the node that waits for the end of its own rounds", async () => {
    expect(await explain('1.3-pushes-only-if-empty', afterPushes)).toMatchObject(blamesHolder)
  })

  it("doesn't blame it for a push of its own that was lost", async () => {
    const faults = [partition('halves', 250, 1000, partitionBetween(['n1'], ['n2']))]
    expect(await explain('1.3-pushes-only-if-empty', { ...afterPushes, faults })).toMatchObject(blamesHolder)
  })

  it("doesn't take a push that its own push set off for an answer", async () => {
    // As when a batch fills up, n1 sends its first value only when n2's first push arrives.
    const source = readProgram('1.3-pushes-only-if-empty')
      .replace('seen.size === 0', "node.id === 'n2'")
      .replace(
        'seen.add(value)',
        "seen.add(value)\n if (node.id === 'n1' && node.now() < 250) node.send('n2', { type: 'push', values: [...seen] })",
      )
      .replace('node.now()', '(node.now() - start)')
      .replace('let rounds = 0', 'let rounds = 0; const start = node.now()')
    const operations = [broadcast(50, 'n1', 3333), ...afterPushes.operations]
    const explained = await explain('1.3-pushes-only-if-empty', { ...afterPushes, operations }, source)
    expect(explained).toMatchObject(blamesHolder)
  })

  it('blames the holder of a write, too', async () => {
    const operations = [
      { ...send(100, { type: 'write', key: 'y', value: 2222 }), node: 'n2' },
      send(900, { type: 'write', key: 'x', value: 1111 }),
    ]
    expect(await explain('4.3-pushes-only-if-empty', { scenario: 'partition', operations })).toMatchObject(
      blamesHolder,
    )
  })
})
