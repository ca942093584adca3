import { SourceMap } from 'node:module'
import path from 'node:path'
import type { AnyNode, Identifier } from 'acorn'
import type { ScriptBundle } from '../program/bundle.ts'
import type { CodeLine } from '../program/code-recording.ts'
import { probeName as probe } from '../program/probe-api.ts'

/**
 * A `callback` is an arrow function's expression. An `operand` is a call that `&&`, `||` or `??` may skip, or the right
 * side of `&&=`, `||=` or `??=`.
 */
type CounterKind = 'statement' | 'callback' | 'operand'

/** The bundler puts this before `new Set()` and the like, and maps the comment instead of the expression. */
const pureComment = '/* @__PURE__ */ '

export type ProgramSites = {
  /** Each probe's line. A line can have several entries, because each `ran` call has its own counter. */
  sites: CodeLine[]
  /** For each site that is a counter, the column where its statement starts. */
  counters: { site: number; column: number; kind: CounterKind }[]
  /** For each site that is a binding or an operand of a condition, its name. */
  localNames: Map<number, { name: string; isOperand: boolean }>
  /** Where each counter and local starts in the bundle. */
  offsets: Map<number, number>
  sources: { [file: string]: string }
}

export type SiteTable = ReturnType<typeof createSiteTable>

/** Numbers the sites: the places in the learner's files that instrumented code reports from. */
export function createSiteTable({ file: entryFile, code, sourceMap }: ScriptBundle, auditsWrites: boolean) {
  const map = new SourceMap(sourceMap)
  const files = new Map<string, string>()
  const sources: ProgramSites['sources'] = {}
  for (const [index, source] of sourceMap.sources.entries()) {
    const file = path.resolve(path.dirname(entryFile), source)
    const text = sourceMap.sourcesContent[index] ?? ''
    // If the folder is reached through a symbolic link, our entry file gets a path that leads there.
    const isGenerated =
      /^[\w-]{2,}:/.test(source) || (path.basename(source) === 'entry.js' && text.includes('__exported('))
    if (isGenerated || /(^|\/)node_modules\//.test(source)) continue
    files.set(source, file)
    sources[file] = text
  }
  const sites: CodeLine[] = []
  const indexes = new Map<string, number>()

  function findOrigin({ loc }: AnyNode) {
    if (!loc) return undefined
    const entry = map.findEntry(loc.start.line - 1, loc.start.column)
    // For the bundler's own code, the map returns the last entry before it.
    return 'originalLine' in entry && entry.generatedLine === loc.start.line - 1 ? entry : undefined
  }

  function findSite(node: AnyNode): number | undefined {
    const origin = findOrigin(node)
    const file = origin && files.get(origin.originalSource)
    if (origin === undefined || file === undefined) return undefined
    const line = origin.originalLine + 1
    return indexes.getOrInsertComputed(`${line}:${file}`, () => sites.push({ file, line }) - 1)
  }

  /** The source map lacks some positions, such as a parenthesis. The entry before one may be from another line. */
  function findExactSite(node: AnyNode): number | undefined {
    const commentLength = code.endsWith(pureComment, node.start) ? pureComment.length : 0
    const column = (node.loc?.start.column ?? 0) - commentLength
    return (findOrigin(node)?.generatedColumn ?? -1) >= column ? findSite(node) : undefined
  }

  /** The bundler renames variables that shadow others. */
  function findName(id: Identifier): string {
    const { name } = (findOrigin(id) ?? {}) as { name?: string }
    return name !== undefined && id.name.includes(name) ? name : id.name
  }

  const offsets: ProgramSites['offsets'] = new Map()
  const counters: ProgramSites['counters'] = []
  /** Adds a counter, and returns the code that increments it. */
  const countRun = (lineSite: number, part: AnyNode, kind: CounterKind = 'statement') => {
    const site = sites.push(sites[lineSite] as CodeLine) - 1
    offsets.set(site, part.start)
    const origin = findOrigin(part)
    if (origin) counters.push({ site, column: origin.originalColumn, kind })
    return `${probe}.ran(${site})`
  }

  const localNames: ProgramSites['localNames'] = new Map()
  const addLocal = (part: AnyNode, name: string, isOperand: boolean) => {
    const line = sites[findSite(part) ?? -1]
    if (!auditsWrites || line === undefined) return undefined
    offsets.set(sites.length, part.start)
    localNames.set(sites.length, { name, isOperand })
    return sites.push(line) - 1
  }
  /** Returns the code that reports a variable's value. */
  const reportBinding = (id: Identifier) => {
    const site = addLocal(id, findName(id), false)
    return site === undefined ? '' : `;${probe}.bound(${site},${id.name});`
  }

  return {
    sites,
    counters,
    localNames,
    offsets,
    sources,
    findSite,
    findExactSite,
    findName,
    countRun,
    addLocal,
    reportBinding,
  }
}
