import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Bundle } from '../program/source-location.ts'
import type { WatchMode } from './ipc.ts'
import { findPlanExtension } from './plan-extension.ts'
import type { RunnerProcess } from './runner-process.ts'
import { runTrial } from './trial.ts'

/** A run whose plan keeps changing, as in the playground. */
export type LiveRun = {
  /**
   * Returns the same trace as `Sandbox.run`. If the plan extends the previous one, the simulation continues and the
   * earlier event objects keep their identity. Otherwise it starts over. Calls run one at a time, in order. Don't
   * mutate a plan or a trace afterward.
   */
  runTo(plan: Plan): Promise<Trace>
  /** Kills the run's processes. Pending and later calls reject. */
  close(): void
}

export function createLiveRun(bundle: Bundle, acquireRunner: (watch?: WatchMode) => RunnerProcess): LiveRun {
  /** Includes the runners that diagnose a failure. */
  const owned = new Set<RunnerProcess>()
  let runner: RunnerProcess | undefined
  /** The trace of the simulation that `runner` keeps open. */
  let open: Trace | undefined
  let queue: Promise<unknown> = Promise.resolve()
  let isClosed = false

  function requireOpen(): void {
    if (isClosed) throw new Error('The live run was closed.')
  }

  function createRunner(watch?: WatchMode): RunnerProcess {
    requireOpen()
    const created = acquireRunner(watch)
    owned.add(created)
    return created
  }

  function killRunners(except?: RunnerProcess): void {
    for (const other of owned) {
      if (other === except) continue
      other.kill()
      owned.delete(other)
    }
  }

  async function runTo(plan: Plan): Promise<Trace> {
    requireOpen()
    const extension = open && findPlanExtension(open.plan, plan)
    const resume = open && extension && { extension, events: open.events }
    const current = runner ?? createRunner()
    runner = undefined
    open = undefined
    try {
      current.load(bundle.code)
      const result = await runTrial({
        runner: current,
        createRunner,
        bundle,
        trial: 0,
        plan,
        live: { resume },
      })
      requireOpen()
      if (result.runner === current) {
        runner = current
        if (result.trace.end.kind === 'finished') open = result.trace
      }
      return result.trace
    } finally {
      killRunners(runner)
    }
  }

  return {
    runTo(plan) {
      const trace = queue.then(() => runTo(plan))
      queue = trace.catch(() => {})
      return trace
    },
    close() {
      isClosed = true
      killRunners()
    },
  }
}
