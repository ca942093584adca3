import { isDeepStrictEqual } from 'node:util'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { getKind } from '../kinds/bundle.ts'
import type { Bundle } from '../program/bundle.ts'
import type { CodeRecording, RecordingLimit } from '../program/code-recording.ts'
import type { RecordingOptions } from '../program/probe-api.ts'
import type { RunnerResult } from './output-reader.ts'
import type { ProgramRunner } from './sandbox.ts'

/** The simulator's clock counts microseconds. */
const momentMs = 0.001

/**
 * Reruns a trace's plan with instrumentation, and returns what the program's code did in each call. A run that threw or
 * exceeded a cap is recorded up to that point, unless it `wasCutOff`.
 */
export async function recordCode(
  sandbox: ProgramRunner,
  bundle: Bundle,
  trace: Trace,
  { auditsWrites = false, stubs = [], ...limit }: RecordingLimit & Partial<RecordingOptions> = {},
): Promise<CodeRecording> {
  if (sandbox.record === undefined) return { kind: 'unavailable', reason: 'unsupported-language' }
  if (trace.end.kind === 'stuck' || trace.end.kind === 'out-of-memory')
    return { kind: 'unavailable', reason: 'did-not-finish' }
  const { from, until } = selectInterval(trace, limit, getKind(bundle).execution.hasGoroutines)
  if (until === undefined && wasCutOff(trace)) return { kind: 'unavailable', reason: 'too-large' }

  const prepared = await getKind(bundle).prepareRecording(bundle, { auditsWrites, stubs })
  if (prepared === undefined) return { kind: 'unavailable', reason: 'unsupported-language' }
  const plan = until === undefined ? trace.plan : { ...trace.plan, until, awaitsReplies: false }
  const rerun = await sandbox.record(prepared.program, plan, from)
  if (rerun.kind !== 'ended')
    return { kind: 'unavailable', reason: rerun.kind === 'out-of-memory' ? 'too-large' : 'did-not-finish' }
  if (!isSameRun(trace, rerun, until, from)) return { kind: 'unavailable', reason: 'program-changed' }

  const { calls, ...code } = prepared.resolve(rerun.probedCalls, {
    at: until === undefined ? trace.end.at : until - momentMs,
    states: rerun.goEndStates,
  })
  return {
    kind: 'recorded',
    file: bundle.file,
    ...code,
    calls: calls.filter(({ at }) => at < (until ?? Infinity)),
    rejectingCall: rerun.rejection?.call,
    from,
    until,
  }
}

function selectInterval(
  { events, end }: Trace,
  { maxEvents = Infinity, mustInclude = -Infinity, failsAt = Infinity }: RecordingLimit,
  endsAtFailure = false,
) {
  const until = events[maxEvents]?.at
  if (endsAtFailure && failsAt < (until ?? end.at)) return { until: failsAt + momentMs }
  if (until === undefined || mustInclude < until) return { until }
  return { from: mustInclude, until: events.find(({ at }) => at > mustInclude)?.at }
}

/** Whether the run hit a cap that the parent process enforces, as in a message storm. A rerun might not stop at the same event. */
function wasCutOff({ end }: Trace): boolean {
  return end.kind === 'capped' && ['repeats', 'send-loop', 'trace-size', 'step-time'].includes(end.cap)
}

/** Whether the rerun repeated the trace: all of it, or the part between the times `from` and `until`. */
function isSameRun(
  trace: Trace,
  rerun: Extract<RunnerResult, { kind: 'ended' }>,
  until: number | undefined,
  from = -Infinity,
): boolean {
  const isRepeated = (event: TraceEvent, id: number) =>
    event.at < from || isSameEvent(event, rerun.events[id])
  if (until !== undefined)
    return trace.events.every((event, id) => event.at >= until || isRepeated(event, id))
  const endKind = rerun.rejection === undefined ? rerun.end.kind : 'threw'
  return (
    endKind === trace.end.kind &&
    rerun.events.length === trace.events.length &&
    trace.events.every(isRepeated)
  )
}

/** Instrumentation shifts the columns in stack traces, which a log may have after its first line. */
function isSameEvent(a: TraceEvent, b: TraceEvent | undefined): boolean {
  if (a.kind !== 'log' || b?.kind !== 'log') return isDeepStrictEqual(a, b)
  return a.node === b.node && a.at === b.at && a.text.split('\n', 1)[0] === b.text.split('\n', 1)[0]
}
