import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { verifyProblem } from '../../lib/authoring/audit/verify-problem.ts'
import { validateSteps } from '../../lib/authoring/audit/verify-programs.ts'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { addDebrief } from '../../lib/grading/grade/grade.ts'
import { buildJob } from '../../lib/grading/grade/job.ts'
import { buildGradeResult } from '../../lib/grading/grade/result.ts'
import { runScenarios } from '../../lib/grading/grade/run-scenarios.ts'
import { decideVerdict } from '../../lib/grading/grade/verdict.ts'
import { runProblem } from '../../lib/grading/lesson/run-problem.ts'
import { paintPlain } from '../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../lib/render/format/symbols.ts'
import { renderBriefReport } from '../../lib/render/print/brief-report.ts'
import type { Report } from '../../lib/report/report.ts'
import { reportSchema } from '../../lib/report/report-schema.ts'
import type { Problem } from '../../lib/rules/grader/lesson.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { expectMarked } from '../examples/tables.ts'

const tasks = allTasks(loadTrack())
const style = { width: 80, paint: paintPlain, symbols: unicodeSymbols, base: '/' }
const context = { passed: new Map(), sandbox: new Sandbox(join(findPackageRoot(), 'dist'), 1) }
afterAll(() => context.sandbox.close())

it('dev check rejects a problem whose rule holds', async () => {
  const task = tasks[0] as Task
  const problem = (await loadGrader(findPackageRoot(), task)).problem as Problem
  const result = await verifyProblem(task, { ...problem, *evaluate() {} }, context.sandbox)
  expect(result.isShown).toBe(false)
})

it("doesn't speak of red, blue and pink in a run of a Maelstrom node, which gets integers", async () => {
  const task = tasks.find(({ number }) => number === '4.3') as Task
  const problem = (await loadGrader(findPackageRoot(), task)).problem as Problem
  const runOn = async (file: string) =>
    (await runProblem(task, problem, { ...context, passed: new Map([['4.1', file]]) })).program.kind
  expect(await runOn(join(import.meta.dirname, '../programs/stdio/or-set.cjs'))).toBe('solution')
  expect(await runOn(solutionFile(tasks.find(({ number }) => number === '4.1') as Task))).toBe('own')
})

describe.each(tasks)('task $number', (task) => {
  it('opens with a run that fails and is marked, of a program that gets only requests that it knows', async () => {
    const problem = (await loadGrader(findPackageRoot(), task)).problem as Problem
    const { failure, trace } = await runProblem(task, problem, context)
    expect(failure.status).toBe('failed')
    expect(validateSteps(failure.steps ?? [], trace)).toBeUndefined()
    expectMarked(task, trace, failure)
    const earlier = tasks.find(({ number }) => number === problem.task) ?? task
    expect(tasks.indexOf(earlier)).toBeLessThanOrEqual(tasks.indexOf(task))
    const { contract } = await loadGrader(findPackageRoot(), earlier)
    expect(trace.plan.operations.filter(({ body }) => !(body.type in contract))).toEqual([])
  })

  it('has a measured debrief that leads to its interview question, even with every star missed', async () => {
    const grader = await loadGrader(findPackageRoot(), task)
    // `dev check` runs the other scenarios.
    const runs = planRuns(grader, 1).filter(({ scenario }) =>
      grader.debrief?.scenarios?.includes(scenario.name),
    )
    const options = { ...context, task, grader, file: solutionFile(task), seed: 1, now: () => 0 }
    const job = await buildJob(options, runs)
    const judgment = await decideVerdict(job, await runScenarios(job))
    const { report } = await addDebrief(job, judgment, buildGradeResult(job, judgment))
    expect(report.debrief?.findings).toMatchObject({ kind: 'measured', method: expect.any(String) })
    expect(reportSchema.safeParse(report).error).toBeUndefined()
    const checks = report.checks.map((check) => ({ ...check, status: check.required ? 'passed' : 'failed' }))
    const lines = renderBriefReport({ ...report, checks } as Report, style)
    expect(lines.join('\n')).toMatch(/^Interview +\S/m)
  })
})
