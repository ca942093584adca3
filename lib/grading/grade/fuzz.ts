import { selectExecution } from '../../rules/grader/execution.ts'
import type { Scenario } from '../../rules/grader/grader.ts'
import { buildSeededPlan, getGeneratedScenarios, type PlannedRun } from '../../rules/grader/planned-runs.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import { hasFailed, type RunEvaluation } from '../evaluate/evaluate.ts'
import { type ConfirmedRun, runAndConfirmEach } from '../evaluate/run-and-confirm.ts'
import { addRun, createTally } from '../evaluate/tally.ts'
import { addToCoverage, emptyCoverage, type FuzzCoverage } from './fuzz-coverage.ts'
import { buildJob, type GradeOptions } from './job.ts'
import { reportJudgment } from './report-judgment.ts'
import { finishGrading, type GradeResult } from './result.ts'
import { decideVerdict } from './verdict.ts'

export type FuzzLimit = { runs: number } | { seconds: number }

export type FuzzResult = {
  /** Counts only the runs that passed. */
  coverage: FuzzCoverage
  /** The number of runs that our solution fails too. */
  unfairRuns: number
  durationMs: number
  /** The shrunk failing run or the build error, if any. */
  failure?: GradeResult
}

/** `hasFailed` is set as soon as a run fails, before that run is shrunk. */
export type FuzzProgress = Omit<FuzzResult, 'failure'> & { hasFailed: boolean }

type FailedRun = { planned: PlannedRun; evaluation: RunEvaluation }

/** Plans are built in batches, so that memory stays flat however long the search runs. */
const batchSize = 64

/** Fuzzing seed n uses the run seeds from 1,000,000n + 1, which `grade` with a small seed never reaches. */
const seedStride = 1_000_000

/** Tests a program on generated plans until a run fails or the limit is reached. The task must have a generated scenario. */
export async function fuzz(
  options: GradeOptions,
  limit: FuzzLimit,
  onProgress: (progress: FuzzProgress) => void = () => {},
): Promise<FuzzResult> {
  const { task, file, sandbox, now } = options
  const startedAt = now()
  let coverage = emptyCoverage
  let unfairRuns = 0
  const getProgress = () => ({ coverage, unfairRuns, durationMs: Math.round(now() - startedAt) })
  const bundled = await bundleProgram(file)
  const grader = selectExecution(bundled).adaptGrader(options.grader)
  const explain = async (failed?: FailedRun) => {
    const job = await buildJob({ ...options, bundled }, failed ? [failed.planned] : [])
    const tally = createTally(grader, job.runs)
    const judgment = await decideVerdict(job, failed ? addRun(tally, failed.evaluation) : tally)
    const result = await reportJudgment(job, judgment, { singleRun: { grader: options.grader } })
    return { ...getProgress(), failure: finishGrading(job, result) }
  }
  if (bundled.kind === 'build-error') return explain()
  const maxRuns = 'runs' in limit ? limit.runs : Number.POSITIVE_INFINITY
  const isTimeUp = () => 'seconds' in limit && now() - startedAt >= limit.seconds * 1000
  do {
    const first = coverage.runs + unfairRuns
    const length = Math.min(batchSize, maxRuns - first)
    const runs = Array.from({ length }, (_, offset) => planFuzzRun(options, first + offset))
    let failed: FailedRun | undefined
    const onOutcome = (outcome: ConfirmedRun, index: number) => {
      if (outcome.kind !== 'judged') unfairRuns++
      else if (hasFailed(outcome.evaluation))
        failed = { planned: runs[index] as PlannedRun, evaluation: outcome.evaluation }
      else coverage = addToCoverage(coverage, outcome.evaluation.run)
      onProgress({ ...getProgress(), hasFailed: failed !== undefined })
    }
    const plans = runs.map(({ plan }) => plan)
    const getRunLimit = () => (failed || isTimeUp() ? 0 : length)
    await runAndConfirmEach({ task, grader, sandbox, program: bundled.bundle }, plans, onOutcome, {
      getRunLimit,
    })
    if (failed) return explain(failed)
  } while (coverage.runs + unfairRuns < maxRuns && !isTimeUp())
  return getProgress()
}

/** Cycles through the task's generated scenarios. Each of them gets consecutive seeds. */
function planFuzzRun({ grader, seed }: GradeOptions, index: number): PlannedRun {
  const scenarios = getGeneratedScenarios(grader)
  const scenario = scenarios[index % scenarios.length] as Scenario
  // The remainder keeps the largest `--seed` from overflowing a safe integer.
  const runSeed = (seed % 1e9) * seedStride + Math.floor(index / scenarios.length) + 1
  return { scenario, plan: buildSeededPlan(scenario, runSeed) }
}
