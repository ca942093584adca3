import { expect, it } from 'vitest'
import { getReplicaModel } from '../../../lib/analysis/replicas/models.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { hasFailed } from '../../../lib/grading/evaluate/evaluate.ts'
import { checkFinalReads } from '../../../lib/grading/evaluate/final-reads.ts'
import { runAndCheckAll } from '../../../lib/grading/evaluate/run-and-check.ts'
import { planUnobservedRuns } from '../../../lib/grading/evaluate/unobserved-runs.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { bundleOrThrow, loadTask, setUpHarness } from '../../runtime/sandbox/harness.ts'

const { sandbox } = await setUpHarness()

it.each([
  ['a broadcast without a deadline', '1.1', 'line-of-5'],
  ['a broadcast whose clients read early', '1.5', 'partitioned-line'],
  ['a set with removal', '4.2', 'partition'],
  ['a store', '4.3', 'partition'],
  ['a store with siblings', '4.4', 'race-vv'],
  ['a counter', '5.5', 'partition'],
])("the clients' last reads show whether %s converged", async (_, number, scenario) => {
  const { task, grader } = await loadTask(number)
  const subject = { grader, sandbox, program: await bundleOrThrow(solutionFile(task)) }
  const plans = planRuns(grader, 1).flatMap((run) => (run.scenario.name === scenario ? run.plan : []))
  const observed = await runAndCheckAll(subject, plans.slice(0, 1))
  const unobserved = planUnobservedRuns(observed.map(({ run }) => run))
  const disconnected = unobserved.map((plan) => ({ ...plan, loss: 1 }))

  const evaluations = await runAndCheckAll(subject, [...unobserved, ...disconnected])

  expect(evaluations.map(({ run }) => checkFinalReads(run).kind)).toEqual(['holds', 'fails'])
  expect(evaluations.map(hasFailed)).toEqual([false, true])
  expect(evaluations.flatMap(({ run }) => run.events('learn'))).toEqual([])
  // With a model, a table would show empty replicas.
  expect(unobserved.map(getReplicaModel)).toEqual([undefined])
})
