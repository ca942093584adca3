import { createHash } from 'node:crypto'
import path from 'node:path'
import { expect, it } from 'vitest'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { bundleOrThrow, loadTask, openSandbox } from './harness.ts'

const { task, grader } = await loadTask('1.1')
// This variant uses promises, timers and RPCs, so it has the most potential for nondeterminism.
const program = path.join(solutionsFolder(task), 'variants/acked-flood.ts')

/** Enables every kind of fault and randomness. */
function addFaults(plan: Plan): Plan {
  const [first = '', second = ''] = plan.nodes
  return {
    ...plan,
    latency: { kind: 'exponential', mean: 8 },
    startSpreadMs: 1000,
    loss: 0.1,
    duplicate: 0.1,
    reorder: 0.2,
    reorderMs: 30,
    skew: { [first]: 1500 },
    faults: [
      { kind: 'pause', node: first, from: 150, to: 400 },
      { kind: 'crash', node: second, at: 300, restartAt: 700 },
      { kind: 'partition', name: 'one way', from: 500, to: 900, links: [{ from: [first], to: [second] }] },
      { kind: 'clock-step', node: first, at: 600, stepMs: -2000 },
    ],
  }
}

async function hashTraces(runners: number): Promise<string> {
  // One run per scenario.
  const plans = planRuns(grader, 1)
    .slice(0, grader.scenarios.length)
    .map(({ plan: { shape: _, ...plan } }) => plan)
  const bundle = await bundleOrThrow(program)
  const sandbox = openSandbox(runners)
  const digest = createHash('sha256')
  const all = [...plans, ...plans.filter(({ nodes }) => nodes.length > 1).map(addFaults)]
  await sandbox.run(bundle, all, (trace) => digest.update(JSON.stringify(trace)), { isFatal: () => false })
  return digest.digest('hex')
}

it('produces byte-identical traces for any number of runners', async () => {
  expect(await hashTraces(1)).toBe(await hashTraces(3))
})

it('produces the same traces on every Node.js version and platform', async () => {
  // Update this only after changing the simulator, task 1.1's scenarios or the program.
  expect(await hashTraces(2)).toMatchInlineSnapshot(
    `"b14ba229e94b9c6a6f4ab32a3e99dba6de9762c3177ae824090069c6e1f39af2"`,
  )
})
