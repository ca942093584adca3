import { HarnessFailure } from '../../common/harness-failure.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import {
  createCutoffEnd,
  type ExitSite,
  type RunEnd,
  type TraceEvent,
  unhandledRejectionLabel,
} from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { resolveStack } from '../kinds/bundle.ts'
import type { Bundle, GoBundle } from '../program/bundle.ts'
import { listGoFunctions } from '../program/go-frames.ts'
import { locateLogs } from '../program/locate-logs.ts'
import { restoreNames } from '../program/restore-names.ts'
import { explainUnsupportedEnd } from '../program/unsupported.ts'
import type { RunnerCall, WatchMode } from './ipc.ts'
import { maxResidentBytes, memoryLimitBytes, memoryLimitMb } from './limits.ts'
import type { RunnerResult } from './output-reader.ts'
import type { RunnerProcess } from './runner-process.ts'

/** Locating an allocation takes another copy of the trace, which a long run has no room for. */
const maxEventsToLocate = 200_000

/** `runner` is undefined if the process can't be reused. */
export type TracedRun = { trace: Trace; work: number; runner: RunnerProcess | undefined }

/** Repeats the run in a fresh runner, which the caller must kill or keep. `code` replaces the program. */
export type WatchedRerun = (
  watch: WatchMode,
  changes?: { code?: string; maxBytes?: number },
) => Promise<{ result: RunnerResult; runner: RunnerProcess }>

/** `earlierEvents` are those that a live run had before it was resumed. */
type TraceContext = { bundle: Bundle; rerun: WatchedRerun; earlierEvents: readonly TraceEvent[] }

/** Why a run ended. `output` replaces the runner's own if a rerun found an earlier end. */
type Diagnosis = { end: RunEnd; output?: RunnerResult; isReusable?: boolean }

/** Turns a runner's result into a trace. For a hang or a full heap, it reruns the plan to find the learner's line. */
export async function buildTrace(
  result: RunnerResult,
  runner: RunnerProcess,
  context: TraceContext,
): Promise<TracedRun> {
  const { bundle, earlierEvents } = context
  const { end, output = result, isReusable } = await diagnose(result, runner, context)
  const { plan, events, work, callLogs } = output
  if (!isReusable) runner.kill()
  // A call that never returned sent no events, and its logs may say why.
  if ((end.kind === 'stuck' || end.kind === 'out-of-memory') && end.node !== '')
    for (const log of callLogs)
      events.push({ kind: 'log', node: end.node, ...log, at: end.at, id: events.length })
  // The events that a live run has kept already have source locations.
  const wasResumed = earlierEvents.length > 0 && events[0] === earlierEvents[0]
  if (bundle.kind !== 'go') locateLogs(wasResumed ? events.slice(earlierEvents.length) : events, bundle)
  return { trace: { version: 1, plan, events, end }, work, runner: isReusable ? runner : undefined }
}

/** Throws a HarnessFailure if the runner failed through no fault of the program. */
async function diagnose(
  result: RunnerResult,
  runner: RunnerProcess,
  context: TraceContext,
): Promise<Diagnosis> {
  switch (result.kind) {
    case 'ended': {
      const overflow = result.isOverBufferLimit ? await confirmBufferOverflow(context) : undefined
      return (
        overflow ?? { end: applySourceMap(chooseEnd(result), context.bundle), isReusable: result.isReusable }
      )
    }
    case 'abandoned':
      return { end: createCutoffEnd('work', 0, result.events.at(-1)?.at ?? 0) }
    case 'out-of-memory':
      runner.kill()
      if (!runner.isReady) throw createFailure(runner, 'it ran out of memory')
      return { end: await explainFullHeap(result, context) }
    case 'unresponsive': {
      const stack = await runner.interrupt()
      if (result.call === undefined)
        throw createFailure(runner, `it stopped responding${stack === '' ? '' : `:\n${stack.trim()}`}`)
      if (context.bundle.kind === 'go') {
        const goFunctions = await locateGoLoop(stack, context.bundle, context.rerun)
        return { end: { ...createStuckEnd(result.call, { stack: '' }), goFunctions } }
      }
      const sampled = resolveStack(stack, context.bundle).location ? stack : (result.stack ?? '')
      return { end: createStuckEnd(result.call, await locateInfiniteLoop(sampled, result.call, context)) }
    }
    case 'runner-failed': {
      runner.kill()
      if (result.call === undefined || result.isExternal) throw createFailure(runner, result.detail)
      const { node, at } = result.call
      const error = `the program crashed its sandbox process twice: ${result.detail.split('\n', 1)[0]}`
      return { end: { kind: 'threw', at, node, while: protocolViolation, error, stack: '' } }
    }
  }
}

