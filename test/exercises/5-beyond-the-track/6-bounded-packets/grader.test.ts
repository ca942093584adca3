import { assert, describe, expect, it } from 'vitest'
import type { Body, Json } from '#trace'
import { converges } from '../../../../exercises/5-beyond-the-track/6-bounded-packets/grader/checks.ts'
import { findOversizedMessage } from '../../../../exercises/5-beyond-the-track/6-bounded-packets/grader/explain.ts'
import grader from '../../../../exercises/5-beyond-the-track/6-bounded-packets/grader/grader.ts'
import {
  getWrites,
  listQuietIntervals,
} from '../../../../exercises/5-beyond-the-track/6-bounded-packets/grader/model.ts'
import { evaluateRun } from '../../../../lib/grading/evaluate/evaluate.ts'
import { createPlaygroundPlan } from '../../../../lib/playground/play/setup.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { planRuns } from '../../../../lib/rules/grader/planned-runs.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/5-beyond-the-track/6-bounded-packets/solution.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { setUpMutants } from '../../../support/mutants.ts'
import { rewriteReplies } from '../../../support/rewrite-replies.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'

const loadTask = await setUpMutants()

// biome-ignore format: one row per line
const bugs: [bug: string, check: string, scenario: string, file: string, from: string, to: string][] = [
  ['counts characters', 'convergence', 'long-values:2', 'solution.ts', 'new TextEncoder().encode(JSON.stringify(data))', 'JSON.stringify(data)'],
  ['uses a counter as its timestamp', 'protocol', 'few-packets', 'solution.ts', 'node.now() / 1000', '0'],
  ['keeps the entry that arrived last', 'convergence', 'partition', 'variants/scuttlebutt.js', 'compare(entry, current) > 0', 'true'],
  ['leaves timestamps out of its hashes', 'convergence', 'overwrites', 'solution.ts', '[entry.key, entry.ts, entry.node]', 'entry.key'],
  ['keeps a version in 8 bits', 'convergence', 'idle', 'variants/scuttlebutt.js', '(digest[self] ?? 0) + 1', '((digest[self] ?? 0) + 1) % 256'],
  ['takes an ack for any version of a key', 'convergence', 'overwrites', 'variants/acked-deltas.ts', 'pending && !beats(pending.entry, version)', 'pending'],
  ['bounds a range with whole keys', 'convergence', 'long-keys', 'variants/range-reconciliation.ts', "[...key].slice(0, 8).join('') + hash(key)", 'key'],
  ['announces a restart only once', 'restarts', 'restart', 'variants/acked-deltas.ts', 'node.every(heartbeatMs', 'node.after(1'],
  ['serves the largest backlog first', 'fairness', 'busy-writer', 'variants/scuttlebutt.js', 'queues.flatMap((queue) => queue[turn] ?? [])', 'queues.toSorted((a, b) => b.length - a.length).flat()'],
]

it.each(bugs)('a program that %s fails %s', async (_, id, scenario, file, from, to) => {
  const evaluations = await (await loadTask('5.6')).gradeMutant(file, from, to, scenario)
  const failed = evaluations.flatMap(({ findings }) =>
    findings.filter(({ finding }) => finding.kind === 'fails'),
  )
  expect(failed.map(({ check }) => check.id)).toContain(id)
})

it('blames a reply with the wrong ts, and not the replicas that go by the stored one', () => {
  const write = (node: string, value: number) => ({
    at: 100,
    client: `c${value}`,
    node,
    body: { type: 'write', key: 'x', value },
  })
  const plan = createPlaygroundPlan(grader, { nodes: 2, seed: 1 })
  const run = runPlan(
    rewriteReplies(solution, 'write', (reply) => ({ ...reply, ts: Number(Number(reply.ts).toFixed(3)) })),
    { ...plan, operations: [write('n1', 1), write('n1', 2), write('n2', 3)], until: 31_000 },
  )
  expect(applyRule(converges, run)).toMatchObject({ reason: 'misreported-timestamp' })
})

describe('a node that has the losing write', () => {
  const write = (at: number, node: string, value: number) => ({
    at,
    client: `c${value}`,
    node,
    body: { type: 'write', key: 'x', value },
  })
  const roundDown = (reply: Body) => ({ ...reply, ts: Math.floor(Number(reply.ts)) })
  const withWholeSeconds = (main: ProgramMain) =>
    rewriteReplies(rewriteReplies(main, 'write', roundDown), 'kv_read', roundDown)
  const isolated: ProgramMain = (node) => solution({ ...node, send() {} })
  const keepsFirstWrite: ProgramMain = (node) => {
    let first: Json | undefined
    const ts = node.now() / 1000 + 1
    node.on('write', ({ value }) => {
      first ??= value
      return { type: 'write_ok', ts }
    })
    node.on('kv_read', ({ key }) => {
      if (first === undefined || key !== 'x') throw node.error(20)
      return { type: 'kv_read_ok', key, value: first, ts }
    })
  }

  function explain(main: ProgramMain, operations: Plan['operations']) {
    const plan = { ...createPlaygroundPlan(grader, { nodes: 2, seed: 1 }), operations, until: 32_000 }
    const run = runPlan(withWholeSeconds(main), plan)
    const { message, steps } = expectFailure(applyRule(converges, run))
    return { message, writes: steps.map(({ text }) => text).filter((text) => text.includes(' wrote ')) }
  }

  // The playground's clocks start at 100 s.
  it('is told of the tie, if it orders writes by a finer clock than it reports', () => {
    const { message, writes } = explain(solution, [write(100, 'n2', 1), write(101, 'n1', 2)])
    expect(message).toContain('both replies had ts 100. The higher node ID wins, and "n2" > "n1".')
    expect(writes.toSorted()).toEqual([
      'c1 wrote "x" = 1 to n2 and got ts 100.',
      'c2 wrote "x" = 2 to n1 and got ts 100.',
    ])
  })

  it("is told that the later of one node's tied writes wins", () => {
    const { message } = explain(keepsFirstWrite, [write(100, 'n1', 1), write(200, 'n1', 2)])
    expect(message).toContain('n1 accepted both, so the later one wins.')
  })

  it('hears of no tie if the timestamps differ', () => {
    const { message } = explain(isolated, [write(100, 'n2', 1), write(1100, 'n1', 2)])
    expect(message).toMatch(/n2 had 1 at [\d.]+ s\.$/)
  })
})

