import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { evaluateRun, listFailedResults } from '../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { loadTask, setUpHarness } from '../runtime/sandbox/harness.ts'
import { buildScenarioPlan } from '../support/task-grading.ts'

const harness = await setUpHarness()

const withoutTimestamps = [
  '[entry.key, entry.ts, entry.node]',
  '[entry.key, entry.value, entry.node]',
] as const
const withoutVectors = [
  'versions.map(versionId).sort()',
  'versions.map(({ value }) => value).sort()',
] as const

it.each([
  ['5.6', 'solution.ts', 'same-value', withoutTimestamps, 'old-timestamp'],
  ['5.6', 'variants/range-reconciliation.ts', 'same-value', withoutTimestamps, 'old-timestamp'],
  ['4.4', 'variants/per-key-digests.ts', 'same-value-vv', withoutVectors, 'missing-version'],
  ['4.4', 'variants/per-key-digests.ts', 'same-value-lww', withoutVectors, 'missing-version'],
])(
  'in %s, %s fails %s only if its digest leaves out the versions',
  async (number, file, scenario, [code, bug], reason) => {
    const { task, grader } = await loadTask(number)
    async function listReasons(source: string) {
      const [trace] = await harness.run(source, buildScenarioPlan(grader, scenario, 1001))
      return listFailedResults(evaluateRun(grader, new Run(trace as Trace)), number)
        .filter(({ required }) => required)
        .map((check) => check.reason)
    }
    const source = readFileSync(join(dirname(solutionFile(task)), file), 'utf8')
    expect(await listReasons(source)).toEqual([])
    expect(await listReasons(source.replace(code, bug))).toEqual([reason])
  },
)
