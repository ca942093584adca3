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

function createCollector(grader: Grader = createTestGrader()) {
  return new ResultCollector(grader, planRuns(grader, 1))
}

describe('ResultCollector', () => {
  it('returns the checks that each run failed', () => {
    const collector = createCollector()
    const failed = [runLargeScenario(solution), runSmallScenario(storeOnlyProgram)].map(({ trace }) =>
      collector.addRun(trace).map(({ check }) => check.id),
    )
    expect(failed).toEqual([[], ['nothing-lost']])
  })

  it('has one result per check, in declaration order', () => {
    const collector = createCollector()
    collector.addRun(runSmallScenario(solution).trace)
    collector.addRun(runLargeScenario(solution).trace)
    expect(collector.results('1.1').map(({ id, status, message }) => [id, status, message])).toEqual([
      ['nothing-lost', 'passed', expect.stringContaining('2')],
      ['silence', 'passed', expect.stringContaining('1')],
    ])
  })

  it('takes metrics from the first run of the featured scenario', () => {
    const collector = createCollector()
    collector.addRun(runLargeScenario(solution).trace)
    collector.addRun(runSmallScenario(solution).trace)
    expect(collector.metrics).toMatchObject({ serverMessages: 1, writes: 1 })
  })

  it('records the run that ended abnormally', () => {
    const collector = createCollector()
    const storm = runLargeScenario(noDedup).trace
    collector.addRun(storm)
    expect(collector.fatalTrace).toBe(storm)
  })

  it('records a missed coverage goal', () => {
    const grader = createTestGrader()
    for (const scenario of grader.scenarios)
      scenario.coverageGoals = [{ name: 'a message is lost', isMet: () => false }]
    const collector = createCollector(grader)
    collector.addRun(runSmallScenario(solution, 9).trace)
    expect(collector.unmetCoverageGoal).toMatch(/small.*9.*a message is lost/)
  })
})

describe('the featured run', () => {
  it('comes from the featured scenario if everything passed', () => {
    const collector = createCollector()
    const featured = runSmallScenario(solution).trace
    for (const trace of [runLargeScenario(solution).trace, featured]) collector.addRun(trace)
    expect(collector.featuredRun()).toBe(featured)
  })

  it('is the smallest failing run', () => {
    const collector = createCollector()
    const smallest = runSmallScenario(storeOnlyProgram).trace
    for (const trace of [runLargeScenario(storeOnlyProgram).trace, smallest]) collector.addRun(trace)
    expect(collector.featuredRun()).toBe(smallest)
  })

  it('is the run that threw if no check failed', () => {
    const collector = createCollector()
    const thrown = runLargeScenario(() => {
      throw new Error('oops')
    }).trace
    for (const trace of [runSmallScenario(solution).trace, thrown]) collector.addRun(trace)
    expect(collector.featuredRun()).toBe(thrown)
  })

  it('is the shrunk run after replaceFailure', () => {
    const collector = createCollector()
    collector.addRun(runLargeScenario(storeOnlyProgram).trace)
    const first = collector.firstFailure()
    if (first === undefined) throw new Error('nothing failed')
    const shrunk = markShrunkFrom(first.failingRun.run, runSmallScenario(storeOnlyProgram))
    collector.replaceFailure(first.check, first.failingRun, {
      run: shrunk,
      finding: expectFailure(lostValuesCheck.evaluate(shrunk)),
    })
    expect(collector.featuredRun()).toBe(shrunk.trace)
    expect(collector.failures('1.1').map(({ id }) => id)).toEqual(['1.1-small-s1-min'])
  })
})

it('keeps only the reported counterexample of a failed check', () => {
  const collector = createCollector()
  collector.addRun(runLargeScenario(storeOnlyProgram, 3).trace)
  collector.addRun(runLargeScenario(storeOnlyProgram, 4).trace)
  expect(collector.failures('1.1').map(({ id }) => id)).toEqual(['1.1-large-s3'])
})
