import type { RunSize } from '../../simulator/trace/plan.ts'
import type { Finding } from '../checks/finding.ts'
import type { Run } from '../checks/run.ts'
import type { Check, Grader, Mistake } from './grader.ts'
import type { CheckResult, Diagnosis } from './report.ts'
import { runIdForPlan } from './run-id.ts'

/** What one run said about each check that looks at its scenario. */
export type RunEvaluation = {
  run: Run
  findings: { check: Check; finding: Finding }[]
  /** What was found when the run was searched for each known mistake, by slug: a search can cost more than the run. */
  evidence: Map<string, string | undefined>
}

/** Puts a run to the checks of its scenario. A run that a cap cut off is put only to those that can bear it. */
export function evaluateRun(grader: Grader, run: Run): RunEvaluation {
  const { plan, end } = run.trace
  const checks = grader.checks.filter(
    ({ scenarios, acceptsPartialRuns }) =>
      scenarios.includes(plan.scenario) &&
      (end.kind === 'finished' || (end.kind === 'capped' && acceptsPartialRuns === true)),
  )
  const isUnreadable = run.trace.events.some(({ kind }) => kind === 'unreadable')
  let heldBack: Finding | undefined
  const findings = checks.map((check) => {
    const finding = heldBack ?? check.evaluate(run)
    if (finding.kind === 'fails') {
      if (isUnreadable && check.validatesReads === true) heldBack = { kind: 'idle', why: notSeen }
      if (finding.isMalformed || finding.isMisshapen /* LEGACY */)
        heldBack = { kind: 'idle', why: notUnderstood }
      if (check.isPrerequisite) heldBack = { kind: 'idle', why: notFounded }
    }
    return { check, finding }
  })
  return { run, findings, evidence: new Map() }
}

/**
 * How far a check got: in how many runs it was judged, of how many, why some of them had nothing to judge, and the
 * runs that failed it.
 */
export type CheckTally = {
  evaluated: number
  skipReasons: string[]
  planned: number
  failingRuns: FailingRun[]
}

/** A run that failed a check. */
export type FailingRun = { run: Run; finding: Finding & { kind: 'fails' } }

export type FailedCheck = { check: Check; failingRun: FailingRun }

/** One result a check: of its failing runs the smallest speaks, of equal ones the first. */
export function summarizeCheck(
  check: Check,
  task: string,
  { evaluated, skipReasons, planned, failingRuns }: CheckTally,
): CheckResult {
  const { id, name } = check
  const required = check.gold !== true
  const worst = findSmallestFailure(failingRuns)
  if (worst !== undefined) return buildFailedResult(check, task, worst)
  if (evaluated < planned || evaluated === 0) {
    const message = check.usesScheduleSearch ? notSearched : planned === 0 ? notLookedAt : notJudged
    return { id, name, required, status: 'skipped', message, chain: [] }
  }
  if (skipReasons.length === evaluated) {
    return { id, name, required, status: 'skipped', message: skipReasons[0] ?? notLookedAt, chain: [] }
  }
  return { id, name, required, status: 'passed', message: held(evaluated), chain: [] }
}

/** What a run that failed a check shows. */
export function buildFailedResult(check: Check, task: string, { run, finding }: FailingRun): CheckResult {
  const { scenario, seed, shrunkFrom } = run.trace.plan
  const { message, reason, value, steps = [], at } = finding
  const chain = finding.chain /* LEGACY */ ?? steps.map(({ text }) => text)
  return {
    id: check.id,
    name: check.name,
    required: check.gold !== true,
    status: 'failed',
    ...(check.rule !== undefined && { rule: check.rule }),
    message,
    reason,
    value,
    chain,
    steps,
    scenario,
    seed,
    size: getRunSize(run),
    ...(shrunkFrom && { shrunkFrom }),
    replay: runIdForPlan(task, run.trace.plan),
    ...(at === undefined ? {} : { at }),
  }
}

/** The known mistakes that the failing runs prove, the one that explains another in its place. */
export function diagnose(grader: Grader, judgements: RunEvaluation[]): Diagnosis[] {
  const wrong = judgements
    .filter(({ run, findings }) => run.trace.end.kind !== 'finished' || findings.some(isRequiredFailure))
    .sort((a, b) => weightOf(a.run) - weightOf(b.run))
  const found = grader.mistakes.flatMap((mistake) => {
    for (const judgement of wrong) {
      const { run } = judgement
      if (endedItself(run) && mistake.explainsCrashes !== true) continue
      const evidence = evidenceOf(mistake, judgement)
      if (evidence === undefined) continue
      return wrong.some((other) => mistake.isRefutedBy?.(other.run)) ? [] : [{ mistake, evidence, run }]
    }
    return []
  })
  const explained = new Set(found.flatMap(({ mistake }) => mistake.supersedes ?? []))
  return found
    .filter(({ mistake }) => !explained.has(mistake.slug))
    .map(({ mistake: { slug, title, cause, fix }, evidence, run }) => {
      const { scenario, seed } = run.trace.plan
      return { slug, title, evidence, cause, fix, scenario, seed, size: getRunSize(run) }
    })
}

function evidenceOf(mistake: Mistake, { run, evidence }: RunEvaluation): string | undefined {
  if (!evidence.has(mistake.slug)) evidence.set(mistake.slug, mistake.evidence(run))
  return evidence.get(mistake.slug)
}

export function isRequiredFailure({ check, finding }: RunEvaluation['findings'][number]): boolean {
  return check.gold !== true && finding.kind === 'fails'
}

/** The failing run that is the easiest to read; of equal ones the first. */
export function findSmallestFailure(failing: FailingRun[]): FailingRun | undefined {
  const [first] = failing.toSorted((a, b) => weightOf(a.run) - weightOf(b.run))
  return first
}

/** Such a run breaks off in the middle of a step, so what it lacks proves nothing. */
function endedItself({ trace: { end } }: Run): boolean {
  return end.kind !== 'finished' && end.kind !== 'capped'
}

export function getRunSize({ trace, index }: Run): RunSize {
  const { nodes, operations, faults } = trace.plan
  return {
    nodes: nodes.length,
    requests: operations.length,
    faults: faults.length,
    messages: index.serverMessages.length,
  }
}

/** A run is the easier to read the fewer nodes and faults it has, in this order. Graders list plain scenarios first. */
function weightOf({ trace }: Run): number {
  const { nodes, faults } = trace.plan
  return nodes.length * 1e6 + faults.length
}

const notSeen = 'Not judged: a node could not be asked what it knows.'
const notUnderstood = 'Not judged: an answer does not have the documented shape.'
const notFounded = 'Not judged: it builds on a check above that failed.'
const notLookedAt = 'Not judged: other scenarios show it.'
const notSearched = 'Not judged: only a whole grading in simulated time searches schedules.'
const notJudged = 'Not judged: the program was stopped before a run could show it.'

function held(runs: number): string {
  return runs === 1 ? 'Held in 1 run.' : `Held in all ${runs} runs.`
}
