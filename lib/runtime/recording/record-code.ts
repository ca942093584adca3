import { isDeepStrictEqual } from 'node:util'
import { groupBy } from '../../common/collections.ts'
import { startupLabel, type TraceEvent } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type {
  CodeLine,
  CodeRecording,
  ExecutedLine,
  RecordedCall,
  VariableChange,
} from '../program/code-recording.ts'
import { isGoProgram } from '../program/go-code.ts'
import type { ProbedCall } from '../program/probe-api.ts'
import type { Bundle } from '../program/source-location.ts'
import type { ProgramRunner } from '../sandbox/sandbox.ts'
import { type InstrumentedProgram, instrument } from './instrument.ts'
import { outlineSource } from './outline-source.ts'

/**
 * Reruns a trace's plan with instrumentation, and returns what the program's code did in each call. A run that threw or
 * exceeded a cap is recorded up to that point. `auditsWrites` adds `end` and `locals` to the calls, and `line` to their changes.
 * With `maxEvents`, a longer run is recorded only up to the time of that event.
 */
export async function recordCode(
  sandbox: ProgramRunner,
  bundle: Bundle,
  trace: Trace,
  { auditsWrites = false, maxEvents = Infinity } = {},
): Promise<CodeRecording> {
  if (sandbox.record === undefined || isGoProgram(bundle.code))
    return { kind: 'unavailable', reason: 'unsupported-language' }
  if (trace.end.kind === 'stuck' || trace.end.kind === 'out-of-memory')
    return { kind: 'unavailable', reason: 'did-not-finish' }
  const until = trace.events[maxEvents]?.at
  // The parent cuts off a message storm or a slow call, so the runner wouldn't stop at the same event.
  if (
    until === undefined &&
    trace.end.kind === 'capped' &&
    ['repeats', 'send-loop', 'trace-size', 'step-time'].includes(trace.end.cap)
  )
    return { kind: 'unavailable', reason: 'too-large' }
  const instrumented = tryInstrument(bundle, auditsWrites)
  if (instrumented === undefined) return { kind: 'unavailable', reason: 'unsupported-language' }
  const { code, sources } = instrumented
  const rerun = await sandbox.record(
    code,
    until === undefined ? trace.plan : { ...trace.plan, until, awaitsReplies: false },
  )
  if (rerun.kind !== 'ended')
    return { kind: 'unavailable', reason: rerun.kind === 'out-of-memory' ? 'too-large' : 'did-not-finish' }
  const { events, end, rejection } = rerun
  const hasSameEnd =
    (rejection === undefined ? end.kind : 'threw') === trace.end.kind && events.length === trace.events.length
  const isSameRun =
    (hasSameEnd || until !== undefined) &&
    trace.events.every((event, id) => event.at >= (until ?? Infinity) || isSameEvent(event, events[id]))
  if (!isSameRun) return { kind: 'unavailable', reason: 'program-changed' }
  const calls = resolveCalls(rerun.probedCalls, instrumented).filter(({ at }) => at < (until ?? Infinity))
  const outlines = Object.fromEntries(
    Object.entries(sources).map(([file, text]) => [file, outlineSource(text)]),
  )
  return { kind: 'recorded', file: bundle.file, sources, outlines, calls, until }
}

/** V8 accepts some programs that acorn doesn't, because their syntax is newer or nested too deeply. */
function tryInstrument(bundle: Bundle, auditsWrites: boolean): InstrumentedProgram | undefined {
  try {
    return instrument(bundle, { auditsWrites })
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined
    throw error
  }
}

/** Instrumentation shifts the columns in stack traces, which a log may have after its first line. */
function isSameEvent(a: TraceEvent, b: TraceEvent | undefined): boolean {
  if (a.kind !== 'log' || b?.kind !== 'log') return isDeepStrictEqual(a, b)
  return a.node === b.node && a.at === b.at && a.text.split('\n', 1)[0] === b.text.split('\n', 1)[0]
}

function resolveCalls(calls: ProbedCall[], program: InstrumentedProgram): RecordedCall[] {
  const { sites, localNames } = program
  const resolveLines = createLineResolver(program)
  const resolveLocal = ([site, value]: [number, string | null]) => {
    const local = localNames.get(site)
    return local && sites[site] ? { ...local, value: value ?? undefined, line: sites[site] } : []
  }
  const valuesByNode = new Map<string, Map<string, string>>()
  return calls.map(({ timers, locals, ...call }) => {
    const values = valuesByNode.get(call.node) ?? new Map<string, string>()
    valuesByNode.set(call.node, values)
    const lost = call.activity === startupLabel ? [...values.keys()].reverse() : []
    const changes = [...lost.map((path) => [path, null, -1] as const), ...call.changes]
    return {
      ...call,
      ...(timers && {
        timers: timers.map(([action, site]) => (sites[site] ? { ...action, line: sites[site] } : action)),
      }),
      ...(locals && { locals: locals.flatMap(resolveLocal) }),
      lines: resolveLines(call.lines),
      sends: call.sends.map(([eventId, site]) =>
        sites[site] ? { eventId, line: sites[site] } : { eventId },
      ),
      changes: changes.map(([path, value, site]) => {
        const change = applyChange(values, path, value)
        if (sites[site]) change.line = sites[site]
        return change
      }),
      caught: call.caught.flatMap(([site, error]) => (sites[site] ? [{ error, line: sites[site] }] : [])),
    }
  })
}

/** Returns a function that turns a call's counters, as alternating sites and counts, into its lines. */
function createLineResolver({ sites, counters }: InstrumentedProgram) {
  // The sites of one line share a `CodeLine` object.
  const countersByLine = groupBy(counters, ({ site }) => sites[site])
  return (probed: ProbedCall['lines']): ExecutedLine[] => {
    const counts = new Map<CodeLine, number>()
    const ranSites = new Map<number, number>()
    for (let index = 0; index < probed.length; index += 2) {
      const site = probed[index] as number
      const line = sites[site]
      if (line) counts.set(line, Math.max(counts.get(line) ?? 0, probed[index + 1] as number))
      ranSites.set(site, probed[index + 1] as number)
    }
    return Array.from(counts, ([place, maxCount]) => {
      const { file, line } = place
      const own = countersByLine.get(place) ?? []
      // A statement runs once, however often it calls its callback.
      const statementCounts = own
        .filter(({ kind }) => kind === 'statement')
        .flatMap(({ site }) => ranSites.get(site) ?? [])
      const count = statementCounts.length > 0 ? Math.max(...statementCounts) : maxCount
      if (own.every(({ site }) => ranSites.has(site))) return { file, line, count }
      const statements = own.map(({ site, column, kind }) => ({
        column,
        hasStarted: ranSites.has(site),
        ...(kind === 'operand' && { isOperand: true }),
      }))
      return { file, line, count, statements }
    })
  }
}

function applyChange(values: Map<string, string>, path: string, to: string | null): VariableChange {
  const change: VariableChange = { path: JSON.parse(path) as string[] }
  const from = values.get(path)
  if (from !== undefined) change.from = from
  if (to === null) values.delete(path)
  else {
    change.to = to
    values.set(path, to)
  }
  return change
}
