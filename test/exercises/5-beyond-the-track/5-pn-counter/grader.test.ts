import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/5-pn-counter/grader.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { Run } from '../../../../lib/grading/checks/run.ts'
import { bundleProgram } from '../../../../lib/runtime/sandbox/bundle.ts'
import { Sandbox } from '../../../../lib/runtime/sandbox/sandbox.ts'
import solution from '../../../../solutions/5-beyond-the-track/5-pn-counter/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

const solutions = new URL('../../../../solutions/5-beyond-the-track/5-pn-counter/', import.meta.url)
const folder = mkdtempSync(path.join(tmpdir(), 'pn-counter-'))
// Some of the programs use promises, which `runPlan` doesn't support.
const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)

afterAll(async () => {
  await sandbox.close()
  rmSync(folder, { recursive: true })
})

/** Returns the checks that one of the task's programs fails after replacing `from` with `to` in its source. */
async function gradeMutant(scenario: string, file: string, from: string, to: string) {
  const source = readFileSync(new URL(file, solutions), 'utf8')
  expect(source).toContain(from)
  const edited = path.join(folder, path.basename(file))
  writeFileSync(edited, source.replace(from, to))
  const bundled = await bundleProgram(edited)
  if (bundled.kind !== 'built') throw new Error(bundled.problem.message)
  const runs: Run[] = []
  await sandbox.run(bundled.bundle, [buildScenarioPlan(grader, scenario)], (trace) =>
    runs.push(new Run(trace)),
  )
  return runs.flatMap((run) => findFailedChecks(grader, run))
}

testScenarios(grader, { 'two G-Counters': solution })

// biome-ignore format: one row per line
const bugs: [bug: string, check: string, scenario: string, file: string, from: string, to: string][] = [
  ['stores decrements as negative counts', 'valid-reads', 'up-and-down', 'solution.ts', 'Math.abs(delta)', 'delta'],
  ['overwrites entries with stale copies', 'convergence', 'increments', 'solution.ts', 'Math.max(mine[id] ?? 0, count)', 'count'],
  ['reads a string', 'protocol', 'increments', 'solution.ts', 'sum(increments) - sum(decrements)', 'String(sum(increments) - sum(decrements))'],
  ['waits for its peers', 'available', 'partition', 'solution.ts', '({ delta }) => {', "async ({ delta }) => { for (const peer of node.peers) await node.rpc(peer, { type: 'read' })"],
  ['never resends', 'convergence', 'partition', 'variants/versioned-totals.js', 'node.every(2000, publish)', ''],
  ['reuses operation IDs across nodes', 'convergence', 'increments', 'variants/operation-log.ts', '{node.id}-', "{''}"],
  ['deduplicates adds by their delta', 'convergence', 'up-and-down', 'variants/operation-log.ts', 'sequence++', 'delta'],
]

it.each(bugs)('a program that %s fails %s', async (_, check, ...mutant) => {
  expect(await gradeMutant(...mutant)).toContain(check)
})

it("shows in the debrief that every node ends with the sum of all nodes' adds", async () => {
  const { rows } = (await measureDebrief(grader, solution)).table
  const total = rows.reduce((sum, [, ownAdds]) => sum + Number(ownAdds), 0)
  expect(rows.map((row) => row.at(-1))).toEqual(Array(5).fill(total))
})
