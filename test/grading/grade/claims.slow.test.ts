import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { runForTable } from '../../../lib/demos/table-run.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { reportJudgment } from '../../../lib/grading/grade/report-judgment.ts'
import { runScenarios } from '../../../lib/grading/grade/run-scenarios.ts'
import { decideVerdict } from '../../../lib/grading/grade/verdict.ts'
import { findLeadingCheck, listHintedCauses } from '../../../lib/report/report.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()

/** Reports on these scenarios and seeds alone, without shrinking. `scenario:seed` names a single run. */
async function gradeProgram(name: string, scenarios: string[], seeds = [1001], source = readProgram(name)) {
  const options = await harness.createGradeOptions(name.slice(0, 3), source)
  const runs = planRuns(options.grader, 1).filter(
    ({ scenario, seed }) =>
      scenarios.includes(`${scenario.name}:${seed}`) ||
      (scenarios.includes(scenario.name) && seeds.includes(seed)),
  )
  const job = await buildJob(options, runs)
  const judgment = await decideVerdict(job, await runScenarios(job))
  return (await reportJudgment(job, judgment, { shrinks: false })).report
}

it.each([
  ['5.3-tag-without-node', 'lookalikes', 1004],
  ['2.4-lesson-dialogue', 'digests', 1001],
])('leads with the failure of %s that needs no unusual data', async (name, unusualScenario, seed) => {
  const report = await gradeProgram(name, [`${unusualScenario}:${seed}`, 'partition'])
  expect(report.checks).toContainEqual(
    expect.objectContaining({ status: 'failed', scenario: unusualScenario }),
  )
  expect(findLeadingCheck(report)?.scenario).toBe('partition')
  expect(listHintedCauses(report)).toEqual([])
})

it('blames neither shared memory nor the protocol for a read that returns a tombstone', async () => {
  const report = await gradeProgram('4.2-reads-symmetric-difference', ['script'])
  const check = findLeadingCheck(report)
  expect(check).toMatchObject({ id: 'protocol', reason: 'premature-value' })
  expect(report.explanation?.title).toBeDefined()
  expect(report.explanation?.title).not.toBe(check?.name)
})

it("leaves out a writer that the node didn't store, and shows the code of a late failure", async () => {
  const { explanation } = await gradeProgram('4.3-sender-as-writer', ['generated'], [1015])
  const blamed = explanation?.events.find(({ comparison }) => comparison)
  const has = blamed?.comparison?.rows.find(({ role }) => role === 'has')
  expect(has).toHaveProperty('ts')
  expect(has).not.toHaveProperty('node')
  expect(blamed?.calls?.length).toBeGreaterThan(0)
})

it.each([
  ['passed', [1001]],
  ['skipped', [1001, 1002]],
])('reports a check that held on the first seed as %s if the seeds are %j', async (status, seeds) => {
  const { checks } = await gradeProgram('4.3-no-tie-breaker', ['script', 'generated'], seeds)
  expect(checks.find(({ id }) => id === 'clock')?.status).toBe(status)
})

it("doesn't pass a check that another failure kept from judging a run", async () => {
  const source = readProgram('4.3-no-tie-breaker').replace(
    'ts: entry.ts',
    "ts: key === 't' ? 'soon' : entry.ts",
  )
  const { checks } = await gradeProgram('4.3-no-tie-breaker', ['script', 'tie'], [1001], source)
  expect(checks.find(({ id }) => id === 'clock')?.status).toBe('skipped')
})

it("doesn't take a read without vectors for a lost write in the table", async () => {
  const { task } = await harness.createGradeOptions('4.4')
  const source = readFileSync(solutionFile(task), 'utf8').replace('=> ({ value, vc }))', '=> ({ value }))')
  const run = await runForTable(await harness.createGradeOptions('4.4', source), 1, harness.sandbox)
  expect(run).toMatchObject({ table: { violation: expect.stringContaining('"vc"') } })
})
