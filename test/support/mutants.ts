import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { solutionsFolder } from '../../lib/course/track/solutions.ts'
import { Run } from '../../lib/grading/checks/run.ts'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import type { Grader } from '../../lib/grading/grader/grader.ts'
import { bundleProgram } from '../../lib/runtime/build/bundle.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { buildScenarioPlan } from './task-grading.ts'

/**
 * Returns a loader of tasks whose programs can be edited and graded. Unlike `runPlan`, it uses the sandbox, so programs
 * may use promises. `runs` is a space-separated list of `scenario` or `scenario:seed`. The default seed is 1001.
 */
export function setUpMutants() {
  const tasks = allTasks(loadTrack(findPackageRoot()))
  const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
  const folder = mkdtempSync(path.join(tmpdir(), 'mutations-'))

  afterAll(async () => {
    await sandbox.close()
    rmSync(folder, { recursive: true })
  })

  return async function loadTask(number: string) {
    const task = tasks.find((candidate) => candidate.number === number)
    if (task === undefined) throw new Error(`no task ${number}`)
    const { default: grader } = (await import(path.join(task.folder, 'grader.ts'))) as { default: Grader }
    /** Grades one of the task's programs after replacing `from` with `to` in its source. */
    const gradeMutant = async (file: string, from: string, to: string, runs: string) => {
      const source = readFileSync(path.join(solutionsFolder(task), file), 'utf8')
      expect(source).toContain(from)
      const edited = path.join(folder, path.basename(file))
      writeFileSync(edited, source.replaceAll(from, to))
      const bundled = await bundleProgram(edited)
      if (bundled.kind !== 'built') throw new Error(bundled.problem.message)
      const plans = runs.split(' ').map((run) => {
        const [scenario = '', seed = 1001] = run.split(':')
        return buildScenarioPlan(grader, scenario, Number(seed))
      })
      const traces: Trace[] = []
      await sandbox.run(bundled.bundle, plans, (trace) => traces.push(trace))
      expect(traces.map(({ end }) => end.kind)).toEqual(plans.map(() => 'finished'))
      return traces.map((trace) => evaluateRun(grader, new Run(trace)))
    }
    return { grader, gradeMutant }
  }
}
