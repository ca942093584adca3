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
import type { Node } from '../../../lib/simulator/node/api.ts'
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

const getEvaluatedIds = (run: Run) =>
  evaluateRun(createTestGrader(), run).findings.map(({ check }) => check.id)

describe('evaluateRun', () => {
  it("runs the checks for the run's scenario", () => {
    expect([
      getEvaluatedIds(runSmallScenario(solution)),
      getEvaluatedIds(runLargeScenario(solution)),
    ]).toEqual([['nothing-lost'], ['nothing-lost', 'silence']])
  })

  it('runs only checks that accept partial runs after a cap is hit', () => {
    expect(getEvaluatedIds(runLargeScenario(noDedup))).toEqual(['silence'])
  })

  it('runs no checks if the program threw', () => {
    const throwing = () => {
      throw new Error('oops')
    }
    expect(getEvaluatedIds(runLargeScenario(throwing))).toEqual([])
  })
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
  const tally = (runs: Run[], planned = runs.length): CheckTally => ({
    evaluated: runs.length,
    skipReasons: runs.flatMap((run) => {
      const finding = lostValuesCheck.evaluate(run)
      return finding.kind === 'skipped' ? [finding.skipReason] : []
    }),
    planned,
    failingRuns: runs.flatMap((run) => {
      const finding = lostValuesCheck.evaluate(run)
      return finding.kind === 'fails' ? [{ run, finding }] : []
    }),
  })

  it('passes a check that held in every run', () => {
    expect(
      summarizeCheck(lostValuesCheck, '1.1', tally([runSmallScenario(solution), runLargeScenario(solution)])),
    ).toMatchObject({
      status: 'passed',
      chain: [],
    })
  })

  it('skips a check that no run exercised', () => {
    const rejectingProgram = (node: Node) =>
      node.on('broadcast', () => {
        throw node.error(11)
      })
    const allSkipped = tally([runSmallScenario(rejectingProgram)])
    expect(summarizeCheck(lostValuesCheck, '1.1', allSkipped)).toMatchObject({
      status: 'skipped',
      message: allSkipped.skipReasons[0],
    })
  })

  it('reports the smallest failing run, in any order', () => {
    const runs = [runLargeScenario(storeOnlyProgram), runSmallScenario(storeOnlyProgram, 5)]
    const finding = expectFailure(lostValuesCheck.evaluate(runs[1] as Run))
    for (const order of [runs, runs.toReversed()]) {
      expect(summarizeCheck(lostValuesCheck, '1.1', tally(order))).toMatchObject({
        status: 'failed',
        message: finding.message,
        reason: finding.reason,
        steps: finding.steps,
        chain: finding.steps.map(formatStep),
        at: finding.at,
        scenario: 'small',
        seed: 5,
        replay: '1.1-small-s5',
      })
    }
  })

  it('reports the size of the failing run', () => {
    expect(summarizeCheck(lostValuesCheck, '1.1', tally([runSmallScenario(storeOnlyProgram)])).size).toEqual({
      nodes: 2,
      requests: 1,
      faults: 0,
      messages: 0,
    })
  })

  it('reports a shrunk run with its original size', () => {
    const { failingRuns, ...rest } = tally([runLargeScenario(storeOnlyProgram)])
    const run = markShrunkFrom(runLargeScenario(storeOnlyProgram), runSmallScenario(storeOnlyProgram))
    const shrunk = { run, finding: expectFailure(lostValuesCheck.evaluate(run)) }
    expect(failingRuns).toHaveLength(1)
    expect(summarizeCheck(lostValuesCheck, '1.1', { ...rest, failingRuns: [shrunk] })).toMatchObject({
      replay: '1.1-small-s1-min',
      size: { nodes: 2 },
      shrunkFrom: { nodes: 6 },
    })
  })

  it('picks the first of equally small runs', () => {
    expect(
      summarizeCheck(
        lostValuesCheck,
        '1.1',
        tally([runSmallScenario(storeOnlyProgram, 7), runSmallScenario(storeOnlyProgram, 3)]),
      ).seed,
    ).toBe(7)
  })

  it('fails a check if any run fails it', () => {
    expect(
      summarizeCheck(
        lostValuesCheck,
        '1.1',
        tally([runSmallScenario(solution), runLargeScenario(storeOnlyProgram), runLargeScenario(solution)]),
      ).scenario,
    ).toBe('large')
  })

  it.each([
    [0, 3],
    [2, 3],
  ])('skips a check if only %i of %i runs were evaluated', (evaluated, planned) => {
    const runs = Array.from({ length: evaluated }, (_, seed) => runSmallScenario(solution, seed))
    expect(summarizeCheck(lostValuesCheck, '1.1', tally(runs, planned)).status).toBe('skipped')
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
    const throwing = () => {
      throw new Error('oops')
    }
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
