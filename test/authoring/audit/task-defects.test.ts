import path from 'node:path'
import { assert, expect, it, onTestFinished, vi } from 'vitest'
import { runDevCheck } from '../../../lib/authoring/audit/dev-check.ts'
import { findExampleDefects, findReportDefects } from '../../../lib/authoring/audit/task-defects.ts'
import { verifyPrograms } from '../../../lib/authoring/audit/verify-programs.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile, solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { fail } from '../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { step } from '../../../lib/rules/checks/steps.ts'
import { subjects } from '../../../lib/rules/checks/subjects.ts'
import type { Check, Grader } from '../../../lib/rules/grader/grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { loadTask, setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()
const echo = await harness.createGradeOptions('0.1')
const options = { ...echo, root: findPackageRoot(), seeds: 2, maxVariants: 1 }

function crash(): never {
  throw new Error('a bug')
}

function createStar(id: string, overrides: Partial<Check> = {}): Check {
  return {
    id,
    name: id,
    isStar: true,
    scenarios: ['one-client'],
    modes: [],
    evaluate: () => ({ kind: 'holds' }),
    ...overrides,
  }
}

const missedStar = createStar('missed', {
  evaluate: () =>
    fail({ reason: 'slow', message: 'Too slow.', steps: [step.missing(0, 'No reply.', { node: 'n1' })] }),
})

const addStars = (...stars: Check[]): Grader => ({
  ...echo.grader,
  checks: [...echo.grader.checks, ...stars],
})

async function listDefects(grader: Grader) {
  return (await verifyPrograms(echo.task, grader, options)).defects
}

it("reports each star that our program doesn't earn, once", async () => {
  const unjudged = createStar('unjudged', { judges: subjects.crashes })
  expect(await listDefects(addStars(createStar('earned'), missedStar, unjudged))).toMatchObject([
    { kind: 'star-not-earned', check: 'missed', file: echo.file, seed: 1 },
    { kind: 'star-not-earned', check: 'unjudged' },
  ])
})

it('reports a star that throws, even if only for a failing program', async () => {
  const grader = addStars(
    createStar('subject', { judges: crash }),
    createStar('rule', { evaluate: (run) => (subjects.replies('echo')(run) ? crash() : { kind: 'holds' }) }),
  )
  expect(await listDefects(grader)).toMatchObject([
    { kind: 'check-threw', check: 'subject', message: 'Error: a bug' },
    { kind: 'check-threw', check: 'rule', file: path.join(echo.task.folder, 'stub.ts') },
  ])
})

it('expects the stars only of variants/stars.ts, if the task has one', async () => {
  const grader = addStars(missedStar)
  const { report } = await gradeRuns({ ...echo, grader }, planRuns(grader, 1))
  const { task } = await loadTask('1.2')
  const variant = path.join(solutionsFolder(task), 'variants', 'stars.ts')
  expect(findReportDefects(task, solutionFile(task), 1, report)).toEqual([])
  expect(findReportDefects(task, variant, 1, report)).toMatchObject([{ check: 'missed' }])
})

it('fails a task whose only defect is a debrief that throws', async () => {
  assert(echo.grader.debrief)
  const measure = vi.spyOn(echo.grader.debrief, 'measure').mockImplementation(crash)
  onTestFinished(() => measure.mockRestore())
  const report = await runDevCheck({ ...options, track: loadTrack(), tasks: [echo.task] })
  expect(report).toMatchObject({ defects: [{ kind: 'debrief-failed' }], ok: false })
})

const crashIn = (scenario: string) => ({
  metrics: [{ heading: '', measure: ({ plan }: Run) => (plan.scenario === scenario ? crash() : '') }],
})

it.each([
  ['plan', { plan: crash }],
  ['table', { table: { pickMessages: crash } }],
  ['metric for the solution', crashIn('example')],
  ['metric for the earlier design', crashIn('problem')],
])('reports an example whose %s throws', async (_, overrides) => {
  const { task, grader } = await loadTask('1.2')
  assert(grader.example)
  const broken = { ...grader, example: { ...grader.example, ...overrides } }
  expect(await findExampleDefects(task, broken, harness.sandbox)).toEqual([
    { kind: 'example-failed', task: '1.2', message: 'Error: a bug' },
  ])
})
