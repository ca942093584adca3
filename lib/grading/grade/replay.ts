import { UserError } from '../../common/user-error.ts'
import { type RunId, runIdForPlan } from '../../report/run-id.ts'
import { buildSeededPlan, planRuns } from '../../rules/grader/planned-runs.ts'
import { toGradingSeed } from '../../rules/scenarios/run-seeds.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { findMistake } from '../evaluate/diagnose.ts'
import { restrictGraderToPlan } from '../evaluate/fairness.ts'
import { getCheckTally } from '../evaluate/tally.ts'
import { confirmDiagnosis } from './confirm-diagnosis.ts'
import { buildJob, type GradeOptions } from './job.ts'
import { reportJudgment, shrinkJudgment } from './report-judgment.ts'
import { amendReport, finishGrading, type GradeResult } from './result.ts'
import { runScenarios } from './run-scenarios.ts'
import { decideVerdict, type Judgment } from './verdict.ts'

/**
 * Grades the program on a single run, using the saved plan or else rebuilding it from the run ID. With `star`, it
 * explains that missed star, and shrinks its run if the rule allows. A grading doesn't take the time to do that.
 */
export async function replay(
  options: GradeOptions & { star?: string | undefined },
  id: RunId,
  savedPlan?: Plan,
): Promise<GradeResult> {
  const { grader, star } = options
  const { scenario: name, seed, shrunk } = id
  const scenario = grader.scenarios.find((candidate) => candidate.name === name)
  if (scenario === undefined) throw new UserError('unknown-scenario', formatUnknownScenario(options, name))
  if (star !== undefined) requireStar(options, star)
  const plan = savedPlan ?? buildSeededPlan(scenario, seed)
  const job = await buildJob({ ...options, grader: await restrictGraderToPlan(options, plan) }, [
    { scenario, plan },
  ])
  const judged = selectLead(await decideVerdict(job, await runScenarios(job)), plan, star)
  const hasPassed = judged.verdict.verdict === 'passed'
  const original = plan.shrunkFrom ? { scenario, plan: buildSeededPlan(scenario, seed) } : undefined
  const singleRun = { grader, original }
  if ((shrunk || (star !== undefined && hasPassed)) && plan.shrunkFrom === undefined) {
    const built = { ...options, bundled: job.bundled }
    const smaller =
      (hasPassed ? undefined : await findGradedPlan(built, id)) ??
      getFeaturedPlan(await shrinkJudgment(job, await confirmDiagnosis(job, judged, singleRun), singleRun))
    // Every check's result must describe the run that is shown, and not the one that it was shrunk from.
    if (smaller?.shrunkFrom) {
      const result = await replay(built, id, smaller)
      return hasPassed ? offerOriginalRun(result, plan) : result
    }
  }
  const result = await reportJudgment(job, judged, { singleRun, shrinks: false })
  return finishGrading(job, amendReport(result, { isReplay: true }))
}

/** A run that was shrunk for a star is never saved. Replaying the original for that star shrinks it the same way. */
function offerOriginalRun(result: GradeResult, original: Plan): GradeResult {
  const { task, checks } = result.report
  const id = runIdForPlan(task, original)
  return amendReport(result, {
    checks: checks.map((check) => (check.replay ? { ...check, replay: id } : check)),
  })
}

/** Leads with the failure that the plan was shrunk for or, if the run passes, with a missed star. */
function selectLead(judgment: Judgment, { shrunkFor }: Plan, star: string | undefined): Judgment {
  const { tally, verdict } = judgment
  const failures = tally.grader.checks
    .filter(({ isStar = false }) => isStar === (verdict.verdict === 'passed'))
    .flatMap((check) => getCheckTally(tally, check).failingRuns.map((failingRun) => ({ check, failingRun })))
  // Two parts of a check can fail for the same reason. The one that a grading selects comes first.
  const lead =
    [...(judgment.failure ? [judgment.failure] : []), ...failures].find(
      ({ check, failingRun }) =>
        check.id === shrunkFor?.check && failingRun.finding.reason === shrunkFor.reason,
    ) ?? failures.find(({ check }) => check.isStar && check.id === (star ?? check.id))
  if (lead === undefined) return judgment
  const mistakes = lead.check.isStar ? [] : tally.grader.mistakes
  const mistake = findMistake(mistakes, [lead.failingRun], tally.witnesses)?.mistake
  return { ...judgment, failure: { kind: 'violation', ...lead, mistake, isChosen: true } }
}

/**
 * A grading's other runs decide which failure it shrinks, so this repeats that grading. Undefined if it doesn't lead to
 * this run, because the ID is from `fuzz`, or the program has changed.
 */
async function findGradedPlan(options: GradeOptions, { scenario, seed }: RunId): Promise<Plan | undefined> {
  const job = await buildJob({ ...options, onEvent: () => {} }, planRuns(options.grader, toGradingSeed(seed)))
  const judged = await decideVerdict(job, await runScenarios(job))
  const plan = getFeaturedPlan(judged)
  const isSameRun = plan?.scenario === scenario && plan.seed === seed
  return isSameRun ? getFeaturedPlan(await shrinkJudgment(job, judged)) : undefined
}

const getFeaturedPlan = ({ tally, failure }: Judgment) => (tally.fatalRun ?? failure?.failingRun.run)?.plan

function requireStar({ task, grader }: GradeOptions, star: string): void {
  const ids = [...new Set(grader.checks.filter(({ isStar }) => isStar).map(({ id }) => id))]
  if (!ids.includes(star))
    throw new UserError(
      'unknown-star',
      `Task ${task.number} has no star "${star}". It has ${ids.join(', ') || 'none'}.`,
    )
}

function formatUnknownScenario({ task, grader }: GradeOptions, name: string): string {
  const names = grader.scenarios.map((scenario) => scenario.name).join(', ')
  return `Task ${task.number} has no scenario "${name}". It has ${names}.`
}
