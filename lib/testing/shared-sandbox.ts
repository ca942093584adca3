import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import type { Bundle } from '../runtime/program/bundle.ts'
import type { LiveRun } from '../runtime/sandbox/live-run.ts'
import { Sandbox } from '../runtime/sandbox/sandbox.ts'
import { isLargeCluster, type Plan } from '../simulator/trace/plan.ts'
import type { Trace } from '../simulator/trace/trace.ts'

/** Long enough for consecutive calls to share runners, and short enough that a finished script exits promptly. */
const idleMs = 200
/** Test runners already run files in parallel. */
const maxRunners = 2

let sandbox: Sandbox | undefined
let users = 0
let idleTimer: NodeJS.Timeout | undefined
/** The large cluster that ran last. Only one stays open, because each holds a process and up to its whole heap. */
let openCluster: { bundle: Bundle; run: LiveRun; isBusy: boolean } | undefined

/** Calls `use` with a shared sandbox that closes when it's idle, so that tests need no cleanup call. */
export async function withSandbox<T>(use: (sandbox: Sandbox) => Promise<T>): Promise<T> {
  clearTimeout(idleTimer)
  sandbox ??= new Sandbox(join(findPackageRoot(), 'dist'), Math.min(availableParallelism(), maxRunners))
  users++
  try {
    return await use(sandbox)
  } finally {
    if (--users === 0) idleTimer = setTimeout(closeSandbox, idleMs)
  }
}

/** A large cluster takes seconds to rerun, so consecutive calls continue one simulation. The trace is the same. */
export function runPlan(bundle: Bundle, plan: Plan): Promise<Trace> {
  return withSandbox(async (sandbox) => {
    if (isLargeCluster(plan) && !openCluster?.isBusy) return await continueRun(sandbox, bundle, plan)
    const traces: Trace[] = []
    // Tests get the trace, so its bodies must be plain objects.
    await sandbox.run(bundle, [plan], (trace) => traces.push(trace), { compressAfterBytes: undefined })
    return traces[0] as Trace
  })
}

async function continueRun(sandbox: Sandbox, bundle: Bundle, plan: Plan): Promise<Trace> {
  if (openCluster?.bundle !== bundle) {
    openCluster?.run.close()
    openCluster = { bundle, run: sandbox.openLiveRun(bundle), isBusy: false }
  }
  const cluster = openCluster
  cluster.isBusy = true
  try {
    return await cluster.run.runTo(plan)
  } finally {
    cluster.isBusy = false
  }
}

function closeSandbox(): void {
  // A timer that was set before `vi.useFakeTimers()` can't be canceled.
  if (users > 0) return
  sandbox?.close()
  sandbox = undefined
  openCluster = undefined
}
