import { afterAll, describe, expect, it } from 'vitest'
import { loadKeyMistakes, mistakeFile, repairedFile } from '../../lib/course/study/key-mistakes.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { replay } from '../../lib/grading/grade/replay.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { track } from '../cli/workbench.ts'

const root = findPackageRoot()

/** One run that exposes each mistake. Grading all of a task's runs in Go would take minutes. */
const scenarios: Record<string, string> = {
  'no-dedup': 'ring-of-6',
  'fire-and-forget': 'partitioned-line',
  'always-full-state': 'large-set',
  'premature-ack': 'crash-after-ack',
  'no-tie-breaker': 'tie',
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
      const id = { task: number, scenario: scenarios[slug] ?? '', seed: 1001 }
      const wrong = await replay({ ...options, file: mistakeFile(task, slug, 'go') }, id)
      expect(wrong.report.verdict).not.toBe('passed')
      expect(wrong.report.mistakes.map((mistake) => mistake.slug)).toEqual([slug])
      const repaired = await replay({ ...options, file: repairedFile(task, repair, 'go') }, id)
      expect(repaired.report.verdict).toBe('passed')
    },
  )
})
