import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import type { SourceIndex } from './source-index.ts'
import type { RecordedEdit } from './variable-edits.ts'

/** The target of `s.seen[v] = true`, `total += n`, `a, b = f()` or `delete(pending, id)`. */
const assignment =
  /^(?:(?:delete|clear)\(([\w.]+)|([\w.]+)(?:\[.*\][\w.]*)?(?:, [\w.]+)* ?(?:[-+|]?= |\+\+$|--$))/

/**
 * A Go recording has no variables, so this reads from the lines that ran which variables and fields a call wrote. Like any
 * match by name, it only chooses the calls to show.
 */
export function listGoAssignments(call: RecordedCall, source: SourceIndex): RecordedEdit[] {
  return source.listInOrder(call.lines).flatMap((line): RecordedEdit | [] => {
    const [, emptied, assigned] = assignment.exec(line.code) ?? []
    const parts = (emptied ?? assigned)?.split('.')
    if (parts === undefined) return []
    const name = parts.at(-1) as string
    const declaration = new RegExp(String.raw`\bvar ${name}\b|\b${name}\b[\w, ]*:=`)
    const code = source.findFunction(line)
    // A node without the library may keep its state in `main`.
    const isLocal =
      parts.length === 1 &&
      !code[0]?.code.startsWith('func main(') &&
      code.some((other) => declaration.test(other.code))
    return isLocal ? [] : { kind: 'value', path: [name], line }
  })
}
