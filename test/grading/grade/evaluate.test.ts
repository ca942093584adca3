import { describe, expect, it } from 'vitest'
import { fail } from '../../../lib/grading/checks/finding.ts'
import { detectMissingDeduplication } from '../../../lib/grading/checks/mistakes/missing-deduplication.ts'
import { detectNoForwarding } from '../../../lib/grading/checks/mistakes/no-forwarding.ts'
import type { Run } from '../../../lib/grading/checks/run.ts'
import { checkReadsArePure } from '../../../lib/grading/checks/values/reads.ts'
import {
  type CheckTally,
  diagnose,
  evaluateRun,
  summarizeCheck,
} from '../../../lib/grading/grade/evaluate.ts'
import { formatStep } from '../../../lib/grading/grade/failure-details.ts'
import type { Check, Mistake } from '../../../lib/grading/grade/grader.ts'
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
import { workload } from '../../support/run.ts'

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
    validatesReads: true,
    scenarios: ['small'],
    evaluate: (run) => checkReadsArePure(run),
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
    evaluate: () => fail({ reason: 'missing-field', message: '', steps: [], isMalformed: true }),
  }
  const evaluation = evaluateRun(
    { ...createTestGrader(), checks: [lostValuesCheck, shapeCheck, lostValuesCheck] },
    runSmallScenario(storeOnlyProgram),
  )
  expect(evaluation.findings.map(({ finding }) => finding.kind)).toEqual(['fails', 'fails', 'skipped'])
})

describe('summarizeCheck', () => {
  function summarize(runs: Run[], planned = runs.length) {
    const tally: CheckTally = { evaluated: runs.length, skipReasons: [], planned, failingRuns: [] }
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
    expect(summarize(passing)).toMatchObject({ status: 'passed', chain: [] })
  })

  it('skips a check that no run exercised', () => {
    const run = runSmallScenario((node) =>
      node.on('broadcast', () => {
        throw node.error(11)
      }),
    )
    const { status, message } = summarize([run])
    expect({ kind: status, skipReason: message }).toEqual(lostValuesCheck.evaluate(run))
    expect(status).toBe('skipped')
  })

  it('reports the smallest failing run, in any order', () => {
    const { message, reason, steps, at } = expectFailure(lostValuesCheck.evaluate(small))
    const result = summarize([large, small])
    expect(result).toMatchObject({
      status: 'failed',
      message,
      reason,
      steps,
      chain: steps.map(formatStep),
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

describe('diagnose', () => {
  const createMistake = (
    slug: string,
    evidence: Mistake['evidence'],
    supersedes: string[] = [],
  ): Mistake => ({
    slug,
    title: `Title of ${slug}`,
    evidence,
    cause: 'the cause',
    fix: 'the fix',
    supersedes,
  })
  const mistakes = [
    createMistake('never-forwards', (run) => detectNoForwarding(run, workload)),
    createMistake('no-dedup', (run) => detectMissingDeduplication(run, workload)),
  ]
  const diagnoseRuns = (runs: Run[], known = mistakes) => {
    const grader = createTestGrader(known)
    return diagnose(
      grader,
      runs.map((run) => evaluateRun(grader, run)),
    )
  }

  it('reports a detected mistake with its evidence', () => {
    expect(diagnoseRuns([runSmallScenario(storeOnlyProgram)])).toEqual([
      {
        slug: 'never-forwards',
        title: 'Title of never-forwards',
        evidence: detectNoForwarding(runSmallScenario(storeOnlyProgram), workload),
        cause: 'the cause',
        fix: 'the fix',
        scenario: 'small',
        seed: 1,
        size: { nodes: 2, requests: 1, faults: 0, messages: 0 },
      },
    ])
  })

  it('detects a mistake in a run that hit a cap', () => {
    expect(diagnoseRuns([runLargeScenario(noDedup)]).map(({ slug }) => slug)).toEqual(['no-dedup'])
  })

  it('considers only mistakes with explainsCrashes if the program threw', () => {
    const evidence = ({ trace }: Run) =>
      trace.end.kind === 'threw' ? trace.end.error : 'something is missing'
    const known = [
      createMistake('unrelated', evidence),
      { ...createMistake('crash', evidence), explainsCrashes: true },
    ]
    expect(
      diagnoseRuns([runSmallScenario(throwing)], known).map(({ slug, evidence: text }) => [slug, text]),
    ).toEqual([['crash', 'Error: oops']])
  })

  it('takes its evidence from the smallest run', () => {
    const [diagnosis] = diagnoseRuns([runLargeScenario(storeOnlyProgram), runSmallScenario(storeOnlyProgram)])
    expect(diagnosis?.size.nodes).toBe(2)
  })

  it('drops a mistake that another failing run refutes', () => {
    const suspected = createMistake('never-forwards', ({ trace }) =>
      trace.plan.scenario === 'small' ? 'evidence' : undefined,
    )
    const refuted = { ...suspected, isRefutedBy: ({ trace }: Run) => trace.plan.scenario === 'large' }
    expect(diagnoseRuns([runSmallScenario(storeOnlyProgram)], [refuted])).toHaveLength(1)
    expect(
      diagnoseRuns([runSmallScenario(storeOnlyProgram), runLargeScenario(storeOnlyProgram)], [refuted]),
    ).toEqual([])
  })

  it('ignores passing runs', () => {
    const alwaysDetected = [createMistake('always', () => 'evidence')]
    expect(diagnoseRuns([runSmallScenario(solution), runLargeScenario(solution)], alwaysDetected)).toEqual([])
  })

  it('omits a superseded mistake', () => {
    const both = [
      createMistake('vague', () => 'evidence'),
      createMistake('exact', () => 'evidence', ['vague']),
    ]
    expect(diagnoseRuns([runSmallScenario(storeOnlyProgram)], both).map(({ slug }) => slug)).toEqual([
      'exact',
    ])
  })
})
