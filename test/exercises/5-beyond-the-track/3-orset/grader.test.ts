import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/3-orset/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import removesConcurrentAdds from '../../../../solutions/5-beyond-the-track/3-orset/mistakes/removes-concurrent-adds.ts'
import reusesTags from '../../../../solutions/5-beyond-the-track/3-orset/mistakes/reused-tags.ts'
import solution from '../../../../solutions/5-beyond-the-track/3-orset/solution.ts'
import { runPlan } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  diagnoseProgram,
  findFailedChecks,
  testScenarios,
} from '../../../support/task-grading.ts'

testScenarios(grader, { 'the solution': solution })

it('catches a remove that deletes a concurrent add across a partition', () => {
  expect(
    findFailedChecks(grader, runPlan(removesConcurrentAdds, buildScenarioPlan(grader, 'partition'))),
  ).toEqual(['convergence'])
  expect(diagnoseProgram(grader, ['partition'], removesConcurrentAdds)).toEqual(['removes-concurrent-adds'])
})

it('diagnoses tag reuse when a node cannot re-add its own elements', () => {
  expect(diagnoseProgram(grader, ['partition'], reusesTags)).toEqual(['reused-tags'])
})

it('catches a slow reply', () => {
  const repliesLate = (node: Node) => {
    node.on('add', (_, message) => void node.after(200, () => node.reply(message, { type: 'add_ok' })))
    node.on('read', () => ({ type: 'read_ok', elements: [] }))
  }
  const plan = buildScenarioPlan(grader, 'partition')
  const operations = plan.operations.filter(({ body }) => body.type === 'add')
  expect(findFailedChecks(grader, runPlan(repliesLate, { ...plan, operations }))).toContain('available')
})
