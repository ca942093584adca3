import { describe, expect, it } from 'vitest'
import { getJsonType } from '../../../../exercises/0-warm-up/1-echo/grader/checks.ts'
import grader from '../../../../exercises/0-warm-up/1-echo/grader/grader.ts'
import { edgeCaseValues } from '../../../../exercises/0-warm-up/1-echo/grader/scenarios.ts'
import solution from '../../../../solutions/0-warm-up/1-echo/solution.ts'
import plainProgram from '../../../../solutions/0-warm-up/1-echo/variants/copied-body.js'
import manualReplyProgram from '../../../../solutions/0-warm-up/1-echo/variants/manual-reply.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'
import { repliesWithLatest } from './echoer.ts'

testScenarios(grader, {
  'a program that replies manually': manualReplyProgram,
  'a program that copies the request body': plainProgram,
})

describe('the one-client scenario', () => {
  it('sends values of every JSON type', () => {
    const types = new Set(edgeCaseValues.map(getJsonType))
    expect(types).toEqual(new Set(['string', 'number', 'boolean', 'null', 'array', 'object']))
    const run = simulateProgram(solution, buildScenarioPlan(grader, 'one-client'))
    const sent = run.requests().map(({ request }) => JSON.stringify(request.echo))
    expect(sent).toEqual(expect.arrayContaining(edgeCaseValues.map((value) => JSON.stringify(value))))
  })
})

it('fails a program whose concurrent requests share a variable', () => {
  const run = simulateProgram(repliesWithLatest, buildScenarioPlan(grader, 'ten-clients'))
  expect(findFailedChecks(grader, run)).toEqual(['concurrency'])
})
