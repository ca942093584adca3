import { HarnessFailure } from '../../common/harness-failure.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import {
  createCutoffEnd,
  type ExitSite,
  type RunEnd,
  unhandledRejectionLabel,
} from '../../simulator/trace/event.ts'
import { isLargeCluster, type Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { locateLogs } from '../program/locate-logs.ts'
import { type Bundle, resolveStack } from '../program/source-location.ts'
import { explainUnsupportedEnd } from '../program/unsupported.ts'
import { type AttemptOptions, type AttemptResult, maxResidentBytes, runAttempt } from './attempt.ts'
import type { RunnerCall, WatchMode } from './ipc.ts'
import { memoryLimitBytes, memoryLimitMb, stuckAfterMs } from './limits.ts'
import type { RunnerProcess } from './runner-process.ts'

/** CPU time without a message after which the run is repeated in watch mode. */
const suspectAfterMs = 500

/** Locating an allocation takes another copy of the trace, which a long run has no room for. */
const maxEventsToLocate = 200_000

/** `runner` is undefined if the process can't be reused. */
export type TrialResult = { trace: Trace; work: number; runner: RunnerProcess | undefined }

export type RunListeners = Pick<
  AttemptOptions,
  | 'onProgress'
  | 'findCutoff'
  | 'maxTotalBytes'
  | 'compressAfterBytes'
  | 'raiseCaps'
  | 'checkpoints'
  | 'isUnwanted'
  | 'onSlowCall'
>

type TrialOptions = {
  runner: RunnerProcess
  createRunner: (watch: WatchMode) => RunnerProcess
  bundle: Bundle
  trial: number
  plan: Plan
} & RunListeners &
  Pick<AttemptOptions, 'live'>

/**
 * Runs one plan. A runner that hangs, crashes or runs out of memory may not be the program's fault, so the run is
 * repeated in a fresh runner that reports each step. If that runner also fails, the failure is the program's result.
 * Throws HarnessFailure only if the program never started, or if the runner was killed or stalled from outside.
 */
export async function runTrial(options: TrialOptions): Promise<TrialResult> {
  // In a large cluster, one garbage collection can take `suspectAfterMs`, and filling the heap again takes too long.
  const isLarge = isLargeCluster(options.plan)
  const first = await runAttempt({ ...options, heartbeatTimeoutMs: isLarge ? stuckAfterMs : suspectAfterMs })
  if (first.kind === 'ended' || first.kind === 'abandoned' || (first.kind === 'out-of-memory' && isLarge))
    return resolveAttempt(first, options.runner, options)
  options.runner.kill()
  if (options.isUnwanted?.()) return resolveAttempt({ ...first, kind: 'abandoned' }, options.runner, options)
  // Free the events before the rerun produces them again.
  first.events.length = 0
  const [second, runner] = await rerunWatched(options, 'steps')
  return resolveAttempt(second, runner, options)
}

async function rerunWatched(
  options: TrialOptions,
  watch: WatchMode,
  maxBytes?: number,
): Promise<[AttemptResult, RunnerProcess]> {
  const runner = options.createRunner(watch)
  runner.load(options.bundle.code)
  const watched = { ...options, runner, watch, live: undefined, heartbeatTimeoutMs: stuckAfterMs, maxBytes }
  return [await runAttempt(watched), runner]
}

async function resolveAttempt(
  attempt: AttemptResult,
  runner: RunnerProcess,
  options: TrialOptions,
): Promise<TrialResult> {
  const { bundle } = options
  const finish = (
    end: RunEnd,
    { plan, events, work, callLogs }: AttemptResult = attempt,
    keepRunner = false,
  ): TrialResult => {
    if (!keepRunner) runner.kill()
    // A step that never returned sent no events, and its logs may say why.
    if ((end.kind === 'stuck' || end.kind === 'out-of-memory') && end.node !== '')
      for (const log of callLogs)
        events.push({ kind: 'log', node: end.node, ...log, at: end.at, id: events.length })
    // The events that a live run has kept already have source locations.
    const earlier = options.live?.resume?.events ?? []
    locateLogs(earlier.length > 0 && events[0] === earlier[0] ? events.slice(earlier.length) : events, bundle)
    return { trace: { version: 1, plan, events, end }, work, runner: keepRunner ? runner : undefined }
  }
  switch (attempt.kind) {
    case 'ended': {
      const { end, rejection, isOverBufferLimit, isReusable } = attempt
      if (isOverBufferLimit) {
        const { rerun, stack } = await locateAllocation(options, maxResidentBytes)
        // The rerun collects garbage, and reports a stack only if live buffers exceed the limit.
        if (rerun.step !== undefined && rerun.stack !== undefined)
          return finish(createOutOfMemoryEnd(rerun.step, resolveStack(stack, bundle)), rerun)
      }
      if (rejection === undefined) return finish(applySourceMap(end, bundle), attempt, isReusable)
      const { node, error, stack } = rejection
      const threw = { kind: 'threw', at: end.at, node, while: unhandledRejectionLabel, error, stack } as const
      // A handler that an unsupported feature stopped never replies, which may have ended the run.
      const isCause = end.kind !== 'threw' || explainUnsupportedEnd(threw) !== undefined
      return finish(applySourceMap(isCause ? threw : end, bundle), attempt, isReusable)
    }
    case 'abandoned':
      return finish(createCutoffEnd('work', 0, attempt.events.at(-1)?.at ?? 0))
    case 'out-of-memory': {
      runner.kill()
      if (!runner.isReady) throw createFailure(runner, 'it ran out of memory')
      const gradualEnd = createOutOfMemoryEnd(
        { node: '', during: '', at: attempt.step?.at ?? 0 },
        { stack: '' },
      )
      if (attempt.step === undefined || attempt.events.length > maxEventsToLocate) return finish(gradualEnd)
      const { rerun, stack } = await locateAllocation(options, 1.5 * memoryLimitBytes)
      // If the rerun fails in a different step, memory grew gradually and no single step is to blame.
      if (!isSameStep(rerun.step, attempt.step)) return finish(gradualEnd)
      return finish(
        createOutOfMemoryEnd(attempt.step, await locateInfiniteLoop(stack, attempt.step, options)),
      )
    }
    case 'unresponsive': {
      const stack = await runner.interrupt()
      if (attempt.step === undefined)
        throw createFailure(runner, `it stopped responding${stack === '' ? '' : `:\n${stack.trim()}`}`)
      const sampled = resolveStack(stack, bundle).location ? stack : (attempt.stack ?? '')
      return finish(createStuckEnd(attempt.step, await locateInfiniteLoop(sampled, attempt.step, options)))
    }
    case 'runner-failed': {
      runner.kill()
      if (attempt.step === undefined || attempt.isExternal) throw createFailure(runner, attempt.detail)
      const { node, at } = attempt.step
      const error = `the program crashed its sandbox process twice: ${attempt.detail.split('\n', 1)[0]}`
      return finish({ kind: 'threw', at, node, while: protocolViolation, error, stack: '' })
    }
  }
}

/** Reruns the plan with a larger heap to find where the program exceeds the memory limit. */
async function locateAllocation(
  options: TrialOptions,
  maxBytes: number,
): Promise<{ rerun: AttemptResult; stack: string }> {
  const [rerun, runner] = await rerunWatched(options, 'memory', maxBytes)
  const stack = rerun.kind === 'out-of-memory' ? (rerun.stack ?? (await runner.interrupt())) : ''
  runner.kill()
  return { rerun, stack }
}

/** Locates the infinite loop around a sampled stack. Falls back to the stack's own location. */
async function locateInfiniteLoop(stack: string, step: RunnerCall, options: TrialOptions): Promise<ExitSite> {
  const { bundle } = options
  const sampled = resolveStack(stack, bundle)
  const code = (await import('../program/loop-guards.ts')).insertLoopGuards(bundle.code, stack)
  if (code === undefined) return sampled
  const [guarded, runner] = await rerunWatched({ ...options, bundle: { ...bundle, code } }, 'steps')
  runner.kill()
  if (guarded.kind !== 'ended') return sampled
  const { end, rejection } = guarded
  const error =
    end.kind === 'threw' && end.node === step.node && end.at === step.at ? end.error : rejection?.error
  const loop = resolveStack(error ?? '', bundle)
  return loop.location ? loop : sampled
}

const isSameStep = (a: RunnerCall | undefined, b: RunnerCall) => JSON.stringify(a) === JSON.stringify(b)

function createStuckEnd({ node, during, at }: RunnerCall, site: ExitSite): RunEnd {
  return { kind: 'stuck', at, node, while: during, ...site }
}

function createOutOfMemoryEnd({ node, during, at }: RunnerCall, site: ExitSite): RunEnd {
  return { kind: 'out-of-memory', at, node, while: during, ...site, limitMb: memoryLimitMb }
}

function applySourceMap(end: RunEnd, bundle: Bundle): RunEnd {
  return 'stack' in end ? { ...end, ...resolveStack(end.stack, bundle) } : end
}

function createFailure({ isReady }: RunnerProcess, detail: string): HarnessFailure {
  return new HarnessFailure(`The sandbox process failed ${isReady ? 'twice' : 'to start'}: ${detail}.`)
}
