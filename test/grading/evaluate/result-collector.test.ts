import { describe, expect, it } from 'vitest'
import type { Run } from '../../../lib/grading/checks/run.ts'
import { ResultCollector } from '../../../lib/grading/evaluate/result-collector.ts'
import { planRuns } from '../../../lib/grading/grader/planned-runs.ts'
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

function collect(runs: Run[], grader = createTestGrader()) {
  const collector = new ResultCollector(grader, planRuns(grader, 1))
  for (const { trace } of runs) collector.addRun(trace)
  collector.selectFailure()
  return collector
}

describe('ResultCollector', () => {
  it('returns the checks that each run failed', () => {
    const collector = collect([])
    const failed = [runLargeScenario(solution), runSmallScenario(storeOnlyProgram)].map(({ trace }) =>
      collector.addRun(trace).map(({ check }) => check.id),
    )
    expect(failed).toEqual([[], ['nothing-lost']])
  })

  it('pauses after each check of a prepared run, and evaluates it only once', async () => {
    const log: string[] = []
    const grader = createTestGrader()
    const checks = grader.checks.map((check) => ({
      ...check,
      evaluate(run: Run) {
        log.push(check.id)
        return check.evaluate(run)
      },
    }))
    const collector = collect([], { ...grader, checks })
    const { trace } = runLargeScenario(solution)
    await collector.prepareRun(trace, async () => void log.push('pause'))
    expect(collector.addRun(trace)).toEqual([])
    expect(log).toEqual(['pause', 'pause', 'nothing-lost', 'pause', 'silence', 'pause'])
  })

  it('has one result per check, in declaration order', () => {
    const collector = collect([runSmallScenario(solution), runLargeScenario(solution)])
    expect(collector.results('1.1').map(({ id, status, message }) => [id, status, message])).toEqual([
      ['nothing-lost', 'passed', expect.stringContaining('2')],
      ['silence', 'passed', expect.stringContaining('1')],
    ])
  })

  it('takes metrics from the first run of the featured scenario', () => {
    const collector = collect([runLargeScenario(solution), runSmallScenario(solution)])
    expect(collector.metrics).toMatchObject({ serverMessages: 1, writes: 1 })
  })

  it('records the run that ended abnormally', () => {
    const storm = runLargeScenario(noDedup)
    expect(collect([storm]).fatalRun?.trace).toBe(storm.trace)
  })

  it('fails a run that a check and a detector throw on', () => {
    const throwError = () => {
      throw new TypeError('odd trace')
    }
    const grader = {
      ...createTestGrader(),
      checks: [{ ...lostValuesCheck, evaluate: throwError }],
      mistakes: [{ slug: 'odd', title: '', cause: '', fix: '', evidence: throwError }],
    }
    const collector = collect([runSmallScenario(solution)], grader)
    expect(collector.results('1.1')).toMatchObject([{ status: 'failed', reason: 'uninterpretable-run' }])
    expect(collector.diagnose()).toBeUndefined()
  })

  it('fails a run that missed a coverage goal', () => {
    const grader = createTestGrader()
    for (const scenario of grader.scenarios)
      scenario.coverageGoals = [{ name: 'a message is lost', isMet: () => false }]
    const collector = collect([runSmallScenario(solution, 9)], grader)
    expect(collector.results('1.1')[0]).toMatchObject({
      status: 'failed',
      reason: 'coverage-goal-missed',
      seed: 9,
    })
  })
})

describe('the featured run', () => {
  const throwing = () => {
    throw new Error('oops')
  }

  it.each([
    ['from the featured scenario if all passed', runLargeScenario(solution), runSmallScenario(solution)],
    ['the smallest failing run', runLargeScenario(storeOnlyProgram), runSmallScenario(storeOnlyProgram)],
    ['the run that threw if no check failed', runSmallScenario(solution), runLargeScenario(throwing)],
  ])('is %s', (_, other, featured) => {
    expect(collect([other, featured]).featuredRun()).toBe(featured.trace)
  })

  it('is the shrunk run after setFailure', () => {
    const collector = collect([runLargeScenario(storeOnlyProgram)])
    const first = collector.selectFailure()
    if (first === undefined) throw new Error('nothing failed')
    const shrunk = markShrunkFrom(first.failingRun.run, runSmallScenario(storeOnlyProgram))
    collector.setFailure({
      ...first,
      failingRun: { run: shrunk, finding: expectFailure(lostValuesCheck.evaluate(shrunk)) },
    })
    expect(collector.featuredRun()).toBe(shrunk.trace)
    expect(collector.failures('1.1').map(({ id }) => id)).toEqual(['1.1-small-s1-min'])
  })
})

it('keeps only the reported counterexample of a failed check', () => {
  const collector = collect([runLargeScenario(storeOnlyProgram, 3), runLargeScenario(storeOnlyProgram, 4)])
  expect(collector.failures('1.1').map(({ id }) => id)).toEqual(['1.1-large-s3'])
})
