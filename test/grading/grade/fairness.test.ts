import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { fuzz } from '../../../lib/grading/grade/fuzz.ts'
import { grade, gradeRuns } from '../../../lib/grading/grade/grade.ts'
import type { Grader, Scenario } from '../../../lib/rules/grader/grader.ts'
import { buildSeededPlan, getGeneratedScenarios, planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness(2)
const options = await harness.createGradeOptions('5.5')
const [generated] = getGeneratedScenarios(options.grader) as [Scenario]

/** The second of three generated plans loses every message for good, so no program can converge. */
const scenario: Scenario = {
  ...generated,
  seeds: 3,
  plan(rng, run) {
    const plan = generated.plan(rng, run)
    const add = { at: 1, client: 'c0', node: 'n1', body: { type: 'add', delta: 1000 } }
    return { ...plan, operations: [add, ...plan.operations], ...(run.index % 10 === 1 && { loss: 1 }) }
  },
}
const grader: Grader = {
  ...options.grader,
  scenarios: [scenario],
  checks: options.grader.checks.filter(({ scenarios }) => scenarios.includes(scenario.name)),
}

it("doesn't count a generated run that our solution fails too, and says so", async () => {
  const seeds: number[] = []
  const { report } = await gradeRuns(
    { ...options, grader, onEvent: (event) => event.kind === 'run' && seeds.push(event.trace.plan.seed) },
    planRuns(grader, 1),
  )
  expect(report).toMatchObject({ verdict: 'passed', notes: [{ id: 'unfair-runs' }] })
  expect(report.checks.map(({ status }) => status)).not.toContain('skipped')
  expect(seeds).toEqual([1001, 1003])
})

it('counts a generated run that only the learner fails', async () => {
  const source = readFileSync(options.file, 'utf8').replace('node.every(', 'void (')
  const { file } = await harness.createGradeOptions('5.5', source)
  const { report } = await gradeRuns({ ...options, grader, file }, planRuns(grader, 1))
  expect([report.verdict, report.notes]).toEqual(['violated', undefined])
})

it('counts a failure if our solution only hits a limit on that plan', async () => {
  const source = readFileSync(options.file, 'utf8').replace('node.every(', 'void (')
  const { file } = await harness.createGradeOptions('5.5', source)
  // Replies to clients fit, but gossip doesn't.
  const runs = planRuns(grader, 1).map((run) => ({
    ...run,
    plan: { ...run.plan, caps: { messageBytes: 50 } },
  }))
  const { report } = await gradeRuns({ ...options, grader, file }, runs)
  expect([report.verdict, report.notes]).toEqual(['violated', undefined])
})

it("doesn't count or announce a rerun that our solution fails too", async () => {
  const kinds: string[] = []
  const { report } = await grade({
    ...options,
    grader,
    rerunPlan: buildSeededPlan(scenario, 1002),
    onEvent: ({ kind }) => kinds.push(kind),
  })
  expect(report.verdict).toBe('passed')
  expect(kinds).not.toContain('rerun')
})

it('keeps fuzzing after an unfair run', async () => {
  const { coverage, unfairRuns, failure } = await fuzz({ ...options, grader }, { runs: 4 })
  expect([coverage.runs, unfairRuns, failure]).toEqual([3, 1, undefined])
})
