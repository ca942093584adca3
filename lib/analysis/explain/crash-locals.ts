import type { LocalValue, RecordedCall } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import type { IndexedLine } from './source-index.ts'
import { findThrowSite } from './throw-site.ts'

/** The locals when a call threw the run's error. Undefined if it didn't, or if its last values may be from another moment. */
export function findCrashLocals(call: RecordedCall, calls: CallIndex): LocalValue[] | undefined {
  const { end } = calls.run.trace
  if (call.final === undefined || end.kind !== 'threw' || end.location === undefined) return undefined
  const thrown = findThrowSite(calls)
  const errorLine = thrown?.line
  if (thrown?.call !== call || errorLine === undefined) return undefined
  const functions = calls.source.listFunctions(call)
  if (mayContinueAfterThrow(functions) || mayRecurse(functions)) return undefined
  // A loop's head or a parameter can throw before the new pass has any values.
  const { statement, locals } = call.final
  const last = calls.source.get(statement)
  const isSameFunction = functions.some((code) => last && code.includes(last) && code.includes(errorLine))
  const isPastThrow =
    statement.line > errorLine.line ||
    (statement.line === end.location.line && statement.column >= (end.location.column ?? 1))
  return isSameFunction && isPastThrow ? undefined : locals
}

/** An error in a promise doesn't stop the loop that created it. The handler itself, on the first line, may be async. */
function mayContinueAfterThrow(functions: IndexedLine[][]): boolean {
  const code = functions.flat().map(({ code }, index) => (index === 0 ? code.replace('async', '') : code))
  return /\b(async|then|finally|Promise)\b/.test(code.join('\n'))
}

/** After a recursive call returns, the last values are those of the inner call. */
function mayRecurse(functions: IndexedLine[][]): boolean {
  return functions.some((start) => {
    const reached = new Set(listCallees(start, functions))
    for (const code of reached) for (const callee of listCallees(code, functions)) reached.add(callee)
    return reached.has(start)
  })
}

/** The functions whose names appear in the body of `caller`. */
function listCallees(caller: IndexedLine[], functions: IndexedLine[][]): IndexedLine[][] {
  return functions.filter(([first]) => {
    const name = first?.code.match(/([\w$]+)(?: = (?:async )?)?[(<]/)?.[1]
    return name !== undefined && caller.slice(1).some(({ words }) => words.includes(name))
  })
}
