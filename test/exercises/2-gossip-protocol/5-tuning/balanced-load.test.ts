import { expect, it } from 'vitest'
import { findMeasurementWindow } from '../../../../exercises/2-gossip-protocol/5-tuning/checks/configured-traffic.ts'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'

it('generates comparable loads before and after reconfiguration for every seed', () => {
  const seeds = Array.from({ length: 200 }, (_, index) => 1000 * (index + 1) + 1)
  expect(
    seeds.filter((seed) => !findMeasurementWindow(buildScenarioPlan(grader, 'knob', seed).operations, 5000)),
  ).toEqual([])
})
