import { afterAll, assert, describe, expect, it } from 'vitest'
import { loadKeyMistakes, mistakeFile, repairedFile } from '../../lib/course/study/key-mistakes.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { replay } from '../../lib/grading/grade/replay.ts'
import { toIntegerGrader } from '../../lib/rules/grader/integer-grader.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { buildSeededPlan } from '../../lib/rules/grader/planned-runs.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { track } from '../cli/workbench.ts'

const root = findPackageRoot()

/** One run that exposes each mistake. A whole grading in Go would be slow, so `nodes` also cuts a large run down. */
const runs: Record<string, { scenario: string; seed: number; nodes?: string[] }> = {
  'no-dedup': { scenario: 'ring-of-6', seed: 1001 },
  'fire-and-forget': { scenario: 'partitioned-line', seed: 1001 },
  'always-full-state': { scenario: 'large-set', seed: 1001, nodes: ['n1', 'n2'] },
  'premature-ack': { scenario: 'crash-after-ack', seed: 1003 },
  'no-tie-breaker': { scenario: 'tie', seed: 1001 },
}

describe.skipIf(!(await hasGoToolchain()))('the top mistakes in Go', () => {
  const sandbox = new Sandbox(`${root}/dist`, 1)
  afterAll(() => sandbox.close())

  it.for(loadKeyMistakes(root, track))(
    'names $slug in the wrong program, and passes its repair on the same run',
    { timeout: 300_000 },
    async ({ slug, tasks: [number = ''], repair }) => {
      const task = requireTask(track, number, root)
      const options = { task, grader: await loadGrader(root, task), seed: 1, sandbox, now: () => 0 }
      const { nodes, ...run } = runs[slug] as (typeof runs)[string]
      const id = { task: number, ...run }
      const scenario = toIntegerGrader(options.grader).scenarios.find(({ name }) => name === run.scenario)
      assert(scenario)
      const full = buildSeededPlan(scenario, run.seed)
      const plan = nodes && {
        ...full,
        nodes,
        operations: full.operations.filter(({ node }) => nodes.includes(node)),
      }
      const wrong = await replay({ ...options, file: mistakeFile(task, slug, 'go') }, id, plan)
      expect(wrong.report.verdict).not.toBe('passed')
      expect(wrong.report.mistakes.map((mistake) => mistake.slug)).toEqual([slug])
      const repaired = await replay({ ...options, file: repairedFile(task, repair, 'go') }, id, plan)
      expect(repaired.report.verdict).toBe('passed')
    },
  )
})
