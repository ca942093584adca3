import { expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/2-twopset/grader/grader.ts'
import dropsEarlyTombstones from '../../../../solutions/4-epidemic-crdts/2-twopset/mistakes/drops-early-tombstones.ts'
import log from '../../../../solutions/4-epidemic-crdts/2-twopset/variants/operation-log.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'
import { createTwoPhaseSet } from './two-phase-set.ts'

testScenarios(grader, { 'a program that keeps a log': log })

const gradeScenario = (main: ProgramMain, name: string) =>
  findFailedChecks(grader, simulateProgram(main, buildScenarioPlan(grader, name)))

it('catches dropped early tombstones on both isolated and gossiping replicas', () => {
  for (const name of ['script', 'permutations', 'random-histories', 'fault-free'])
    expect(gradeScenario(dropsEarlyTombstones, name).length, name).toBeGreaterThan(0)
  expect(gradeScenario(dropsEarlyTombstones, 'permutations')).toContain('merge-laws')
})

it('catches gossip that stops after an update when no writes follow a partition', () => {
  expect(gradeScenario(createTwoPhaseSet({ gossip: 'after updates' }), 'partition')).toEqual([
    'convergence',
    'convergence',
  ])
})
