import type { CodeLine, RecordedCall, SourcePosition } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import { hasRunAt } from './source-index.ts'

/** The loops that a call reached without ever entering their bodies. `collection` is the code of what they loop over. */
export function listEmptyLoops(
  call: RecordedCall,
  calls: CallIndex,
): { line: CodeLine; collection: string }[] {
  // An exception can stop a loop before its first item, too.
  if (calls.mayHaveThrown(call)) return []
  return Object.entries(calls.recording.outlines).flatMap(([file, outline]) => {
    // A later line of a chain is reached even if its callback never starts.
    const hasRun = (position: SourcePosition) =>
      call.lines.some((other) => other.file === file && other.line === position.line) &&
      hasRunAt(position, file, call, calls.recording)
    return (outline?.loops ?? [])
      .filter(({ start, body, next = start }) => hasRun(start) && !hasRun(body) && hasRun(next))
      .map(({ line, collection }) => ({ line: { file, line }, collection }))
  })
}
