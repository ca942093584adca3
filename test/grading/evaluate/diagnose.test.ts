import { describe, expect, it } from 'vitest'
import { neverForwards, noDedup as noDedupMistake } from '../../../lib/authoring/entry-points/mistakes.ts'
import { buildDiagnosis, findEvidence, findMistake } from '../../../lib/grading/evaluate/diagnose.ts'
import { type Citation, cite } from '../../../lib/rules/checks/evidence.ts'
import { fail } from '../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { step } from '../../../lib/rules/checks/steps.ts'
import type { Mistake } from '../../../lib/rules/mistakes/mistake.ts'
import type { Operation } from '../../../lib/simulator/trace/trace-index.ts'
import noDedup from '../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import { expectFailure } from '../../support/finding.ts'
import { lostValuesCheck, runLargeScenario, runSmallScenario } from '../../support/grader.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

const createMistake = (slug: string, evidence: Mistake['evidence']): Mistake => ({
  slug,
  title: slug,
  evidence,
  cause: 'the cause',
  fix: 'the fix',
})

const toFailure = (run: Run) => ({ run, finding: expectFailure(lostValuesCheck.evaluate(run)) })
const small = toFailure(runSmallScenario(storeOnlyProgram))
const large = toFailure(runLargeScenario(storeOnlyProgram))

describe('findEvidence', () => {
  // n2 hears from n1 at 110 ms. The partition hides n3 from both.
  const run = simulateProgram(sendOnceProgram, {
    nodes: ['n1', 'n2', 'n3'],
    faults: [{ kind: 'partition', name: 'p', from: 0, to: 900, links: [{ from: ['n3'], to: ['n1', 'n2'] }] }],
    operations: [
      broadcast(50, 'n3', 40, 'c2'),
      broadcast(100, 'n1', 41),
      broadcast(200, 'n2', 42),
      broadcast(300, 'n1', 43),
    ],
  })
  const [concurrent, earlier, failing, later] = run.index.operations as Operation[]
  const steps = [step.replied(failing as Operation)]

  it.each<[string, boolean, number | undefined, Citation[]]>([
    ['an event that happened before the failure', true, undefined, [earlier]],
    ['an earlier but concurrent event', false, undefined, [concurrent]],
    ['a later event', false, undefined, [later]],
    ['no event', false, undefined, []],
    ['the failing value', true, 42, [failing]],
    ['only another value', false, 42, [earlier]],
    ['the failing value and its causal history', true, 42, [earlier, failing]],
    ['the failing value and a concurrent event', false, 42, [concurrent, failing]],
  ])('evidence that cites %s is accepted: %s', (_, isAccepted, value, citations) => {
    const finding = fail({ reason: 'test', message: '', value, steps })
    const mistake = createMistake('any', () => [cite(citations, '')])
    expect(findEvidence(mistake, { run, finding }) !== undefined).toBe(isAccepted)
  })

  it('skips observations about other values', () => {
    const finding = fail({ reason: 'test', message: '', value: 42, steps })
    const mistake = createMistake('any', ({ index }) => index.operations.map((one) => cite([one.sent], '')))
    expect(findEvidence(mistake, { run, finding })?.events).toEqual([failing?.sent.event])
  })

  it('finds none in a run that refutes the mistake, as a shrunk run may', () => {
    expect(findEvidence(neverForwards, small)).toBeDefined()
    expect(findEvidence({ ...neverForwards, isRefutedBy: () => true }, small)).toBeUndefined()
  })

  it('finds evidence in a run that hit a cap', () => {
    expect(findEvidence(noDedupMistake, { run: runLargeScenario(noDedup) })).toBeDefined()
  })

  it('uses only mistakes with explainsCrashes if the program threw', () => {
    const threw = runSmallScenario(() => {
      throw new Error('oops')
    })
    const mistake = createMistake('any', ({ trace }) => [cite(trace.events, '')])
    expect(findEvidence(mistake, { run: threw })).toBeUndefined()
    expect(findEvidence({ ...mistake, explainsCrashes: true }, { run: threw })).toBeDefined()
  })
})

describe('findMistake', () => {
  const onlyInLarge = createMistake('only-in-large', (run) =>
    run.trace.plan.scenario === 'large' ? neverForwards.evidence(run) : [],
  )

  it('picks the first mistake with evidence, and the first failure that shows it', () => {
    expect(findMistake([onlyInLarge, neverForwards], [small, large], { failed: [], passed: [] })).toEqual({
      mistake: onlyInLarge,
      failure: large,
    })
    expect(findMistake([neverForwards, onlyInLarge], [small, large], { failed: [], passed: [] })).toEqual({
      mistake: neverForwards,
      failure: small,
    })
  })

  it('takes no evidence from the other failing runs', () => {
    expect(
      findMistake([onlyInLarge], [small], { failed: [small.run, large.run], passed: [] }),
    ).toBeUndefined()
  })

  it('drops a mistake that another failing run refutes', () => {
    const refutable = { ...neverForwards, isRefutedBy: (run: Run) => run === large.run }
    expect(findMistake([refutable], [small], { failed: [small.run], passed: [] })).toBeDefined()
    expect(findMistake([refutable], [small], { failed: [small.run, large.run], passed: [] })).toBeUndefined()
    expect(findMistake([refutable], [small], { failed: [small.run], passed: [large.run] })).toBeUndefined()
  })
})

it('names the check, the run and the cited events in a diagnosis', () => {
  expect(buildDiagnosis(neverForwards, small, lostValuesCheck)).toMatchObject({
    slug: 'never-forwards',
    check: 'nothing-lost',
    scenario: 'small',
    seed: 1,
    eventIds: [small.run.events('learn')[0]?.id],
  })
})
