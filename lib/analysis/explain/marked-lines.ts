import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import type { IndexedLine } from './source-index.ts'
import { findThrowSite } from './throw-site.ts'

/** The lines on which some code is known to have run in a call. */
export function findMarkedLines(call: RecordedCall, calls: CallIndex): Set<IndexedLine> {
  const marked = new Set(calls.source.listInOrder([...call.lines, ...(call.continuationLines ?? [])]))
  // A link of a method chain can throw before it reports its line, and a Go `case` can panic in its condition.
  const thrown = (call.final || calls.recording.goroutines) && findThrowSite(calls)
  if (thrown?.call === call && thrown.line) marked.add(thrown.line)
  return marked
}
