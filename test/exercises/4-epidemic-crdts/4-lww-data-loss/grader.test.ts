import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/grader.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import correctStore from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/variants/push-to-all.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { rewriteReplies } from '../../../support/rewrite-replies.ts'
import { simulateProgram } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  detectMistakes,
  findFailedChecks,
  loadBuggyPrograms,
  testScenarios,
} from '../../../support/task-grading.ts'

const getBuggyProgram = await loadBuggyPrograms('4-epidemic-crdts/4-lww-data-loss')

testScenarios(grader, { 'a correct store': correctStore })

describe('the race', () => {
  it.each([1, 2])('is the same in both modes (seed %i)', (seed) => {
    const normalize = ({ scenario: _name, ...rest }: Plan) => JSON.stringify(rest).replaceAll('"lww"', '"vv"')
    expect(normalize(buildScenarioPlan(grader, 'race-lww', seed))).toBe(
      normalize(buildScenarioPlan(grader, 'race-vv', seed)),
    )
  })
})

it('catches a write that is never stored, even if no client reads it', () => {
  const plan = buildScenarioPlan(grader, 'slow-clock-lww')
  const operations = plan.operations.filter(({ body }) => body.type !== 'vv_read')
  const grade = (main: ProgramMain) =>
    findFailedChecks(grader, simulateProgram(main, { ...plan, operations }))
  expect(grade(correctStore)).toEqual([])
  expect(grade(getBuggyProgram('local-write-loses-to-skew'))).toEqual(['last-write'])
})

it('catches a store that treats siblings with equal values as one', () => {
  const mergesEqualValues = rewriteReplies(correctStore, 'vv_read', (reply) => {
    const versions = reply.values as { value: Json }[]
    return { ...reply, values: [...new Map(versions.map((version) => [version.value, version])).values()] }
  })
  const plan = buildScenarioPlan(grader, 'script-vv')
  expect(findFailedChecks(grader, simulateProgram(mergesEqualValues, plan))).toEqual(['siblings'])
})

describe('mistake detection', () => {
  const diagnose = (main: ProgramMain, name: string, seed: number) =>
    detectMistakes(grader, simulateProgram(main, buildScenarioPlan(grader, name, seed)))

  it.each(grader.scenarios.map(({ name }) => name))('finds none for a correct store in %s', (name) => {
    expect(diagnose(correctStore, name, 2)).toEqual([])
  })

  it('detects only local-write-loses-to-skew in slow-clock-lww', () => {
    const slug = 'local-write-loses-to-skew'
    expect(diagnose(getBuggyProgram(slug), 'slow-clock-lww', 1)).toEqual([slug])
  })
})
