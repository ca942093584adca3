import { assert, expect, it } from 'vitest'
import { convergesToTotal } from '../../../../exercises/5-beyond-the-track/5-pn-counter/grader/checks.ts'
import grader from '../../../../exercises/5-beyond-the-track/5-pn-counter/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import solution from '../../../../solutions/5-beyond-the-track/5-pn-counter/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { setUpMutants } from '../../../support/mutants.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const loadTask = await setUpMutants()

// biome-ignore format: one row per line
const bugs: [bug: string, check: string, scenario: string, file: string, from: string, to: string][] = [
  ['stores decrements as negative counts', 'valid-reads', 'up-and-down', 'solution.ts', 'Math.abs(delta)', 'delta'],
  ['overwrites entries with stale copies', 'convergence', 'increments', 'solution.ts', 'Math.max(mine[id] ?? 0, count)', 'count'],
  ['reads a string', 'protocol', 'increments', 'solution.ts', 'sum(increments) - sum(decrements)', 'String(sum(increments) - sum(decrements))'],
  ['adds a field that Maelstrom rejects', 'protocol', 'increments', 'solution.ts', "'add_ok'", "'add_ok', delta"],
  ['waits for its peers', 'available', 'partition', 'solution.ts', '({ delta }) => {', "async ({ delta }) => { for (const peer of node.peers) await node.rpc(peer, { type: 'read' })"],
  ['never resends', 'convergence', 'partition', 'variants/versioned-totals.js', 'node.every(2000, publish)', ''],
  ['reuses operation IDs across nodes', 'convergence', 'increments', 'shortcuts/operation-log.ts', '{node.id}-', "{''}"],
  ['deduplicates adds by their delta', 'convergence', 'up-and-down', 'shortcuts/operation-log.ts', 'sequence++', 'delta'],
]

it.each(bugs)('a program that %s fails %s', async (_, check, scenario, file, from, to) => {
  const evaluations = await (await loadTask('5.5')).gradeMutant(file, from, to, scenario)
  expect(evaluations.flatMap(({ run }) => findFailedChecks(grader, run))).toContain(check)
})

it.each([200, 300, 700])('fails a version that is the time, with rounds %i ms apart', (intervalMs) => {
  const createCounter = (nextVersion: (node: Node, version: number) => number) => (node: Node) => {
    const own = { version: 0, total: 0 }
    const entries = new Map([[node.id, own]])
    node.on('add', ({ delta }) => {
      Object.assign(own, { version: nextVersion(node, own.version), total: own.total + delta })
      return { type: 'add_ok' }
    })
    node.on('read', () => ({
      type: 'read_ok',
      value: [...entries.values()].reduce((sum, { total }) => sum + total, 0),
    }))
    node.on('total', ({ version, total }, { src }) => {
      if (version > (entries.get(src)?.version ?? 0)) entries.set(src, { version, total })
    })
    node.every(intervalMs, () => {
      for (const peer of node.peers) node.send(peer, { type: 'total', ...own })
    })
  }
  const listFailures = (nextVersion: Parameters<typeof createCounter>[0]) =>
    findFailedChecks(
      grader,
      runPlan(createCounter(nextVersion), buildScenarioPlan(grader, 'split-millisecond')),
    )
  expect(listFailures((node) => node.now())).toEqual(['convergence'])
  expect(listFailures((node, version) => Math.max(node.now(), version + 1))).toEqual([])
})

it("points at a peer's message, not at the node's own add, if the node missed another add", () => {
  const sendsNoCounts = (node: Node) =>
    solution({ ...node, send: (dest, body) => node.send(dest, { ...body, increments: {} }) })
  const finding = applyRule(convergesToTotal, runPlan(sendsNoCounts, buildScenarioPlan(grader, 'increments')))
  assert(finding.kind === 'fails')
  const cause = findCauseStep(finding.steps ?? [])
  expect(cause).toMatchObject({ kind: 'deliver', link: { to: finding.nodes?.[0] } })
})

it('counts a repeated message once toward the 3 kB for catching up', async () => {
  const { gradeMutant } = await loadTask('5.5')
  const gossip = 'node.every(gossipIntervalMs,'
  const heartbeats = `node.on('heartbeat', () => {})
    node.every(100, () => node.send(node.peers[0], { type: 'heartbeat', padding: 'x'.repeat(1000) }))
    node.every(3000,`
  const evaluations = await gradeMutant('solution.ts', gossip, heartbeats, 'many-adds')
  expect(evaluations.flatMap(({ run }) => findFailedChecks(grader, run))).toEqual([])
})

it("shows in the debrief that every node ends with the sum of all nodes' adds", async () => {
  const { rows } = (await measureDebrief(grader, solution)).table
  const total = rows.reduce((sum, [, before, during]) => sum + Number(before) + Number(during), 0)
  expect(rows.map((row) => row.at(-1))).toEqual(Array(5).fill(total))
})

it("doesn't offer a sum that is right as a counterexample in the debrief", async () => {
  // No add spreads before the partition, so the two sides' totals don't overlap.
  const gossipsLate = (node: Node) => {
    const totals: Record<string, number> = { [node.id]: 0 }
    node.on('add', ({ delta }) => {
      totals[node.id] += delta
      return { type: 'add_ok' }
    })
    node.every(4000, () => {
      for (const peer of node.peers) node.send(peer, { type: 'total', total: totals[node.id] })
    })
    node.on('total', ({ total }, { src }) => void Object.assign(totals, { [src]: total }))
    node.on('read', () => ({ type: 'read_ok', value: Object.values(totals).reduce((a, b) => a + b) }))
  }
  const { summary, table } = await measureDebrief(grader, gossipsLate)
  const [left, right, total] = [table.rows[0]?.[3], table.rows[4]?.[3], table.rows[0]?.[4]].map(Number)
  expect(Number(left) + Number(right)).toBe(total)
  expect(summary).not.toContain(`${total} by sum`)
  expect(summary).toContain(`${2 * Number(total)}`)
})
