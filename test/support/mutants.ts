import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { solutionsFolder } from '../../lib/course/track/solutions.ts'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { addLimitRuns } from '../../lib/rules/grader/add-limit-runs.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { runBundle } from '../../lib/rules/grader/run-plans.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import { buildScenarioPlan } from './task-grading.ts'

/**
 * Returns a loader of tasks whose programs can be edited and graded. Unlike `runPlan`, it uses the sandbox, so programs
 * may use promises. `runs` is a space-separated list of `scenario` or `scenario:seed`. The default seed is 1001.
 */
export async function setUpMutants() {
  const harness = await setUpHarness()
  return async function loadTask(number: string) {
    const task = resolveTask(number, { cwd: process.cwd() })
    const { default: grader } = (await import(path.join(task.folder, 'grader', 'grader.ts'))) as {
      default: Grader
    }
    const withLimitRuns = addLimitRuns(grader, task.limits)
    /** Grades one of the task's programs after replacing `from` with `to` in its source. */
    const gradeMutant = async (file: string, from: string, to: string, runs: string) => {
      const source = readFileSync(path.join(solutionsFolder(task), file), 'utf8')
      expect(source).toContain(from)
      const bundle = await harness.bundle(source.replaceAll(from, to), path.basename(file))
      const plans = runs.split(' ').map((run) => {
        const [scenario = '', seed = 1001] = run.split(':')
        return buildScenarioPlan(withLimitRuns, scenario, Number(seed))
      })
      const traces = await runBundle(harness.sandbox, bundle, plans)
      expect(traces.map(({ end }) => end.kind)).toEqual(plans.map(() => 'finished'))
      return traces.map((trace) => evaluateRun(withLimitRuns, new Run(trace)))
    }
    return { grader, gradeMutant }
  }
}
