import { readFile } from 'node:fs/promises'
import { SourceMap, type SourceMapPayload } from 'node:module'
import path from 'node:path'
import type { ExitSite } from '../../simulator/trace/event.ts'
import { isGoProgram } from './go-code.ts'
import type { OtherRuntime } from './other-runtimes.ts'
import { programScriptName } from './script-names.ts'
import { findPackageName } from './unsupported.ts'

/** The learner's program as one script. */
export type Bundle = {
  file: string
  code: string
  /** The standard allows a source to be null, but esbuild's never is. */
  sourceMap: Omit<SourceMapPayload, 'sources' | 'sourcesContent'> & {
    sources: string[]
    sourcesContent: string[]
  }
}

export const emptySourceMap = {
  version: 3,
  file: '',
  sourceRoot: '',
  sources: [],
  sourcesContent: [],
  names: [],
  mappings: '',
}

/** `line` and `column` are 1-based. */
export type SourceLocation = { file: string; line: number; column: number; name?: string }

export type BundleResult = { kind: 'built'; bundle: Bundle } | { kind: 'build-error'; error: BuildError }

export type BuildError = {
  message: string
  location?: SourceLocation
  frame?: string
  unresolvedImport?: string
  /** Set if the program imports something that the sandbox lacks, so that it may be correct. */
  isUnsupported?: true
  /** The runtime that has that import, unless it's Node.js. */
  needsRuntime?: OtherRuntime
}

/** Every log has a frame to locate, and decoding a source map is slow. */
const decodedMaps = new WeakMap<Bundle, SourceMap>()

export function decodeSourceMap(bundle: Bundle): SourceMap {
  const map = decodedMaps.get(bundle) ?? new SourceMap(bundle.sourceMap)
  decodedMaps.set(bundle, map)
  return map
}

/** The stack frames in the learner's files, innermost first. */
export function parseStackLocations(stack: string, bundle: Bundle): SourceLocation[] {
  if (isGoProgram(bundle.code)) return parseGoStack(stack, bundle)
  const map = decodeSourceMap(bundle)
  const frame = new RegExp(`(?:at (?:async )?([^()]*?) \\()?${programScriptName}:(\\d+):(\\d+)`)
  const locations: SourceLocation[] = []
  for (const line of stack.split('\n')) {
    const match = frame.exec(line)
    if (match === null) continue
    // findEntry is 0-based. findOrigin would add a column offset, which is wrong for reformatted code.
    const entry = map.findEntry(Number(match[2]) - 1, Number(match[3]) - 1)
    if (!('originalSource' in entry)) continue
    const file = path.resolve(path.dirname(bundle.file), entry.originalSource)
    const name = match[1]?.replace(/^(new|Object\.|Timeout\.(<anonymous>)?|async) ?/, '')
    locations.push({
      file,
      line: entry.originalLine + 1,
      column: entry.originalColumn + 1,
      ...(name ? { name } : {}),
    })
  }
  // A program may wrap a method of `node`, as 2.5's stub does. If that method rejects a message, its caller is at fault.
  const isWrapper = /^node\d*\.(send|rpc|reply)\b/.test(locations[0]?.name ?? '')
  return isWrapper && locations.length > 1 ? locations.slice(1) : locations
}

/** A Go stack frame has two lines: the function, then a tab and "file:line". */
function parseGoStack(stack: string, { sourceMap, file }: Bundle): SourceLocation[] {
  const sourceRoot = `${sourceMap.sourceRoot || path.dirname(file)}${path.sep}`
  return [...stack.matchAll(/^(?!created by )(\S+)\(.*\)\n\t(.+\.go):(\d+)/gm)]
    .filter(
      ([, , source = '']) => path.normalize(source).startsWith(sourceRoot) && !source.includes('/vendor/'),
    )
    .map(([, name = '', source = '', line]) => ({
      file: path.normalize(source),
      line: Number(line),
      column: 1,
      // "main.(*server).handle" becomes "main.server.handle".
      name: name.replace(/[()*]/g, ''),
    }))
}

/** Maps a raw stack trace to the learner's source files and drops all other frames. */
export function resolveStack(rawStack: string, bundle: Bundle): ExitSite {
  const frames = parseStackLocations(rawStack, bundle)
  if (frames[0] === undefined) return { stack: '' }
  const { file, line, column } = frames[0]
  const stack = frames.map(formatFrame).join('\n')
  const packageName = findPackageName(path.relative(path.dirname(bundle.file), file))
  return { stack, location: { file: path.basename(file), line, column }, ...(packageName && { packageName }) }
}

/** "gossip (program.ts:12:5)" */
export function formatFrame(frame: SourceLocation): string {
  return frame.name ? `${frame.name} (${formatLocation(frame)})` : formatLocation(frame)
}

/** "program.ts:12:5" */
export function formatLocation(location: SourceLocation): string {
  return `${path.basename(location.file)}:${location.line}:${location.column}`
}

/** Returns undefined if the file is no longer readable. */
export async function readCodeFrame({ file, line, column }: SourceLocation): Promise<string | undefined> {
  const { formatCodeFrame } = await import('./code-frame.ts')
  const source = await readFile(file, 'utf8').catch(() => undefined)
  return source === undefined ? undefined : formatCodeFrame(source, line, column)
}
