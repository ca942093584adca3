import { groupBy, maxBy } from '../../common/collections.ts'
import type { GoBundle } from '../program/bundle.ts'
import type { CodeLine, ExecutedLine, RecordedCall } from '../program/code-recording.ts'
import { type GoSite, type GoSyntax, listGoSites } from '../program/go-syntax.ts'
import {
  goSitesPerFile,
  type PreparedRecording,
  type ProbedCall,
  type RecordingOptions,
} from '../program/probe-api.ts'
import { findLastRead, listWaitingGoroutines } from './goroutines.ts'
import { createLocator, outlineGo } from './outline-go.ts'

/** `owner` is the word of the entry of the innermost function around it. `laterLines` run whenever a statement starts. */
type Site = {
  kind: GoSite['kind']
  line: CodeLine
  column: number
  at: number
  owner: number
  laterLines: CodeLine[]
}

type MarkedSource = { file: string; text: string; syntax: GoSyntax }

/** A Go program is recorded with the binary that was graded. Returns undefined if it has no markers. */
export function prepareGoRecording(
  bundle: GoBundle,
  { stubs }: RecordingOptions,
): PreparedRecording | undefined {
  const marked = bundle.sources.flatMap(({ file, text, syntax }) => (syntax ? { file, text, syntax } : []))
  if (marked.length === 0) return undefined
  const byFile = <Value>(get: (source: MarkedSource) => Value) =>
    Object.fromEntries(marked.map((source) => [source.file, get(source)]))
  return {
    program: bundle,
    resolve(probed, end) {
      const resolveCall = createCallResolver(marked)
      const calls = probed.map(resolveCall)
      const outlines = byFile(({ text, syntax }) => outlineGo(text, syntax))
      const recording = { bundle, outlines, calls, resolveCall }
      const waiting = end.states.flatMap((state) => listWaitingGoroutines(state, recording))
      const lastReads = end.states.flatMap((state) => findLastRead(state, recording) ?? [])
      return {
        sources: byFile(({ text }) => text),
        outlines,
        // In Go, formatting doesn't change what code means, so it needs no tags.
        tagged: { stubs, sources: byFile(({ text }) => text.split('\n')) },
        calls,
        goroutines: { at: end.at, waiting, lastReads },
      }
    },
  }
}

/** By word. */
function listSites(sources: MarkedSource[]): Map<number, Site> {
  const sites = new Map<number, Site>()
  for (const { file, text, syntax } of sources) {
    const firstWord = sites.size + 1
    const locate = createLocator(text)
    const lines = text.split('\n').map((_, index) => ({ file, line: index + 1 }))
    for (const site of listGoSites(syntax)) {
      const { start, reached } =
        site.kind === 'statement' ? site.statement : { start: site.at, reached: site.at }
      const { line, column } = locate(start)
      // The entries come first, and an outer function before those inside it.
      const owner =
        firstWord + syntax.functions.findLastIndex(({ body, end }) => body <= site.at && site.at < end)
      const laterLines = text
        .slice(start, reached)
        .split('\n')
        .flatMap((code, index) =>
          index > 0 && /^(?!\s*\/\/).*\w/.test(code) ? (lines[line - 1 + index] ?? []) : [],
        )
      sites.set(sites.size + 1, {
        kind: site.kind,
        line: lines[line - 1] as CodeLine,
        column,
        at: start,
        owner,
        laterLines,
      })
    }
  }
  return sites
}

/** Go's timers share one wake-up, so its `timers` say nothing about the program's. */
function createCallResolver(sources: MarkedSource[]): (call: ProbedCall) => RecordedCall {
  const sites = listSites(sources)
  const statementsByLine = groupBy(
    [...sites.values()].filter(({ kind }) => kind === 'statement'),
    ({ line }) => line,
  )
  const sendLines = new Map<number, CodeLine>()
  const locateSend = (site: number) => {
    const source = sources[Math.floor(site / goSitesPerFile)]
    return source && { line: sendLines.getOrInsert(site, { file: source.file, line: site % goSitesPerFile }) }
  }
  return ({ node, at, activity, eventId, sends, lines: probed }) => {
    // An entry has its rank instead.
    const counts = new Map<Site, number>()
    for (let index = 0; index < probed.length; index += 2) {
      const site = sites.get(probed[index] as number)
      if (site) counts.set(site, probed[index + 1] as number)
    }
    const ordered = orderSites(counts, sites)
    const lines = Array.from(
      groupBy(ordered, ({ line }) => line),
      ([line, started]): ExecutedLine => {
        const all = statementsByLine.get(line) ?? []
        const statements = all.map((site) => ({ column: site.column, hasStarted: counts.has(site) }))
        const count = counts.get(maxBy(started, (site) => counts.get(site) ?? 0) as Site) as number
        return { ...line, count, ...(all.some((site) => !counts.has(site)) && { statements }) }
      },
    )
    const continuationLines = ordered.flatMap(({ laterLines }) => laterLines)
    return {
      node,
      at,
      activity,
      ...(eventId !== undefined && { eventId }),
      lines,
      ...(continuationLines.length > 0 && { continuationLines }),
      sends: sends.map(([id, site]) => ({ eventId: id, ...locateSend(site) })),
      changes: [],
      caught: [],
    }
  }
}

/**
 * The statements that started, function by function: first those that resumed, and then in the order of their last entries.
 * A function that resumed and ended without another statement is represented by its closing brace.
 */
function orderSites(counts: Map<Site, number>, sites: Map<number, Site>): Site[] {
  const getRank = (owner: number) => counts.get(sites.get(owner) as Site) ?? 0
  return [...groupBy([...counts.keys()], ({ owner }) => owner)]
    .sort(([a], [b]) => getRank(a) - getRank(b))
    .flatMap(([, own]) => {
      const statements = own.filter(({ kind }) => kind === 'statement').sort((a, b) => a.at - b.at)
      return statements.length > 0 ? statements : own.filter(({ kind }) => kind === 'exit')
    })
}
