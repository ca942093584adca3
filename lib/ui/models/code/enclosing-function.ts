import { maxBy } from '../../../common/collections.ts'
import type { CodeStep, SourceOutlines } from '../../../runtime/program/code-recording.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'

/**
 * The innermost function of several lines around a line. A one-line handler stands alone, because the function
 * around it is the node's setup, which didn't run.
 */
export function findFunction(
  { outlines, steps }: { outlines?: SourceOutlines | undefined; steps: CodeStep[] },
  file: string,
  line: number,
) {
  const functions = outlines?.[file]?.functions ?? []
  const around = functions.filter(({ first, last }) => first <= line && line <= last && first < last)
  const innermost = maxBy(around, ({ first, last }) => first - last)
  const isOneLiner = functions.some(({ first, last }) => first === line && last === line)
  const startup = steps.find(({ activity }) => activity === startupLabel)
  const isSetup =
    innermost &&
    startup?.lines.some((ran) => ran.file === file && innermost.first < ran.line && ran.line < innermost.last)
  return innermost && !(isOneLiner && isSetup) ? innermost : { first: line, last: line }
}
