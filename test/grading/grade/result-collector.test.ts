import { describe, expect, it } from 'vitest'
import type { Grader } from '../../../lib/grading/grade/grader.ts'
import { planRuns } from '../../../lib/grading/grade/planned-runs.ts'
import { ResultCollector } from '../../../lib/grading/grade/result-collector.ts'
import noDedup from '../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { expectFailure } from '../../support/finding.ts'
import {
  createTestGrader,
  lostValuesCheck,
  markShrunkFrom,
  runLargeScenario,
  runSmallScenario,
} from '../../support/grader.ts'
import { storeOnlyProgram } from '../../support/programs.ts'

function collector(grader: Grader = createTestGrader()) {
  return new ResultCollector(grader, planRuns(grader, 1))
}

describe('what the runs of a grading show', () => {
  it('is told run by run: which checks failed', () => {
    const runs = collector()
    const failed = [runLargeScenario(solution), runSmallScenario(storeOnlyProgram)].map(({ trace }) =>
      runs.addRun(trace).map(({ check }) => check.id),
    )
    expect(failed).toEqual([[], ['nothing-lost']])
  })

  it('has a result for each check, in the order of the grader', () => {
    const runs = collector()
    runs.addRun(runSmallScenario(solution).trace)
    runs.addRun(runLargeScenario(solution).trace)
    expect(runs.results('1.1').map(({ id, status, message }) => [id, status, message])).toEqual([
      ['nothing-lost', 'passed', 'Held in all 2 runs.'],
      ['silence', 'passed', 'Held in 1 run.'],
    ])
  })

  it('is measured on the first run of the scenario to exhibit', () => {
    const runs = collector()
    runs.addRun(runLargeScenario(solution).trace)
    runs.addRun(runSmallScenario(solution).trace)
    expect(runs.metrics).toMatchObject({ serverMessages: 1, writes: 1 })
  })

  it('names the run in which the program ended itself', () => {
    const runs = collector()
    const storm = runLargeScenario(noDedup).trace
    runs.addRun(storm)
    expect(runs.fatalTrace).toBe(storm)
  })

  it('says what a scenario was meant to exercise and did not', () => {
    const grader = createTestGrader()
    for (const scenario of grader.scenarios)
      scenario.coverageGoals = [{ name: 'a message is lost', isMet: () => false }]
    const runs = collector(grader)
    runs.addRun(runSmallScenario(solution, 9).trace)
    expect(runs.unmetCoverageGoal).toBe(
      'The scenario "small" (seed 9) is meant to show this and did not: a message is lost.',
    )
  })
})

describe('the run worth looking at', () => {
  it('is the showpiece when all is well', () => {
    const runs = collector()
    const showpiece = runSmallScenario(solution).trace
    for (const trace of [runLargeScenario(solution).trace, showpiece]) runs.addRun(trace)
    expect(runs.featuredRun()).toBe(showpiece)
  })

  it('is the smallest that failed', () => {
    const runs = collector()
    const smallest = runSmallScenario(storeOnlyProgram).trace
    for (const trace of [runLargeScenario(storeOnlyProgram).trace, smallest]) runs.addRun(trace)
    expect(runs.featuredRun()).toBe(smallest)
  })

  it('is the one that ended the program when nothing else failed', () => {
    const runs = collector()
    const thrown = runLargeScenario(() => {
      throw new Error('oops')
    }).trace
    for (const trace of [runSmallScenario(solution).trace, thrown]) runs.addRun(trace)
    expect(runs.featuredRun()).toBe(thrown)
  })

  it('is the smaller one that was put in its place', () => {
    const runs = collector()
    runs.addRun(runLargeScenario(storeOnlyProgram).trace)
    const first = runs.firstFailure()
    if (first === undefined) throw new Error('nothing failed')
    const shrunk = markShrunkFrom(first.failingRun.run, runSmallScenario(storeOnlyProgram))
    runs.replaceFailure(first.check, first.failingRun, {
      run: shrunk,
      finding: expectFailure(lostValuesCheck.evaluate(shrunk)),
    })
    expect(runs.featuredRun()).toBe(shrunk.trace)
    expect(runs.failures('1.1').map(({ id }) => id)).toEqual(['1.1-small-s1-min'])
  })
})

it('of the runs that fail a check, the one its result points at is kept', () => {
  const runs = collector()
  runs.addRun(runLargeScenario(storeOnlyProgram, 3).trace)
  runs.addRun(runLargeScenario(storeOnlyProgram, 4).trace)
  expect(runs.failures('1.1').map(({ id }) => id)).toEqual(['1.1-large-s3'])
})
