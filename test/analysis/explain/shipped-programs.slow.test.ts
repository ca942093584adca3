import path from 'node:path'
import { expect, it } from 'vitest'
import { getRecordingLimit } from '../../../lib/analysis/explain/explain.ts'
import { listPrograms } from '../../../lib/course/track/solutions.ts'
import { fuzz } from '../../../lib/grading/grade/fuzz.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { replay } from '../../../lib/grading/grade/replay.ts'
import type { GradeResult } from '../../../lib/grading/grade/result.ts'
import { createCrashCheck } from '../../../lib/report/crash-check.ts'
import { findLeadingCheck } from '../../../lib/report/report.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { getGeneratedScenarios } from '../../../lib/rules/grader/planned-runs.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { selectTasks } from '../../support/select-tasks.ts'
import { findUnfounded } from './find-unfounded.ts'

const harness = await setUpHarness()

/** The commands that explain each mistake of the sample. Set ALL_PROGRAMS=1 to test every mistake. */
const sample: Record<string, string[]> = {
  '1.5 fire-and-forget.ts': ['grade', 'replay', 'fuzz'],
  '2.4 always-full-state.ts': ['grade', 'replay'],
  '3.1 chain-overlay.ts': ['grade', 'replay'],
  '3.3 gossips-along-tree.ts': ['grade', 'replay', 'fuzz'],
}

const mistakes = selectTasks([])
  .flatMap((task) =>
    listPrograms(task, 'mistakes').map((file) => ({
      name: `${task.number} ${path.basename(file)}`,
      task,
      file,
    })),
  )
  .filter(({ name }) => process.env.ALL_PROGRAMS === '1' || name in sample)

async function runCommands(number: string, file: string): Promise<Record<string, GradeResult | undefined>> {
  const options = { ...(await harness.createGradeOptions(number)), file }
  const { grader } = options
  const graded = await grade(options)
  const plan = graded.featuredRun?.plan
  const id = plan && { task: number, scenario: plan.scenario, seed: plan.seed, shrunk: !!plan.shrunkFrom }
  return {
    grade: graded,
    replay: id && (await replay(options, id, plan)),
    fuzz: getGeneratedScenarios(grader).length > 0 ? (await fuzz(options, { runs: 8 })).failure : undefined,
  }
}

it.for(mistakes)('the explanations of $name refer only to their own runs', async ({ name, task, file }) => {
  const explained: string[] = []
  for (const [command, result] of Object.entries(await runCommands(task.number, file))) {
    if (!result?.featuredRun || !result.bundle) continue
    const { report, featuredRun, bundle } = result
    if (report.verdict === 'violated') expect.soft(report.explanation, command).toBeDefined()
    if (report.explanation === undefined) continue
    explained.push(command)
    const check = findLeadingCheck(report) ?? createCrashCheck(report, featuredRun)
    expect.assert(check)
    const recording = await recordCode(harness.sandbox, bundle, featuredRun, {
      auditsWrites: true,
      ...getRecordingLimit(check),
    })
    const calls = recording.kind === 'recorded' ? recording.calls : []
    const unfounded = findUnfounded(report.explanation, new Run(featuredRun), calls)
    expect.soft(unfounded, `${command}: ${unfounded[0]}`).toEqual([])
  }
  expect(explained).toEqual(expect.arrayContaining(sample[name] ?? []))
})
