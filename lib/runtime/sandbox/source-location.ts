import { readFile } from 'node:fs/promises'
import { SourceMap } from 'node:module'
import path from 'node:path'
import type { ExitSite } from '../../simulator/trace/event.ts'
import { isGoProgram } from './go/code.ts'
import { programScriptName } from './script-names.ts'

/** The learner's program as one script, with the way back to its sources. */
export type Bundle = { file: string; code: string; sourceMap: ConstructorParameters<typeof SourceMap>[0] }

/** A place in the learner's own sources; line and column count from 1. */
export type SourceLocation = { file: string; line: number; column: number; name?: string }

/** Why a file does not become a program. */
export type BuildError = { message: string; place?: SourceLocation; frame?: string }

/** The frames of a stack trace that lie in the learner's own files, innermost first. */
export function parseStackLocations(stack: string, bundle: Bundle): SourceLocation[] {
  if (isGoProgram(bundle.code)) return goPlaces(stack, bundle)
  const map = new SourceMap(bundle.sourceMap)
  const frame = new RegExp(`(?:at (?:async )?([^()]*?) \\()?${programScriptName}:(\\d+):(\\d+)`)
  const places: SourceLocation[] = []
  for (const line of stack.split('\n')) {
    const match = frame.exec(line)
    if (match === null) continue
    // Counted from 0 here. Not findOrigin: it adds the distance from the mapped token, in code that is indented otherwise.
    const entry = map.findEntry(Number(match[2]) - 1, Number(match[3]) - 1)
    if (!('originalSource' in entry)) continue
    const file = path.resolve(path.dirname(bundle.file), entry.originalSource)
    const name = match[1]?.replace(/^(new|Object\.|async) ?/, '')
    places.push({
      file,
      line: entry.originalLine + 1,
      column: entry.originalColumn + 1,
      ...(name ? { name } : {}),
    })
  }
  return places
}

/** In a trace of Go's a place stands below the function that was there: a tab, then file and line. */
function goPlaces(stack: string, { sourceMap, file }: Bundle): SourceLocation[] {
  const own = `${sourceMap.sourceRoot || path.dirname(file)}${path.sep}`
  return [...stack.matchAll(/^(?!created by )(\S+)\(.*\)\n\t(.+\.go):(\d+)/gm)]
    .filter(([, , where = '']) => path.normalize(where).startsWith(own) && !where.includes('/vendor/'))
    .map(([, name = '', where = '', line]) => ({
      file: path.normalize(where),
      line: Number(line),
      column: 1,
      // "main.(*server).handle" of a method, and brackets are for the place.
      name: name.replace(/[()*]/g, ''),
    }))
}

/** Maps a raw stack trace to the learner's source files and drops all other frames. */
export function resolveStack(rawStack: string, bundle: Bundle): ExitSite {
  const frames = parseStackLocations(rawStack, bundle)
  if (frames[0] === undefined) return { stack: '' }
  const { file, line, column } = frames[0]
  const stack = frames
    .map((frame) => (frame.name ? `${frame.name} (${formatLocation(frame)})` : formatLocation(frame)))
    .join('\n')
  return { stack, location: { file: path.basename(file), line, column } }
}

/** "program.ts:12:5" */
export function formatLocation(place: SourceLocation): string {
  return `${path.basename(place.file)}:${place.line}:${place.column}`
}

/** The lines of source around a place, with a marker; undefined when the file cannot be read any more. */
export async function readCodeFrame({ file, line, column }: SourceLocation): Promise<string | undefined> {
  const { formatCodeFrame } = await import('./code-frame.ts')
  const source = await readFile(file, 'utf8').catch(() => undefined)
  return source === undefined ? undefined : formatCodeFrame(source, line, column)
}
