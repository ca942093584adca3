import type { CodeLine, RecordedCall, SourcePosition } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import { hasRunAt } from './source-index.ts'

/** Each `&&=`, `||=` and `??=` that is shown as run in a call, although its right side never started. */
export function listSkippedAssignments(
  call: RecordedCall,
  { recording }: CallIndex,
): { line: CodeLine; operator: string }[] {
  return Object.entries(recording.outlines).flatMap(([file, outline]) => {
    const hasRun = (position: SourcePosition) => hasRunAt(position, file, call, recording)
    return (outline?.logicalAssignments ?? [])
      .filter(({ start, right }) => hasRun(start) && !hasRun(right))
      .map(({ start, operator }) => ({ line: { file, line: start.line }, operator }))
  })
}
