import { expect, it } from 'vitest'
import { grade, gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { runScenarios } from '../../../lib/grading/grade/run-scenarios.ts'
import { decideVerdict } from '../../../lib/grading/grade/verdict.ts'
import { describeVerdict } from '../../../lib/render/wording/verdict-wording.ts'
import { failedChecks } from '../../../lib/report/report.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { loadTask, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()
const flood = readProgram('stdio/flood-all-retry-1s.cjs')
const gossip = readProgram('stdio/gossip-100ms.cjs')
const noAck = readProgram('stdio/no-ack-for-repeat-neighbors.cjs')

/** Grades the first `seeds` runs of these scenarios, or of all. */
async function gradeOn(number: string, source: string, scenarios?: string[], seeds = 1) {
  const options = await harness.createGradeOptions(number, source, 'node.cjs')
  const runs = planRuns(options.grader, 1).filter(
    ({ plan }) => plan.seed <= 1000 + seeds && (scenarios?.includes(plan.scenario) ?? true),
  )
  return (await gradeRuns(options, runs)).report
}

it('calls a flood to all nodes correct, with the numbers', async () => {
  const report = await gradeOn('1.1', flood)
  expect(report).toMatchObject({ verdict: 'violated', overBudget: { isCorrect: true } })
  expect(describeVerdict(report)).toMatch(/^Correct, but over/)
  expect(failedChecks(report).map(({ id, traffic }) => [id, traffic])).toEqual([
    ['neighbors-only', {}],
    ['forwards', { measured: 16, limit: 8 }],
  ])
})

it("doesn't call a program correct if anything that a pass takes was left out", async () => {
  const options = await harness.createGradeOptions('1.1', flood, 'node.cjs')
  const grader = {
    ...options.grader,
    scenarios: options.grader.scenarios.filter(({ name }) => name !== 'mesh-25'),
  }
  const job = await buildJob(
    { ...options, grader },
    planRuns(grader, 1).filter(({ plan }) => plan.seed === 1001),
  )
  const tally = await runScenarios(job)
  const judgments = await Promise.all([
    decideVerdict(job, tally),
    decideVerdict({ ...job, execution: { ...job.execution, isRepeatable: false } }, tally),
    decideVerdict({ ...job, runs: [...job.runs, ...job.runs] }, tally),
  ])
  expect(judgments.map(({ verdict }) => verdict.overBudget?.isCorrect)).toEqual([true, false, false])
})

it("doesn't let the budget hide a known counterexample that still fails", async () => {
  const { grader } = await loadTask('1.1')
  const runs = planRuns(grader, 1).filter(({ plan }) => plan.scenario === 'ring-of-6')
  const rerunPlan = runs.at(-1)?.plan
  const lost = rerunPlan?.operations.find(({ body }) => body.type === 'broadcast')?.body.message
  const source = flood.replace('peer !== src', `peer !== src && body.message !== ${lost}`)
  const options = await harness.createGradeOptions('1.1', source, 'node.cjs')
  const scenarios = grader.scenarios.map((scenario) => ({
    ...scenario,
    seeds: scenario.name === 'ring-of-6' ? 1 : 0,
  }))
  const { report } = await grade({
    ...options,
    grader: { ...grader, scenarios },
    ...(rerunPlan && { rerunPlan }),
  })
  expect([report.verdict, report.overBudget]).toEqual(['violated', undefined])
})

it('finds a correctness failure in a later seed, and leads with it', async () => {
  const scenarios = ['ring-of-6']
  const { grader } = await loadTask('1.1')
  const later = planRuns(grader, 1).findLast(({ plan }) => plan.scenario === scenarios[0])
  const lost = later?.plan.operations.find(({ body }) => body.type === 'broadcast')?.body.message
  const source = flood.replace('peer !== src', `peer !== src && body.message !== ${lost}`)
  const report = await gradeOn('1.1', source, scenarios, 2)
  expect(failedChecks(report).map(({ id }) => id)).toEqual(['no-lost-values', 'neighbors-only', 'forwards'])
  expect(report.overBudget).toBeUndefined()
})

it('passes periodic gossip that exceeds a cap, without a star or a note', async () => {
  const report = await gradeOn('1.5', gossip, ['lossy-grid'])
  expect(report).toMatchObject({ verdict: 'passed', stars: 0 })
  expect(report.notes).toBeUndefined()
})

it('stops a heavy run that is over budget, and passes no check on it', async () => {
  const report = await gradeOn('1.1', gossip.replace('intervalMs = 100', 'intervalMs = 10'), ['mesh-25'])
  expect(report).toMatchObject({ overBudget: { isCorrect: false }, notes: [{ id: 'stopped-run' }] })
  expect(failedChecks(report)).toMatchObject([{ id: 'forwards', size: { nodes: 25 } }])
  expect(report.checks.filter(({ status }) => status === 'passed')).toEqual([])
})

it('still calls forwarding duplicates a storm', async () => {
  const report = await gradeOn('1.1', flood.replace(' && !values.has(body.message)', ''), ['mesh-25'])
  expect(report).toMatchObject({ verdict: 'violated', fatalError: '' })
  expect(failedChecks(report)[0]?.reason).toBe('message-storm')
  expect(report.overBudget).toBeUndefined()
})

it.each([
  ['never acks a duplicate', noAck, ['endless-retries']],
  ['acks duplicates', flood, undefined],
  ['gossips with a msg_id', gossip.replace("'push', values", "'push', msg_id: 1, values"), undefined],
])('notes endless retries only if they happen: a node that %s', async (_, source, ids) => {
  const { verdict, notes } = await gradeOn('1.5', source, ['partitioned-mesh'])
  expect([verdict, notes?.map(({ id }) => id)]).toEqual(['passed', ids])
})
