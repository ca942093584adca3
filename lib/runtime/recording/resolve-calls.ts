import { groupBy } from '../../common/collections.ts'
import { startupLabel } from '../../simulator/trace/event.ts'
import type { ScriptBundle } from '../program/bundle.ts'
import type { CodeLine, ExecutedLine, RecordedCall, VariableChange } from '../program/code-recording.ts'
import { type ProbedCall, probeName, type SiteVisit } from '../program/probe-api.ts'
import { restoreNames } from '../program/restore-names.ts'
import type { InstrumentedProgram } from './instrument.ts'

/** A node's variables: the formatted value at each path. A path is an array of names, as JSON. */
type Variables = Map<string, string>

/** V8 quotes the instrumented code in some errors. */
const probeCalls = new RegExp(String.raw`${probeName}\.\w+`, 'g')

/**
 * Expands the probe's compact reports. The probe names a place in the code by a number, its site, and reports only a
 * variable's new value. A recorded call has source lines instead, and the old value too.
 */
export function resolveCalls(
  calls: ProbedCall[],
  program: InstrumentedProgram,
  bundle: ScriptBundle,
): RecordedCall[] {
  const { sites, localNames } = program
  const resolveLines = createLineResolver(program)
  const locate = <Item>(item: Item, site: number) => (sites[site] ? { ...item, line: sites[site] } : item)
  const resolveLocal = ([site, value]: [number, string | null]) => {
    const local = localNames.get(site)
    return local && sites[site] ? { ...local, value: value ?? undefined, line: sites[site] } : []
  }
  const resolveFinal = (visits: SiteVisit[]) => {
    const ordered = visits.toSorted((a, b) => a.order - b.order)
    const last = ordered.findLast(({ site }) => !localNames.has(site))
    const counter = program.counters.find(({ site }) => site === last?.site)
    if (counter === undefined) return undefined
    const statement = { ...(sites[counter.site] as CodeLine), column: counter.column }
    const locals = dropEarlierPasses(ordered, program).flatMap(({ site, value }) =>
      resolveLocal([site, value]),
    )
    return { final: { statement, locals } }
  }
  // A long run may catch the same error thousands of times.
  const errors = new Map<string, string>()
  const resolveError = (error: string) => {
    const restored = errors.get(error) ?? restoreNames(error.replace(probeCalls, ''), bundle)
    errors.set(error, restored)
    return restored
  }
  const variablesByNode = new Map<string, Variables>()
  return calls.map(({ timers, locals, lastVisits, discardedReplies, ...call }) => {
    const variables = variablesByNode.getOrInsert(call.node, new Map())
    const lostInRestart = call.activity === startupLabel ? removeAll(variables) : []
    const changes = call.changes.map(([path, value, site]) =>
      locate(applyChange(variables, path, value), site),
    )
    return {
      ...call,
      ...(timers && { timers: timers.map(([action, site]) => locate(action, site)) }),
      ...(locals && { locals: locals.flatMap(resolveLocal) }),
      ...(lastVisits && resolveFinal(lastVisits)),
      ...(discardedReplies && {
        discardedReplies: discardedReplies.map(([reply, site]) => locate(reply, site)),
      }),
      ...resolveLines(call.lines),
      sends: call.sends.map(([eventId, site]) => locate({ eventId }, site)),
      changes: [...lostInRestart, ...changes],
      caught: call.caught.flatMap(([site, error]) =>
        sites[site] ? { error: resolveError(error), line: sites[site] } : [],
      ),
    }
  })
}

/** The locals among `visits`. When a statement starts, any value from there to the end of its function is from an earlier pass. */
function dropEarlierPasses(
  visits: SiteVisit[],
  { localNames, offsets, functions }: InstrumentedProgram,
): SiteVisit[] {
  const getOffset = ({ site }: SiteVisit) => offsets.get(site) ?? Infinity
  let locals: SiteVisit[] = []
  for (const visit of visits) {
    if (localNames.has(visit.site)) locals.push(visit)
    else {
      const from = getOffset(visit)
      const to = functions.find(({ start, end }) => start < from && from < end)?.end ?? Infinity
      locals = locals.filter((local) => getOffset(local) < from || getOffset(local) >= to)
    }
  }
  return locals
}

/** Returns a function that turns a call's alternating sites and counts into its lines. */
function createLineResolver({ sites, counters }: InstrumentedProgram) {
  // The sites of one line share a `CodeLine` object.
  const countersByLine = groupBy(counters, ({ site }) => sites[site])
  const counterSites = new Set(counters.map(({ site }) => site))
  return (probed: ProbedCall['lines']): Pick<RecordedCall, 'lines' | 'continuationLines'> => {
    const continuationLines: CodeLine[] = []
    const countsByLine = new Map<CodeLine, Map<number, number>>()
    for (let index = 0; index < probed.length; index += 2) {
      const site = probed[index] as number
      const count = probed[index + 1] as number
      const line = sites[site]
      if (line === undefined) continue
      if (counterSites.has(site)) countsByLine.getOrInsert(line, new Map()).set(site, count)
      else continuationLines.push(line)
    }
    const lines = Array.from(countsByLine, ([line, counts]) =>
      summarizeLine(line, countersByLine.get(line) ?? [], counts),
    )
    return continuationLines.length > 0 ? { lines, continuationLines } : { lines }
  }
}

/** How often a line ran, and which parts, if not all. `counts` has the line's sites that ran, and `counters` all of them. */
function summarizeLine(
  { file, line }: CodeLine,
  counters: InstrumentedProgram['counters'],
  counts: Map<number, number>,
): ExecutedLine {
  // A statement runs once, however often it calls its callback.
  const statementCounts = counters
    .filter(({ kind }) => kind === 'statement')
    .flatMap(({ site }) => counts.get(site) ?? [])
  const count = Math.max(...(statementCounts.length > 0 ? statementCounts : counts.values()))
  if (counters.every(({ site }) => counts.has(site))) return { file, line, count }
  const statements = counters.map(({ site, column, kind }) => ({
    column,
    hasStarted: counts.has(site),
    ...(kind === 'operand' && { isOperand: true }),
  }))
  return { file, line, count, statements }
}

/** Removes the newest paths first, so that an entry goes before the collection that holds it. */
function removeAll(variables: Variables): VariableChange[] {
  return [...variables.keys()].reverse().map((path) => applyChange(variables, path, null))
}

/** Sets the value at a path, or removes it if `to` is null. */
function applyChange(variables: Variables, path: string, to: string | null): VariableChange {
  const change: VariableChange = { path: JSON.parse(path) as string[] }
  const from = variables.get(path)
  if (from !== undefined) change.from = from
  if (to === null) variables.delete(path)
  else {
    change.to = to
    variables.set(path, to)
  }
  return change
}
