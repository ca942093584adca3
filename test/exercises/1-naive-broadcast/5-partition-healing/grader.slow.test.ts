import { expect, it } from 'vitest'
import { forwardRateLimit } from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader/checks.ts'
import { retryLimit } from '../../../../exercises/1-naive-broadcast/5-partition-healing/grader/checks.ts'
import grader from '../../../../exercises/1-naive-broadcast/5-partition-healing/grader/grader.ts'
import { grade } from '../../../../lib/grading/grade/grade.ts'
import fireAndForget from '../../../../solutions/1-naive-broadcast/5-partition-healing/mistakes/fire-and-forget.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'
import { createFullStateProgram } from '../../../support/programs.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

/** The slowest correct program (see `messageLossUntil` in scenarios.ts): it sends its state only once a second. */
const slowestProgram = createFullStateProgram(1000, { isStaggered: true })

const seeds = [1, 2]

testScenarios(
  grader,
  { 'a program that takes one second per hop': slowestProgram },
  { scenarios: grader.scenarios, seeds },
)

const harness = await setUpHarness()

it("passes task 1.3's solution", async () => {
  const { file } = await harness.createGradeOptions('1.3')
  const { report } = await grade({ ...(await harness.createGradeOptions('1.5')), file })
  expect(report).toMatchObject({ verdict: 'passed', mistakes: [] })
}, 120_000)

it('allows any retry rate that task 1.3 allows', () => {
  expect(retryLimit).toBeGreaterThanOrEqual((1000 * forwardRateLimit.maxForwards) / forwardRateLimit.windowMs)
})

// The mid-exchange run is a fixed script, without faults.
const randomScenarios = grader.scenarios.filter(({ name }) => name !== 'mid-exchange')

it.each(randomScenarios)('$name derives its plan from the seed', ({ name }) => {
  const buildPlan = (seed: number) => ({ ...buildScenarioPlan(grader, name, seed), seed: 0 })
  expect(buildPlan(7)).toEqual(buildPlan(7))
  expect(buildPlan(7)).not.toEqual(buildPlan(8))
})

// A generated run may have no faults.
const disconnectedScenarios = randomScenarios.filter(({ name }) => name !== 'generated')

it.each(disconnectedScenarios)('$name fails a program that never retries', ({ name }) => {
  for (const seed of seeds)
    expect(
      findFailedChecks(grader, simulateProgram(fireAndForget, buildScenarioPlan(grader, name, seed))),
    ).toContain('convergence')
})
