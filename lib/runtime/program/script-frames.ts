import { SourceMap } from 'node:module'
import path from 'node:path'
import type { ScriptBundle } from './bundle.ts'
import { programScriptName } from './script-names.ts'
import type { SourceLocation } from './source-location.ts'

/** Every log has a frame to locate, and decoding a source map is slow. */
const decodedMaps = new WeakMap<ScriptBundle, SourceMap>()

export function decodeSourceMap(bundle: ScriptBundle): SourceMap {
  return decodedMaps.getOrInsertComputed(bundle, () => new SourceMap(bundle.sourceMap))
}

/** The stack frames in the learner's files, innermost first. */
export function locateScriptFrames(stack: string, bundle: ScriptBundle): SourceLocation[] {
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
