import { isDeepStrictEqual } from 'node:util'
import type { Diagnosis } from '../../report/report.ts'
import { describeUnusualData } from '../../report/unusual-data.ts'
import type { Run } from '../../rules/checks/run.ts'
import { dataMistakes } from '../../rules/mistakes/data-mistakes.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import { getBodyBytes } from '../../simulator/trace/lazy-body.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import { type DataSuspect, listDataSuspects } from '../evaluate/data-suspects.ts'
import { evaluateCheck, evaluateRun, type FailedCheck, getRunSize, hasFailed } from '../evaluate/evaluate.ts'
import { type GradingContext, restrictGraderToPlan } from '../evaluate/fairness.ts'
import { getRerunCaps } from '../evaluate/heavy-runs.ts'
import { runAndCheck } from '../evaluate/run-and-check.ts'
import { diagnoseSelection, failsWithPlainData, type Selection } from '../evaluate/select-failure.ts'
import { createRerunBudget } from '../shrink/rerun-budget.ts'
import { type DataExperiment, findDataCulprit } from './experiment.ts'

type DataDiagnosisOptions = GradingContext & {
  program: Bundle
  /** Stops early, without a diagnosis. */
  signal?: AbortSignal | undefined
}

const eventBudget = 400_000
/** Shortening a longer value would lower a program's costs, whatever its bug. */
const maxLengthInCostFailure = 64

/** Reruns the featured failure or crash with plain keys and values, and blames one only if that makes the run pass. */
export async function diagnoseData(
  options: DataDiagnosisOptions,
  selection: Selection,
): Promise<Diagnosis | undefined> {
  const { fatalRun } = selection.tally
  const failure = !fatalRun && selection.failure?.kind === 'violation' ? selection.failure : undefined
  const run = fatalRun ?? failure?.failingRun.run
  if (run === undefined || !isRepeatable(run) || (failure && fillsPackets(run))) return undefined
  const isCost =
    run.trace.end.kind === 'capped' ||
    failure?.check.modes.some((mode) => mode === 'traffic' || mode === 'no-shrink')
  const suspects = listDataSuspects(run).filter(
    ({ value }) => !isCost || JSON.stringify(value).length <= maxLengthInCostFailure,
  )
  // If the check also fails without unusual data, then a rerun that passes is probably luck.
  if (suspects.length === 0 || (failure && failsWithPlainData(selection.tally, failure.check)))
    return undefined
  const likeliest = findMentioned(suspects, run, failure)
  const culprit = await findDataCulprit({
    run,
    suspects,
    likeliest,
    rerun: createRerun(options, run, failure),
  })
  if (culprit === undefined) return undefined
  const found = { evidence: describeUnusualData(culprit.data), unusualData: culprit.data }
  const detected = failure?.mistake?.explainsUnusualData && diagnoseSelection(selection)
  if (detected) return { ...detected, ...found }
  const { slug, title, cause, fix } = dataMistakes[culprit.kind]
  const { scenario, seed } = run.plan
  const check = failure && { check: failure.check.id }
  return { slug, title, cause, fix, ...found, ...check, scenario, seed, size: getRunSize(run) }
}

/** A hang takes seconds of real time to repeat, and a limit run is explained by its threshold. */
function isRepeatable({ plan, trace: { end } }: Run): boolean {
  return end.kind !== 'stuck' && end.kind !== 'out-of-memory' && plan.limit === undefined
}

/** Under a packet limit, a replacement of another length changes what fits, so a rerun could pass by luck. */
function fillsPackets({ plan: { maxPacketBytes }, index }: Run): boolean {
  if (maxPacketBytes === undefined) return false
  return index.serverMessages.some(({ event }) => getBodyBytes(event.body) > maxPacketBytes / 2)
}

/** Values don't affect the network's timing, so the same crash happens at the same moment. A cap counts traffic instead. */
function isSameEnd(a: RunEnd, b: RunEnd): boolean {
  return a.kind === b.kind && (a.kind === 'capped' || a.at === b.at)
}

/** The suspect that the finding names or, after a crash or a storm, that the last message carries. */
function findMentioned(suspects: DataSuspect[], run: Run, failure: FailedCheck | undefined) {
  const finding = failure?.failingRun.finding
  if (finding) return suspects.find(({ role, value }) => isDeepStrictEqual(value, finding[role]))
  const body = run.events('send').at(-1)?.body
  const carried = suspects.filter(
    ({ value }) =>
      body && (typeof value === 'string' || typeof value === 'number') && containsValue(body, value),
  )
  return carried.length === 1 ? carried[0] : undefined
}

function createRerun(
  options: DataDiagnosisOptions,
  original: Run,
  failure: FailedCheck | undefined,
): DataExperiment['rerun'] {
  const { grader, sandbox, program, signal } = options
  const budget = createRerunBudget(eventBudget, signal)
  return async (plan: Plan) => {
    if (budget.isSpent()) return 'unknown'
    const caps = getRerunCaps(plan, failure?.check)
    const evaluation = await runAndCheck({ grader, sandbox, program, caps }, plan)
    const { run, findings } = evaluation
    const { end } = run.trace
    budget.charge(run, { isSlow: !isRepeatable(run) })
    const finding = findings.find(({ check }) => check === failure?.check)?.finding
    const failsAgain = failure
      ? finding?.kind === 'fails' && finding.reason === failure.failingRun.finding.reason
      : isSameEnd(end, original.trace.end)
    if (failsAgain) return 'fails'
    if (end.kind !== 'finished' || (failure && evaluateCheck(failure.check, run).kind !== 'holds'))
      return 'unknown'
    if (!hasFailed(evaluation)) return 'passes'
    // A shrunk plan can make other checks impossible to pass. `replay` leaves those out too.
    return hasFailed(evaluateRun(await restrictGraderToPlan(options, plan), run)) ? 'unknown' : 'passes'
  }
}