/** The simulator's end, or an unhandled rejection that explains it better. */
function chooseEnd({ end, rejection }: Extract<RunnerResult, { kind: 'ended' }>): RunEnd {
  if (rejection === undefined) return end
  const { node, error, stack } = rejection
  const threw = { kind: 'threw', at: end.at, node, while: unhandledRejectionLabel, error, stack } as const
  // A handler that an unsupported feature stopped never replies, which may have ended the run.
  const isCause = end.kind !== 'threw' || explainUnsupportedEnd(threw) !== undefined
  return isCause ? threw : end
}

/** Reruns the plan with garbage collection. That reports a stack only if live buffers exceed the limit. */
async function confirmBufferOverflow(context: TraceContext): Promise<Diagnosis | undefined> {
  const { rerun, stack } = await locateAllocation(context, maxResidentBytes)
  if (rerun.call === undefined || !rerun.stack) return undefined
  return { end: createOutOfMemoryEnd(rerun.call, resolveStack(stack, context.bundle)), output: rerun }
}

async function explainFullHeap({ call, events }: RunnerResult, context: TraceContext): Promise<RunEnd> {
  const gradualEnd = createOutOfMemoryEnd({ node: '', during: '', at: call?.at ?? 0 }, { stack: '' })
  if (call === undefined || events.length > maxEventsToLocate) return gradualEnd
  const { rerun, stack } = await locateAllocation(context, 1.5 * memoryLimitBytes)
  // If the rerun fails in a different call, memory grew gradually and no single call is to blame.
  if (!isSameCall(rerun.call, call)) return gradualEnd
  return createOutOfMemoryEnd(call, await locateInfiniteLoop(stack, call, context))
}

/** Reruns the plan with a larger heap to find where the program exceeds the memory limit. */
async function locateAllocation(
  context: TraceContext,
  maxBytes: number,
): Promise<{ rerun: RunnerResult; stack: string }> {
  const { result: rerun, runner } = await context.rerun('memory', { maxBytes })
  const stack = rerun.kind === 'out-of-memory' ? rerun.stack || (await runner.interrupt()) : ''
  runner.kill()
  return { rerun, stack }
}

/** Locates the infinite loop around a sampled stack. Falls back to the stack's own location. */
async function locateInfiniteLoop(stack: string, call: RunnerCall, context: TraceContext): Promise<ExitSite> {
  const { bundle } = context
  const sampled = resolveStack(stack, bundle)
  if (bundle.kind === 'go') return sampled
  const code = (await import('../program/loop-guards.ts')).insertLoopGuards(bundle.code, stack)
  if (code === undefined) return sampled
  const { result: guarded, runner } = await context.rerun('calls', { code })
  runner.kill()
  if (guarded.kind !== 'ended') return sampled
  const { end, rejection } = guarded
  const error =
    end.kind === 'threw' && end.node === call.node && end.at === call.at ? end.error : rejection?.error
  const loop = resolveStack(error ?? '', bundle)
  return loop.location ? loop : sampled
}

/** V8 prints only the ten innermost frames, which may all be a library's, so this may sample the run again. */
async function locateGoLoop(
  stack: string,
  bundle: GoBundle,
  rerun: WatchedRerun,
  retries = 2,
): Promise<string[]> {
  const functions = listGoFunctions(stack, bundle)
  if (functions.length > 0 || stack === '' || retries === 0) return functions
  const { result, runner } = await rerun('calls')
  const next = result.kind === 'unresponsive' ? await runner.interrupt() : ''
  runner.kill()
  return locateGoLoop(next, bundle, rerun, retries - 1)
}

const isSameCall = (a: RunnerCall | undefined, b: RunnerCall) => JSON.stringify(a) === JSON.stringify(b)

function createStuckEnd({ node, during, at }: RunnerCall, site: ExitSite): RunEnd & { kind: 'stuck' } {
  return { kind: 'stuck', at, node, while: during, ...site }
}

function createOutOfMemoryEnd({ node, during, at }: RunnerCall, site: ExitSite): RunEnd {
  return { kind: 'out-of-memory', at, node, while: during, ...site, limitMb: memoryLimitMb }
}

function applySourceMap(end: RunEnd, bundle: Bundle): RunEnd {
  if (end.kind === 'threw' && bundle.kind !== 'go')
    return { ...end, ...resolveStack(end.stack, bundle), error: restoreNames(end.error, bundle) }
  return 'stack' in end ? { ...end, ...resolveStack(end.stack, bundle) } : end
}

function createFailure({ isReady }: RunnerProcess, detail: string): HarnessFailure {
  return new HarnessFailure(`The sandbox process failed ${isReady ? 'twice' : 'to start'}: ${detail}.`)
}
