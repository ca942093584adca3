import type {
  CodeStep,
  ColumnRange,
  ExecutedLine,
  SourceOutline,
} from '../../../runtime/program/code-recording.ts'

/** The last line on which the step skipped a statement after running another, as a false condition does. */
export function findDecliningLine({ lines, end }: CodeStep): ExecutedLine | undefined {
  const declining = lines.filter(({ statements = [] }) =>
    statements.some(
      (skipped) =>
        !skipped.hasStarted &&
        !skipped.isOperand &&
        statements.some((other) => other.hasStarted && other.column < skipped.column),
    ),
  )
  // Lines are in order of first execution, so a loop can end on an earlier one.
  return (
    declining.find(({ file, line }) => file === end?.line.file && line === end.line.line) ?? declining.at(-1)
  )
}

/** The parts of an executed line that didn't run, such as the `return` after a false condition. They may overlap. */
export function listSkippedRanges(
  { line, statements = [] }: ExecutedLine,
  outline: SourceOutline | undefined,
): ColumnRange[] {
  const started = statements.filter(({ hasStarted }) => hasStarted).map(({ column }) => column)
  return statements.flatMap(({ column }) => {
    const range = outline?.statements.find((other) => other.line === line && other.from === column)
    // A callback runs without the statement around it, which registered it.
    if (!range || started.some((other) => range.from <= other && other < range.to)) return []
    const mayHaveResumed = range.canResume && started.every((other) => other > column)
    return mayHaveResumed ? [] : { from: range.from, to: range.to }
  })
}
