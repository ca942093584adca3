import type { Trace } from '../../simulator/trace/trace.ts'
import { isHeavyTraffic } from '../checks/network/storms.ts'
import { Run } from '../checks/run.ts'
import { evaluateChecks, evaluateRun, listFailedResults, type RunEvaluation } from '../evaluate/evaluate.ts'
import {
  addReplacedRun,
  addRun,
  cancelRuns,
  createTally,
  isDecided,
  selectChecks,
  type Tally,
} from '../evaluate/tally.ts'
import { finishHeavyRun } from './heavy-traffic.ts'
import type { GradingJob } from './job.ts'

/** The run and tally stages: evaluates the runs in order, until more seeds can't change the verdict. */
export async function runScenarios(job: GradingJob): Promise<Tally> {
  const { task, grader, runs, bundled, execution, sandbox, pause, onEvent } = job
  let tally = createTally(grader, runs)
  if (bundled.kind !== 'built') return tally
  const plans = runs.map(({ plan }) => plan)
  let done = 0
  let prepared: RunEvaluation | undefined
  const onTrace = (trace: Trace) => {
    const run = prepared?.run.trace === trace ? prepared.run : new Run(trace)
    const evaluation = prepared?.run === run ? prepared : evaluateRun(selectChecks(tally, run), run)
    tally = addRun(tally, evaluation)
    onEvent({
      kind: 'run',
      done: ++done,
      runs: runs.length,
      trace,
      failed: listFailedResults(evaluation, task.number),
    })
  }
  const scenarioCount = new Set(runs.map(({ scenario }) => scenario)).size
  const getLimit = () => (isDecided(tally) ? scenarioCount : runs.length)
  for (let first = 0; first < getLimit() && tally.fatalRun === undefined; first = done) {
    const heavy: Run[] = []
    const receive = (trace: Trace) => {
      const run = execution.kind !== 'real-time' && trace.end.kind === 'capped' && new Run(trace)
      if (run && isHeavyTraffic(run)) heavy.push(run)
      else onTrace(trace)
    }
    await sandbox.run(bundled.bundle, plans.slice(first), receive, {
      beforeTrace:
        pause &&
        (async (trace) => {
          const run = new Run(trace)
          prepared = { run, findings: [] }
          for (const finding of evaluateChecks(selectChecks(tally, run), run)) {
            prepared.findings.push(finding)
            await pause()
          }
        }),
      getRunLimit: () => getLimit() - first,
    })
    const [stopped] = heavy
    if (stopped === undefined) break
    const trace = (await finishHeavyRun(job, bundled.bundle, stopped)) ?? stopped.trace
    if (trace.plan.nodes.length < stopped.nodes.length)
      tally = addReplacedRun(tally, evaluateRun(selectChecks(tally, stopped), stopped))
    onTrace(trace)
  }
  return tally.fatalRun === undefined && done >= scenarioCount ? cancelRuns(tally, runs.slice(done)) : tally
}
