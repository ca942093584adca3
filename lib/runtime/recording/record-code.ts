import { isDeepStrictEqual } from 'node:util'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { CodeRecording, RecordingLimit } from '../program/code-recording.ts'
import { isGoProgram } from '../program/go-code.ts'
import type { Bundle } from '../program/source-location.ts'
import { tryParsing } from '../program/syntax-tree.ts'
import type { RunnerResult } from '../sandbox/output-reader.ts'
import type { ProgramRunner } from '../sandbox/sandbox.ts'
import { instrument } from './instrument.ts'
import { outlineSource } from './outline-source.ts'
import { resolveCalls } from './resolve-calls.ts'
import { tagSyntax } from './tag-syntax.ts'

type RecordingOptions = RecordingLimit & { auditsWrites?: boolean; stubs?: string[] }

/**
 * Reruns a trace's plan with instrumentation, and returns what the program's code did in each call. A run that threw or
 * exceeded a cap is recorded up to that point, unless it `wasCutOff`.
 *
 * `auditsWrites` adds `locals` to the calls, and `line` to their changes.
 */
export async function recordCode(
  sandbox: ProgramRunner,
  bundle: Bundle,
  trace: Trace,
  { auditsWrites = false, stubs = [], ...limit }: RecordingOptions = {},
): Promise<CodeRecording> {
  if (sandbox.record === undefined || isGoProgram(bundle.code))
    return { kind: 'unavailable', reason: 'unsupported-language' }
  if (trace.end.kind === 'stuck' || trace.end.kind === 'out-of-memory')
    return { kind: 'unavailable', reason: 'did-not-finish' }
  const { from, until } = selectInterval(trace, limit)
  if (until === undefined && wasCutOff(trace)) return { kind: 'unavailable', reason: 'too-large' }

  const instrumented = tryParsing(() => instrument(bundle, { auditsWrites }))
  if (instrumented === undefined) return { kind: 'unavailable', reason: 'unsupported-language' }
  const { code, sources } = instrumented
  const plan = until === undefined ? trace.plan : { ...trace.plan, until, awaitsReplies: false }
  const rerun = await sandbox.record(code, plan, from)
  if (rerun.kind !== 'ended')
    return { kind: 'unavailable', reason: rerun.kind === 'out-of-memory' ? 'too-large' : 'did-not-finish' }
  if (!isSameRun(trace, rerun, until, from)) return { kind: 'unavailable', reason: 'program-changed' }

  const calls = resolveCalls(rerun.probedCalls, instrumented, bundle).filter(
    ({ at }) => at < (until ?? Infinity),
  )
  const outlines = Object.fromEntries(
    Object.entries(sources).map(([file, text]) => [file, outlineSource(text)]),
  )
  return {
    kind: 'recorded',
    file: bundle.file,
    sources,
    outlines,
    tagged: {
      stubs: stubs.map(tagSyntax),
      sources: Object.fromEntries(
        Object.entries(sources).map(([file, text]) => [file, tagSyntax(text).split('\n')]),
      ),
    },
    calls,
    rejectingCall: rerun.rejection?.call,
    from,
    until,
  }
}

function selectInterval(
  { events }: Trace,
  { maxEvents = Infinity, mustInclude = -Infinity }: RecordingLimit,
) {
  const until = events[maxEvents]?.at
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
