import { describe, expect, it } from 'vitest'
import { evaluateRun } from '../../../lib/grading/evaluate/evaluate.ts'
import { selectFailure } from '../../../lib/grading/evaluate/select-failure.ts'
import { addRun, createTally } from '../../../lib/grading/evaluate/tally.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { buildGradeResult } from '../../../lib/grading/grade/result.ts'
import type { Judgment } from '../../../lib/grading/grade/verdict.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import noDedup from '../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { expectFailure } from '../../support/finding.ts'
import { createGradeOptions } from '../../support/first-task.ts'
import {
  createTestGrader,
  lostValuesCheck,
  markShrunkFrom,
  runLargeScenario,
  runSmallScenario,
} from '../../support/grader.ts'
import { storeOnlyProgram } from '../../support/programs.ts'

const job = await buildJob({ ...createGradeOptions(solution), grader: createTestGrader() }, [])

function judge(runs: Run[], grader = createTestGrader()): Judgment {
  const tally = runs
    .map((run) => evaluateRun(grader, run))
    .reduce(addRun, createTally(grader, planRuns(grader, 1)))
  return { tally, failure: selectFailure(tally), verdict: { verdict: 'violated' }, fatalError: undefined }
}

const collect = (...args: Parameters<typeof judge>) => buildGradeResult(job, judge(...args))

describe('the stages of grading', () => {
  it('leave an earlier tally as it was', () => {
    const { tally } = judge([runLargeScenario(storeOnlyProgram)])
    const summarize = () => [
      tally.scenarios.length,
      tally.witnesses.failed.length,
      [...tally.checks.values()].map(({ failingRuns }) => failingRuns.length),
    ]
    const later = addRun(tally, evaluateRun(tally.grader, runSmallScenario(storeOnlyProgram)))
    expect(later.checks.get(lostValuesCheck)?.failingRuns).toHaveLength(2)
    expect(summarize()).toEqual([1, 1, [1, 0]])
  })

  it('announce the checks that each run failed', async () => {
    const listFailed = async (main: typeof solution) => {
      const failed: string[][] = []
      const grader = createTestGrader()
      await gradeRuns(
        {
          ...createGradeOptions(main),
          grader,
          onEvent: (event) => event.kind === 'run' && failed.push(event.failed.map(({ id }) => id)),
        },
        planRuns(grader, 1),
      )
      return failed
    }
    expect(await listFailed(solution)).toEqual([[], []])
    expect(await listFailed(storeOnlyProgram)).toEqual([['nothing-lost'], ['nothing-lost']])
  })

  it('pause after each check of a run, and evaluate it only once', async () => {
    const log: string[] = []
    const grader = createTestGrader()
    const checks = grader.checks.map((check) => ({
      ...check,
      evaluate(run: Run) {
        log.push(check.id)
        return check.evaluate(run)
      },
    }))
    const pause = async () => void log.push('pause')
    await gradeRuns(
      { ...createGradeOptions(solution), grader: { ...grader, checks }, pause },
      planRuns(grader, 1).slice(1),
    )
    expect(log).toEqual(['pause', 'pause', 'nothing-lost', 'pause', 'silence', 'pause'])
  })

  it('give one result per check, in declaration order', () => {
    const result = collect([runSmallScenario(solution), runLargeScenario(solution)])
    expect(result.report.checks.map(({ id, status, message }) => [id, status, message])).toEqual([
      ['nothing-lost', 'passed', expect.stringContaining('2')],
      ['silence', 'passed', expect.stringContaining('1')],
    ])
  })

  it('take metrics from the first run of the featured scenario', () => {
    const result = collect([runLargeScenario(solution), runSmallScenario(solution)])
    expect(result.report.metrics).toMatchObject({ serverMessages: 1, writes: 1 })
  })

  it('record the run that ended abnormally, which is fatal unless a check explains it', () => {
    const storm = runLargeScenario(noDedup)
    const withoutQuiescence = { ...createTestGrader(), checks: [lostValuesCheck] }
    expect(judge([storm], withoutQuiescence).tally.fatalRun?.trace).toBe(storm.trace)
    const { standing, fatalRun, stoppedRun } = judge([storm]).tally
    expect([standing, fatalRun]).toEqual(['incorrect', undefined])
    expect(stoppedRun).toBe(storm)
  })

  it('fail a run that a check and a detector throw on', () => {
    const throwError = () => {
      throw new TypeError('odd trace')
    }
    const grader = {
      ...createTestGrader(),
      checks: [{ ...lostValuesCheck, evaluate: throwError }],
      mistakes: [{ slug: 'odd', title: '', cause: '', fix: '', evidence: throwError }],
    }
    const result = collect([runSmallScenario(solution)], grader)
    expect(result.report.checks).toMatchObject([{ status: 'failed', reason: 'uninterpretable-run' }])
    expect(result.report.mistakes).toEqual([])
  })

  it('fail a run that missed a coverage goal', () => {
    const grader = createTestGrader()
    for (const scenario of grader.scenarios)
      scenario.coverageGoals = [{ name: 'a message is lost', isMet: () => false }]
    const result = collect([runSmallScenario(solution, 9)], grader)
    expect(result.report.checks[0]).toMatchObject({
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
    expect(collect([other, featured]).featuredRun).toBe(featured.trace)
  })

  it('is the shrunk run, once that replaces the counterexample', () => {
    const judgment = judge([runLargeScenario(storeOnlyProgram)])
    const first = judgment.failure
    if (first === undefined) throw new Error('nothing failed')
    const shrunk = markShrunkFrom(first.failingRun.run, runSmallScenario(storeOnlyProgram))
    const failure = {
      ...first,
      failingRun: { run: shrunk, finding: expectFailure(lostValuesCheck.evaluate(shrunk)) },
    }
    const result = buildGradeResult(job, { ...judgment, failure })
    expect(result.featuredRun).toBe(shrunk.trace)
    expect(result.failures.map(({ id }) => id)).toEqual(['1.1-small-s1-min'])
  })
})

it('keeps only the reported counterexample of a failed check', () => {
  const result = collect([runLargeScenario(storeOnlyProgram, 3), runLargeScenario(storeOnlyProgram, 4)])
  expect(result.failures.map(({ id }) => id)).toEqual(['1.1-large-s3'])
})
