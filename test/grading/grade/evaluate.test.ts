import { describe, expect, it } from 'vitest'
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

const judgedIds = (ran: Run) => evaluateRun(createTestGrader(), ran).findings.map(({ check }) => check.id)

describe('a run is put to the checks', () => {
  it('that look at its scenario', () => {
    expect([judgedIds(runSmallScenario(solution)), judgedIds(runLargeScenario(solution))]).toEqual([
      ['nothing-lost'],
      ['nothing-lost', 'silence'],
    ])
  })

  it('that can bear it, when a cap cut it off', () => {
    expect(judgedIds(runLargeScenario(noDedup))).toEqual(['silence'])
  })

  it('not at all when the program ended it', () => {
    const throwing = () => {
      throw new Error('oops')
    }
    expect(judgedIds(runLargeScenario(throwing))).toEqual([])
  })
})

describe('where a node cannot be asked what it knows', () => {
  const reading: Check = {
    ...{ id: 'reads', name: 'Reading', validatesReads: true, scenarios: ['small'] },
    evaluate: (ran) => checkReadsArePure(ran),
  }
  const grader = { ...createTestGrader(), checks: [reading, ...createTestGrader().checks] }
  const verdicts = (main: ProgramMain) =>
    evaluateRun(grader, runSmallScenario(main)).findings.map(({ check, finding }) => [check.id, finding.kind])

  it('only the check of reading is told, and not what it would make others say', () => {
    const slow: ProgramMain = (node) => {
      storeOnlyProgram(node)
      node.on('read', async () => {
        await new Promise((resolve) => node.after(5, () => resolve(undefined)))
        return { type: 'read_ok', messages: [] }
      })
    }
    expect(verdicts(slow)).toEqual([
      ['reads', 'fails'],
      ['nothing-lost', 'idle'],
    ])
  })

  it('others are judged where it can', () => {
    expect(verdicts(storeOnlyProgram)).toEqual([
      ['reads', 'holds'],
      ['nothing-lost', 'fails'],
    ])
  })
})

it('where an answer is misshapen no check after that is told', () => {
  const shape: Check = {
    ...{ id: 'answers', name: 'Answers', required: true, scenarios: ['small'] },
    evaluate: () => ({ kind: 'fails', message: 'A field is missing.', isMisshapen: true }),
  }
  const judged = evaluateRun(
    { ...createTestGrader(), checks: [lostValuesCheck, shape, lostValuesCheck] },
    runSmallScenario(storeOnlyProgram),
  )
  expect(judged.findings.map(({ finding }) => finding.kind)).toEqual(['fails', 'fails', 'idle'])
})