it("doesn't count a slow repair as idle traffic", async () => {
  const task = await loadTask('5.6')
  const evaluations = await task.gradeMutant(
    'variants/scuttlebutt.js',
    'IntervalMs = 100',
    'IntervalMs = 1000',
    'idle',
  )
  const outcomes = evaluations.flatMap(({ findings }) =>
    findings.map(({ check, finding }) => [check.id, finding.kind]),
  )
  expect(Object.fromEntries(outcomes)).toMatchObject({ convergence: 'fails', idle: 'skipped' })
})

it.each([
  { design: 'sends its whole store', leafDepth: 0, failures: [['repair', ['repair']]] },
  { design: 'has only 16 buckets', leafDepth: 1, failures: [] },
])(
  'counts the entries, but not the steady digests, of a program that $design',
  async ({ leafDepth, failures }) => {
    const task = await loadTask('5.6')
    const evaluations = await task.gradeMutant(
      'solution.ts',
      'leafDepth = 2',
      `leafDepth = ${leafDepth}`,
      'one-key',
    )
    const countedTypes = evaluations
      .flatMap(({ findings }) => findings)
      .flatMap(({ check, finding }) =>
        finding.kind === 'fails'
          ? [[check.id, [...new Set(finding.counted?.messages.map(({ event }) => event.body.type))]]]
          : [],
      )
    expect(countedTypes).toEqual(failures)
  },
)

it('sets a deadline 30 s after each write or fault that nothing follows for that long', () => {
  const write = (at: number) => ({ at, client: 'c1', node: 'n1', body: { type: 'write' } })
  const intervals = listQuietIntervals({
    operations: [write(100), write(20_000), write(61_000)],
    faults: [{ kind: 'crash', node: 'n1', at: 60_000, restartAt: 65_000 }],
  })
  expect(intervals).toEqual([
    { deadline: 50_000, until: 60_000, cause: 'write' },
    { deadline: 95_000, until: Infinity, cause: 'crash' },
  ])
})

it.each([1, 2])("keeps README.md's promises with seed %i", (seed) => {
  for (const { plan } of planRuns(grader, seed)) {
    const writes = plan.operations.filter(({ body }) => body.type === 'write')
    const sizes = writes.map(({ body }) =>
      Buffer.byteLength(JSON.stringify(body.key) + JSON.stringify(body.value)),
    )
    expect(Math.max(0, ...sizes)).toBeLessThanOrEqual(writes.length > 300 ? 12 : 800)
    expect(plan.maxPacketBytes).toBe(1400)
    const crashes = plan.faults.filter((fault) => fault.kind === 'crash')
    expect(crashes.length).toBeLessThanOrEqual(2)
    const ends = [...writes.map(({ at }) => at), ...plan.faults.map(getEnd)]
    for (const { at } of crashes) expect(ends.filter((end) => at - 30_000 < end && end <= at)).toEqual([])
  }
})

const getEnd = (fault: Plan['faults'][number]) =>
  fault.kind === 'crash' ? (fault.restartAt ?? Infinity) : 'to' in fault ? fault.to : 0

it("doesn't judge a run in which a crash destroys the only copy, as shrinking could produce", () => {
  const plan = buildScenarioPlan(grader, 'restart')
  const faults = plan.nodes.map((node) => ({ kind: 'crash' as const, node, at: 150, restartAt: 200 }))
  const { findings } = evaluateRun(grader, runPlan(solution, { ...plan, faults }))
  expect(findings.find(({ check }) => check.id === 'restarts')?.finding.kind).toBe('skipped')
})

it('has the packet limit in the playground', () => {
  expect(createPlaygroundPlan(grader, { seed: 1 }).maxPacketBytes).toBe(1400)
})

it('blames the oversized request of the node that lacks a write, not a request to it', () => {
  const operations = [{ at: 100, client: 'c1', node: 'n1', body: { type: 'write', key: 'x', value: 4242 } }]
  const run = runPlan(
    (node) => {
      node.on('write', () => ({ type: 'write_ok', ts: 1 }))
      node.every(500, () => {
        for (const peer of node.peers) node.send(peer, { type: 'pull', have: 'f'.repeat(1400) })
      })
    },
    { ...createPlaygroundPlan(grader, { nodes: 2, seed: 1 }), operations, until: 2000 },
  )
  const [write] = getWrites(run)
  assert(write)
  expect(findOversizedMessage(run, { write, node: 'n2', deadline: 2000 })?.event.src).toBe('n2')
})
