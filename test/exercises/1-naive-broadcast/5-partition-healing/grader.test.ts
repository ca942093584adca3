import { expect, it } from 'vitest'
import { forwardRateLimit } from '../../../../exercises/1-naive-broadcast/3-random-gossip/checks.ts'
import { retryLimit } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks.ts'
import grader from '../../../../exercises/1-naive-broadcast/5-partition-healing/grader.ts'
import { resolveTask } from '../../../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../../../lib/course/track/solutions.ts'
import { grade } from '../../../../lib/grading/grade/grade.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import fireAndForget from '../../../../solutions/1-naive-broadcast/5-partition-healing/mistakes/fire-and-forget.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

/** The slowest correct program (see `messageLossUntil` in scenarios.ts): it sends its state only once a second. */
const slowestProgram: ProgramMain = (node: Node) => {
  let neighbors: string[] = []
  const seen = installBroadcastHandlers(node)
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id]
    return { type: 'topology_ok' }
  })
  node.on('sync', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
  })
  node.after(1000 * node.random(), () => {
    node.every(1000, () => {
      for (const neighbor of neighbors) node.send(neighbor, { type: 'sync', messages: [...seen] })
    })
  })
}

const seeds = [1, 2]
const clusterScenarios = grader.scenarios.filter(({ seeds }) => seeds !== 0)

testScenarios(
  grader,
  { 'a program that takes one second per hop': slowestProgram },
  { scenarios: clusterScenarios, seeds },
)

const { sandbox } = await setUpHarness()

it("passes task 1.3's solution", async () => {
  const task = resolveTask('1.5', { cwd: process.cwd() })
  const file = solutionFile(resolveTask('1.3', { cwd: process.cwd() }))
  const { report } = await grade({ task, grader, file, seed: 1, sandbox, now: () => 0 })
  expect(report).toMatchObject({ verdict: 'passed', mistakes: [] })
}, 120_000)

it('allows any retry rate that task 1.3 allows', () => {
  expect(retryLimit).toBeGreaterThanOrEqual((1000 * forwardRateLimit.maxForwards) / forwardRateLimit.windowMs)
})

it.each(clusterScenarios)('$name derives its plan from the seed', ({ name }) => {
  const buildPlan = (seed: number) => ({ ...buildScenarioPlan(grader, name, seed), seed: 0 })
  expect(buildPlan(7)).toEqual(buildPlan(7))
  expect(buildPlan(7)).not.toEqual(buildPlan(8))
})

// A generated run may have no faults.
const disconnectedScenarios = clusterScenarios.filter(({ name }) => name !== 'generated')

it.each(disconnectedScenarios)('$name fails a program that never retries', ({ name }) => {
  for (const seed of seeds)
    expect(
      findFailedChecks(grader, simulateProgram(fireAndForget, buildScenarioPlan(grader, name, seed))),
    ).toContain('convergence')
})
