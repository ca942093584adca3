import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import { Run } from '../../../../lib/rules/checks/run.ts'
import { planRuns } from '../../../../lib/rules/grader/planned-runs.ts'
import { runBundle } from '../../../../lib/rules/grader/run-plans.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'
import { readProgram } from '../../../support/program-files.ts'
import { findFailedChecks } from '../../../support/task-grading.ts'

const harness = await setUpHarness()

/** The scenario's run in the gradings with seeds 1 to 10. */
const plans = Array.from({ length: 10 }, (_, index) => planRuns(grader, index + 1))
  .flat()
  .flatMap(({ plan }) => (plan.scenario === 'old-updates' ? plan : []))

const edit = (file: string, from: string, to: string) =>
  readFileSync(`solutions/5-beyond-the-track/1-swim/${file}`, 'utf8').replace(from, to)

const storesEqualUpdates = edit('solution.ts', '] > precedence[', '] >= precedence[')
const renewsEqualUpdates = edit(
  'variants/round-robin.ts',
  'if (order <= 0) return',
  'if (order === 0 && incarnation > 0) current.sendsLeft = sendsLeft\n$&',
)

it.each([
  ['counts an equal update as news', storesEqualUpdates, ['no-false-drops']],
  ['prefers its oldest updates', readProgram('5.1-oldest-updates-fill-the-message'), ['no-false-drops']],
  ['restarts the send count of an equal update', renewsEqualUpdates, ['no-false-drops']],
  ['prefers its least-sent updates', readProgram('5.1-least-sent-first'), []],
  ['picks at random among its recent updates', readProgram('5.1-updates-expire'), []],
])('gives a node that %s the same verdict on ten seeds', async (_, source, failed) => {
  const traces = await runBundle(harness.sandbox, await harness.bundle(source), plans)
  expect(traces.map(({ end }) => end.kind)).toEqual(Array(10).fill('finished'))
  expect(traces.map((trace) => findFailedChecks(grader, new Run(trace)))).toEqual(Array(10).fill(failed))
})
