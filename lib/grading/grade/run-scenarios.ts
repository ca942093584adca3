import { heavyWork } from '../../runtime/sandbox/run-batch.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'
import { evaluateChecks, evaluateRun, listFailedResults, type RunEvaluation } from '../evaluate/evaluate.ts'
import { limitCaps, maxCaps, superviseHeavyRuns } from '../evaluate/heavy-runs.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import {
  addAbandonedRun,
  addRun,
  cancelRuns,
  createTally,
  isDecided,
  isFinal,
  selectChecks,
  type Tally,
} from '../evaluate/tally.ts'
import type { PlannedRun } from '../grader/planned-runs.ts'
import type { GradingJob } from './job.ts'

/** The run and tally stages: evaluates the runs in order, until the rest aren't worth waiting for. */
export async function runScenarios(job: GradingJob): Promise<Tally> {
  const { task, grader, runs, bundled, execution, sandbox, pause, onEvent, caps = maxCaps } = job
  let tally = createTally(grader, runs)
  if (bundled.kind !== 'built') return tally
  let done = 0
  let prepared: RunEvaluation | undefined
  const onTrace = (trace: Trace) => {
    const evaluation = prepared ?? evaluateNext(tally, new Run(trace))
    prepared = undefined
    tally = addRun(tally, evaluation)
    const failed = listFailedResults(evaluation, task.number)
    onEvent({ kind: 'run', done: ++done, runs: runs.length, trace, outcome: classifyRun(evaluation), failed })
  }
  // Each scenario runs at least once, so that every check gets a result.
  const scenarioCount = new Set(runs.map(({ scenario }) => scenario)).size
  const plans = runs.map(({ plan }) => limitCaps(plan, caps))
  await sandbox.run(bundled.bundle, plans, onTrace, {
    ...superviseHeavyRuns(grader, caps),
    getRunLimit: () => (isFinal(tally) ? 0 : isDecided(tally) ? scenarioCount : runs.length),
    // Once the program can't pass, a prompt answer matters more than what a heavy run might add.
    abandonment: {
      maxWork: heavyWork / execution.slowdown,
      isActive: () => tally.standing !== 'holds',
      onAbandon(index) {
        tally = addAbandonedRun(tally, (runs[index] as PlannedRun).plan)
        done++
      },
    },
    beforeTrace:
      pause &&
      (async (trace) => {
        prepared = await evaluateWithPauses(tally, trace, pause)
      }),
  })
  return !isFinal(tally) && done >= scenarioCount ? cancelRuns(tally, runs.slice(done)) : tally
}

const evaluateNext = (tally: Tally, run: Run) => evaluateRun(selectChecks(tally, run), run)

async function evaluateWithPauses(
  tally: Tally,
  trace: Trace,
  pause: () => Promise<void>,
): Promise<RunEvaluation> {
  await pause()
  const evaluation: RunEvaluation = { run: new Run(trace), findings: [] }
  await pause()
  for (const finding of evaluateChecks(selectChecks(tally, evaluation.run), evaluation.run)) {
    evaluation.findings.push(finding)
    await pause()
  }
  return evaluation
}