describe('the result of a check', () => {
  const tally = (runs: Run[], planned = runs.length): CheckTally => ({
    evaluated: runs.length,
    skipReasons: runs.flatMap((ran) => {
      const finding = lostValuesCheck.evaluate(ran)
      return finding.kind === 'idle' ? [finding.why] : []
    }),
    planned,
    failingRuns: runs.flatMap((ran) => {
      const finding = lostValuesCheck.evaluate(ran)
      return finding.kind === 'fails' ? [{ run: ran, finding }] : []
    }),
  })

  it('is passed when it held in all its runs', () => {
    expect(
      summarizeCheck(lostValuesCheck, '1.1', tally([runSmallScenario(solution), runLargeScenario(solution)])),
    ).toMatchObject({
      status: 'passed',
      message: 'Held in all 2 runs.',
      chain: [],
    })
  })

  it('is skipped when no run came to what it looks at', () => {
    const refusing = (node: Node) =>
      node.on('broadcast', () => {
        throw node.error(11)
      })
    expect(summarizeCheck(lostValuesCheck, '1.1', tally([runSmallScenario(refusing)]))).toMatchObject({
      status: 'skipped',
      message: 'Not judged: no "broadcast" was acknowledged, and no "read" showed a value.',
    })
  })

  it('is the failure of its smallest run, whatever the order', () => {
    const runs = [runLargeScenario(storeOnlyProgram), runSmallScenario(storeOnlyProgram, 5)]
    const finding = expectFailure(lostValuesCheck.evaluate(runs[1] as Run))
    for (const order of [runs, runs.toReversed()]) {
      expect(summarizeCheck(lostValuesCheck, '1.1', tally(order))).toMatchObject({
        status: 'failed',
        message: finding.message,
        chain: finding.chain,
        at: finding.at,
        scenario: 'small',
        seed: 5,
        replay: '1.1-small-s5',
      })
    }
  })

  it('says how much there is to read in that run', () => {
    expect(summarizeCheck(lostValuesCheck, '1.1', tally([runSmallScenario(storeOnlyProgram)])).size).toEqual({
      nodes: 2,
      requests: 1,
      faults: 0,
      messages: 0,
    })
  })

  it('points at the smaller run that shows the same, and says what it was made from', () => {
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

  it('is that of the first among runs of one size', () => {
    expect(
      summarizeCheck(
        lostValuesCheck,
        '1.1',
        tally([runSmallScenario(storeOnlyProgram, 7), runSmallScenario(storeOnlyProgram, 3)]),
      ).seed,
    ).toBe(7)
  })

  it('is failed by one run among many', () => {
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
  ])('is skipped, not passed, when it held in %i of %i runs and the rest was never seen', (seen, planned) => {
    const runs = Array.from({ length: seen }, (_, seed) => runSmallScenario(solution, seed))
    expect(summarizeCheck(lostValuesCheck, '1.1', tally(runs, planned)).status).toBe('skipped')
  })
})

describe('a diagnosis', () => {
  const named = (slug: string, evidence: Mistake['evidence'], instead: string[] = []): Mistake => ({
    ...{ slug, title: `Title of ${slug}`, evidence, cause: 'the cause', fix: 'the fix' },
    supersedes: instead,
  })
  const mistakes = [
    named('never-forwards', (ran) => detectNoForwarding(ran, workload)),
    named('no-dedup', (ran) => detectMissingDeduplication(ran, workload)),
  ]
  const diagnosed = (runs: Run[], known = mistakes) => {
    const grader = createTestGrader(known)
    return diagnose(
      grader,
      runs.map((ran) => evaluateRun(grader, ran)),
    )
  }

  it('names the mistake that a failing run proves, with its evidence', () => {
    expect(diagnosed([runSmallScenario(storeOnlyProgram)])).toEqual([
      {
        slug: 'never-forwards',
        title: 'Title of never-forwards',
        evidence: 'n1 acknowledged 42, and in the whole run not one of the 2 nodes sent another a message.',
        cause: 'the cause',
        fix: 'the fix',
        scenario: 'small',
        seed: 1,
        size: { nodes: 2, requests: 1, faults: 0, messages: 0 },
      },
    ])
  })

  it('names a mistake proved by a run that a cap cut off', () => {
    expect(diagnosed([runLargeScenario(noDedup)]).map(({ slug }) => slug)).toEqual(['no-dedup'])
  })

  it('asks of a run that the program ended itself only who claims to explain such ends', () => {
    const throwing = () => {
      throw new Error('oops')
    }
    const evidence = ({ trace }: Run) =>
      trace.end.kind === 'threw' ? trace.end.error : 'something is missing'
    const known = [named('silent', evidence), { ...named('ends', evidence), explainsCrashes: true }]
    expect(
      diagnosed([runSmallScenario(throwing)], known).map(({ slug, evidence: said }) => [slug, said]),
    ).toEqual([['ends', 'Error: oops']])
  })

  it('takes its evidence from the smallest run', () => {
    const [found] = diagnosed([runLargeScenario(storeOnlyProgram), runSmallScenario(storeOnlyProgram)])
    expect(found?.evidence).toContain('the 2 nodes')
  })

  it('drops a mistake that another failing run refutes', () => {
    const suspected = named('never-forwards', ({ trace }) =>
      trace.plan.scenario === 'small' ? 'so it seems' : undefined,
    )
    const refuted = { ...suspected, isRefutedBy: ({ trace }: Run) => trace.plan.scenario === 'large' }
    expect(diagnosed([runSmallScenario(storeOnlyProgram)], [refuted])).toHaveLength(1)
    expect(
      diagnosed([runSmallScenario(storeOnlyProgram), runLargeScenario(storeOnlyProgram)], [refuted]),
    ).toEqual([])
  })

  it('looks at no run in which all is well', () => {
    const suspicious = [named('always', () => 'it looks like it')]
    expect(diagnosed([runSmallScenario(solution), runLargeScenario(solution)], suspicious)).toEqual([])
  })

  it('leaves out a mistake that another one explains', () => {
    const both = [named('vague', () => 'something'), named('exact', () => 'this very thing', ['vague'])]
    expect(diagnosed([runSmallScenario(storeOnlyProgram)], both).map(({ slug }) => slug)).toEqual(['exact'])
  })
})
