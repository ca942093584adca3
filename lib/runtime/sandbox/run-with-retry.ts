import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import { isLargeCluster, type Plan } from '../../simulator/trace/plan.ts'
import { describeExit } from '../process/describe-exit.ts'
import type { Bundle, Executable } from '../program/bundle.ts'
import { buildTrace, type TracedRun, type WatchedRerun } from './build-trace.ts'
import type { RunnerAnswer, RunnerCommand, WatchMode } from './ipc.ts'
import { getStuckAfterMs } from './limits.ts'
import { OutputReader, type RunnerResult, type RunnerStatus, type RunSupervision } from './output-reader.ts'
import { type RunnerExit, type RunnerProcess, wasKilled } from './runner-process.ts'
import { Watchdog, type WatchdogOptions, type WatchdogPolicy } from './watchdog.ts'

/** CPU time without a message after which the run is repeated in watch mode. */
const suspectAfterMs = 500

export type RunListeners = RunSupervision & WatchdogPolicy

type RunRequest = RunListeners & {
  runner: RunnerProcess
  plan: Plan
  recordsFrom?: number | undefined
  /** Keeps the simulation open. `resume` continues the runner's open simulation, which has produced `events`. */
  live?: { resume: { extension: PlanExtension; events: readonly TraceEvent[] } | undefined } | undefined
}

/**
 * Runs one plan. A runner that hangs, crashes or runs out of memory may not be the program's fault, so the run is
 * repeated in a fresh runner that reports each call. If that runner also fails, the failure is the program's result.
 * Throws HarnessFailure only if the program never started, or if the runner was killed or stalled from outside.
 */
export async function runWithRetry(
  bundle: Bundle,
  request: RunRequest,
  createRunner: (watch: WatchMode) => RunnerProcess,
): Promise<TracedRun> {
  const stuckAfterMs = getStuckAfterMs(bundle.kind === 'go')
  const rerun: WatchedRerun = async (watch, { code = bundle.code, maxBytes } = {}) => {
    const runner = createRunner(watch)
    const watched = { ...request, runner, watch, maxBytes, live: undefined, heartbeatTimeoutMs: stuckAfterMs }
    return { result: await runOnce({ ...bundle, code }, watched), runner }
  }
  const context = { bundle, rerun, earlierEvents: request.live?.resume?.events ?? [] }

  // In a large cluster, one garbage collection can take `suspectAfterMs`, and filling the heap again takes too long.
  const isLarge = isLargeCluster(request.plan)
  const first = await runOnce(bundle, {
    ...request,
    heartbeatTimeoutMs: isLarge ? stuckAfterMs : suspectAfterMs,
  })
  const isFinal =
    first.kind === 'ended' || first.kind === 'abandoned' || (first.kind === 'out-of-memory' && isLarge)
  if (isFinal) return addLogCut(await buildTrace(first, request.runner, context), first)

  request.runner.kill()
  if (request.isUnwanted?.()) return buildTrace({ ...first, kind: 'abandoned' }, request.runner, context)
  // Free the events before the rerun produces them again.
  first.events.length = 0
  const second = await rerun('calls')
  return addLogCut(await buildTrace(second.result, second.runner, context), second.result)
}

/** A runner can be ahead of a run that was stopped from outside, so its cut may come after the end. */
function addLogCut(run: TracedRun, { logCut }: RunnerResult): TracedRun {
  return logCut && logCut.at <= run.trace.end.at ? { ...run, trace: { ...run.trace, logCut } } : run
}

/** Sends a program and a plan to a runner, and waits until the run ends, the runner exits, or the watchdog gives up. */
export function runOnce(program: Executable, request: RunRequest & WatchdogOptions): Promise<RunnerResult> {
  const { runner, live } = request
  return new Promise((resolve) => {
    // Afterward, the runner may already be busy with another run.
    let isOver = false
    const answer = (value: RunnerAnswer) => {
      if (!isOver) runner.answer(value)
    }
    const reader = new OutputReader({ ...request, earlierEvents: live?.resume?.events, answer })
    const watchdog = new Watchdog({ ...request, isGo: program.kind === 'go' }, reader, finish)

    function finish(status: RunnerStatus): void {
      if (isOver) return
      isOver = true
      watchdog.stop()
      runner.onMessage = () => {}
      runner.onExit = () => {}
      resolve(reader.finish(status))
    }

    runner.onMessage = (message, length) => {
      const status = reader.read(message, length)
      if (status) finish(status)
    }
    runner.onExit = (exit) => finish(classifyExit(exit))
    runner.load(program)
    runner.send(toCommand(request))
  })
}

function toCommand(request: RunRequest & WatchdogOptions): RunnerCommand {
  const { plan, watch, isInstrumented, live, raiseCaps, checkpoints, compressAfterBytes } = request
  if (live?.resume) return { kind: 'extend', extension: live.resume.extension }
  return {
    kind: 'run',
    plan,
    ...(watch && { watch }),
    ...(isInstrumented && { isInstrumented, recordsFrom: request.recordsFrom }),
    ...(live && { isLive: true }),
    ...(raiseCaps && { asksAtCap: true }),
    checkpointWork: checkpoints?.everyWork,
    compressAfterBytes,
  }
}

function classifyExit(exit: RunnerExit): RunnerStatus {
  const { code, signal, stderr } = exit
  if (/heap out of memory|Allocation failed|invalid (array|table|size)/i.test(stderr))
    return { kind: 'out-of-memory' }
  // Node.js prints the error message between a source excerpt and the stack trace.
  const errorLine = /^.*\berror\b.*: .*$/im.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1) ?? ''
  const detail = `it ${describeExit(code, signal)}${errorLine === '' ? '' : `: ${errorLine.trim()}`}`
  return { kind: 'runner-failed', detail, isExternal: wasKilled(exit) }
}
