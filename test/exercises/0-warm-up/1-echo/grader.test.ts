import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/0-warm-up/1-echo/grader.ts'
import { awkwardValues } from '../../../../exercises/0-warm-up/1-echo/scenarios.ts'
import solution from '../../../../solutions/0-warm-up/1-echo/solution.ts'
import byHand from '../../../../solutions/0-warm-up/1-echo/variants/by-hand.ts'
import plain from '../../../../solutions/0-warm-up/1-echo/variants/plain.js'
import { simulateProgram } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  diagnoseProgram,
  loadBuggyPrograms,
  testScenarios,
} from '../../../support/task-grading.ts'

testScenarios(grader, {
  'the solution': solution,
  'an answer sent by hand': byHand,
  'a body that goes back whole': plain,
})

describe('the values', () => {
  it('are of every kind that JSON knows, and each is sent', () => {
    const kinds = awkwardValues.map((value) =>
      Array.isArray(value) ? 'list' : value === null ? 'null' : typeof value,
    )
    expect(new Set(kinds)).toEqual(new Set(['string', 'number', 'boolean', 'null', 'list', 'object']))
    const ran = simulateProgram(solution, buildScenarioPlan(grader, 'one-client'))
    const sent = ran.index.operations.map(({ request }) => JSON.stringify(request.echo))
    expect(sent).toEqual(expect.arrayContaining(awkwardValues.map((value) => JSON.stringify(value))))
  })

  it('are as many as the text says', () => {
    const text = readFileSync(
      new URL('../../../../exercises/0-warm-up/1-echo/task.md', import.meta.url),
      'utf8',
    )
    const { operations } = buildScenarioPlan(grader, 'one-client')
    expect(text).toContain(`one client, ${operations.length} requests`)
  })
})

describe('a mistake', async () => {
  const wrong = await loadBuggyPrograms('0-warm-up/1-echo')

  it.each(grader.mistakes.map(({ slug }) => slug))('is named: %s', (slug) => {
    const scenarios = grader.scenarios.map(({ name }) => name)
    expect(diagnoseProgram(grader, scenarios, wrong(slug))).toEqual([slug])
  })

  it('is proved by no run of the solution', () => {
    const scenarios = grader.scenarios.map(({ name }) => name)
    expect(diagnoseProgram(grader, scenarios, solution)).toEqual([])
  })
})
