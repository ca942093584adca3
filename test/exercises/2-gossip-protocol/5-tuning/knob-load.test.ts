import { expect, it } from 'vitest'
import { evenLoad } from '../../../../exercises/2-gossip-protocol/5-tuning/checks/configured-traffic.ts'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'

it('every seed gives a load whose halves can be compared', () => {
  const seeds = Array.from({ length: 200 }, (_, index) => 1000 * (index + 1) + 1)
  expect(seeds.filter((seed) => !evenLoad(buildScenarioPlan(grader, 'knob', seed).operations, 5000))).toEqual(
    [],
  )
})
