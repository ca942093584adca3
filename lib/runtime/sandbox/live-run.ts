import { isDeepStrictEqual } from 'node:util'
import PQueue from 'p-queue'
import { type Micros, toMicros } from '../../simulator/cluster/event-queue.ts'
import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import { type Fault, faultTimeFields, type Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Bundle } from '../program/bundle.ts'
import type { WatchMode } from './ipc.ts'
import { runWithRetry } from './run-with-retry.ts'
import type { RunnerProcess } from './runner-process.ts'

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
  const queue = new PQueue({ concurrency: 1 })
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
      const result = await runWithRetry(bundle, { runner: current, plan, live: { resume } }, createRunner)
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
    runTo: (plan) => queue.add(() => runTo(plan)),
    close() {
      isClosed = true
      killRunners()
    },
  }
}

/** Returns what `next` adds to `previous`, or undefined if it could change anything before `previous.until`. */
function findPlanExtension(previous: Plan, next: Plan): PlanExtension | undefined {
  const { until: oldUntil, faults: oldFaults, operations: oldOperations, ...oldSetup } = previous
  const { until, faults, operations, ...setup } = next
  const now = toMicros(oldUntil)
  const added = operations.slice(oldOperations.length)
  const isExtension =
    // A run that stopped at time 0 hasn't started its clients yet.
    now > 0 &&
    until >= oldUntil &&
    isDeepStrictEqual(setup, oldSetup) &&
    isDeepStrictEqual(listPastFaults(faults, now), listPastFaults(oldFaults, now)) &&
    oldOperations.every(
      (old, index) => old === operations[index] || isDeepStrictEqual(old, operations[index]),
    ) &&
    added.every(({ at, notAfter = at }) => toMicros(Math.min(at, notAfter)) >= now)
  return isExtension ? { until, faults, operations: added } : undefined
}

/** The faults that have had an effect before `now`, without their later times. */
function listPastFaults(faults: Fault[], now: Micros): object[] {
  return faults.flatMap((fault) => {
    const past = Object.entries(fault).filter(
      ([field, value]) => !faultTimeFields.includes(field) || toMicros(value as number) < now,
    )
    return past.some(([field]) => faultTimeFields.includes(field)) ? [Object.fromEntries(past)] : []
  })
}
