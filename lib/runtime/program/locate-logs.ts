import path from 'node:path'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { ScriptBundle } from './bundle.ts'
import { locateScriptFrames } from './script-frames.ts'
import { programScriptName, realmScriptName } from './script-names.ts'
import { formatFrame } from './source-location.ts'

/** One line of a V8 stack trace, without the "{" or "," that `util.inspect` may append. */
const framePattern = /(\n +at )(.{0,400}(?::\d+:\d+\)?|<anonymous>\)?|\(index \d+\)))(?=( \{|,)?$)/gm

/** Maps each log's call site, and any stack trace in its text, from the bundle to the learner's files. */
export function locateLogs(events: TraceEvent[], bundle: ScriptBundle): void {
  // A long run logs from the same few lines many times.
  const cache = new Map<string, ReturnType<typeof locateScriptFrames>>()
  const locate = (frame: string) =>
    cache.getOrInsertComputed(frame, () => locateScriptFrames(`at ${frame}`, bundle))[0]
  for (const event of events) {
    if (event.kind !== 'log' || event.frame === undefined) continue
    const location = locate(event.frame)
    delete event.frame
    if (location !== undefined) event.location = { file: path.basename(location.file), line: location.line }
    if (!event.text.includes(realmScriptName) && !event.text.includes(programScriptName)) continue
    event.text = event.text.replace(framePattern, (_line, prefix: string, frame: string) => {
      const mapped = locate(frame)
      return mapped === undefined ? '' : prefix + formatFrame(mapped)
    })
  }
}
