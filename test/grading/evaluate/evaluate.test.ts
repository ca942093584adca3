import { describe, expect, it } from 'vitest'
import { readValidator } from '../../../exercises/shared/checks.ts'
import { type CheckTally, evaluateRun, summarizeCheck } from '../../../lib/grading/evaluate/evaluate.ts'
import { applyRule, fail } from '../../../lib/rules/checks/finding.ts'
import { afterMalformedReply } from '../../../lib/rules/checks/requests/replies.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { checkReadsArePure } from '../../../lib/rules/checks/values/reads.ts'
import type { Check } from '../../../lib/rules/grader/grader.ts'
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
import type { ProgramMain } from '../../support/in-process-program.ts'
import { storeOnlyProgram } from '../../support/programs.ts'

const throwing = () => {
  throw new Error('oops')
}

it.each([
  ["the small scenario's checks", runSmallScenario(solution), ['nothing-lost']],
  ["the large scenario's checks", runLargeScenario(solution), ['nothing-lost', 'silence']],
  ['only checks that accept partial runs after a cap is hit', runLargeScenario(noDedup), ['silence']],
  ['no checks if the program threw', runLargeScenario(throwing), []],
])('evaluateRun runs %s', (_, run, ids) => {
  expect(evaluateRun(createTestGrader(), run).findings.map(({ check }) => check.id)).toEqual(ids)
})

describe('a check that validates reads', () => {
  const readCheck: Check = {
    id: 'reads',
    name: 'Reading',
    scenarios: ['small'],
    modes: [],
    evaluate: (run) => applyRule(readValidator(checkReadsArePure), run),
  }
  const grader = { ...createTestGrader(), checks: [readCheck, ...createTestGrader().checks] }
  const verdicts = (main: ProgramMain) =>
    evaluateRun(grader, runSmallScenario(main)).findings.map(({ check, finding }) => [check.id, finding.kind])

  it("skips the later checks if a node's state is unreadable", () => {
    const slow: ProgramMain = (node) => {
      storeOnlyProgram(node)
      node.on('read', async () => {
        await new Promise((resolve) => node.after(5, () => resolve(undefined)))
        return { type: 'read_ok', messages: [] }
      })
    }
    expect(verdicts(slow)).toEqual([
      ['reads', 'fails'],
      ['nothing-lost', 'skipped'],
    ])
  })

  it('lets the later checks run otherwise', () => {
    expect(verdicts(storeOnlyProgram)).toEqual([
      ['reads', 'holds'],
      ['nothing-lost', 'fails'],
    ])
  })
})

it('skips the later checks after a malformed reply', () => {
  const shapeCheck: Check = {
    id: 'replies',
    name: 'Replies',
    scenarios: ['small'],
    modes: [],
    evaluate: () =>
      fail({ reason: 'missing-field', message: '', steps: [], skipsLaterChecks: afterMalformedReply }),
  }
  const evaluation = evaluateRun(
    { ...createTestGrader(), checks: [lostValuesCheck, shapeCheck, lostValuesCheck] },
    runSmallScenario(storeOnlyProgram),
  )
  expect(evaluation.findings.map(({ finding }) => finding.kind)).toEqual(['fails', 'fails', 'skipped'])
})

describe('summarizeCheck', () => {
  function summarize(runs: Run[], planned = runs.length) {
    const tally: CheckTally = {
      evaluated: runs.length,
      skipReasons: [],
      planned,
      tooHeavy: [],
      failingRuns: [],
    }
    for (const run of runs) {
      const finding = lostValuesCheck.evaluate(run)
      if (finding.kind === 'skipped') tally.skipReasons.push(finding.skipReason)
      if (finding.kind === 'fails') tally.failingRuns.push({ run, finding })
    }
    return summarizeCheck(lostValuesCheck, '1.1', tally)
  }
  const passing = [runSmallScenario(solution), runLargeScenario(solution)]
  const small = runSmallScenario(storeOnlyProgram, 5)
  const large = runLargeScenario(storeOnlyProgram)

  it('passes a check that held in every run', () => {
    expect(summarize(passing)).toMatchObject({ status: 'passed' })
  })

  it('skips a check that no run exercised, and counts only the runs that did', () => {
    const run = runSmallScenario((node) =>
      node.on('broadcast', () => {
        throw node.error(11)
      }),
    )
    const { status, message } = summarize([run])
    expect({ kind: status, skipReason: message }).toEqual(lostValuesCheck.evaluate(run))
    expect(status).toBe('skipped')
    expect(summarize([run]).nothingToJudge).toBe(true)
    expect(summarize([run, ...passing]).message).toMatch(/\b2\b/)
  })

  it('reports the smallest failing run, in any order', () => {
    const { message, reason, steps, at } = expectFailure(lostValuesCheck.evaluate(small))
    const result = summarize([large, small])
    expect(result).toMatchObject({
      status: 'failed',
      message,
      reason,
      steps,
      at,
    })
    expect(result).toMatchObject({ scenario: 'small', seed: 5, replay: '1.1-small-s5' })
    expect(result.size).toEqual({ nodes: 2, requests: 1, faults: 0, messages: 0 })
    expect(summarize([small, large])).toEqual(result)
  })

  it('reports a shrunk run with its original size', () => {
    expect(summarize([markShrunkFrom(large, small)])).toMatchObject({
      replay: '1.1-small-s5-min',
      size: { nodes: 2 },
      shrunkFrom: { nodes: 6 },
    })
  })

  it('picks the first of equally small runs', () => {
    expect(summarize([small, runSmallScenario(storeOnlyProgram, 3)]).seed).toBe(5)
  })

  it('fails a check if any run fails it', () => {
    expect(summarize([...passing, large, ...passing]).scenario).toBe('large')
  })

  it.each([0, 2])('skips a check if only %i of 3 runs were evaluated', (evaluated) => {
    expect(summarize(passing.slice(0, evaluated), 3).status).toBe('skipped')
  })
})

it("doesn't say that a check had nothing to judge if its other runs were blocked", () => {
  const skipReasons = ['no node forwarded anything', 'a reply was malformed']
  const tally = { evaluated: 2, planned: 2, skipReasons, tooHeavy: [], failingRuns: [], wasBlocked: true }
  const { status, nothingToJudge } = summarizeCheck(lostValuesCheck, '1.1', tally)
  expect({ status, nothingToJudge }).toEqual({ status: 'skipped', nothingToJudge: undefined })
})
