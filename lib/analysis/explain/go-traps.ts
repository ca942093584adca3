// Two things that Go does silently, and that the lines which ran don't reveal. A note says what Go does, and blames nothing.

import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import type { IndexedLine, SourceIndex } from './source-index.ts'
import type { LineNote } from './wording.ts'

/** `code` is the function or the type around the note, which may not be among those that ran. */
type Trap = LineNote & { line: IndexedLine; code: IndexedLine[] }

export function listGoTraps(call: RecordedCall, calls: CallIndex): Trap[] {
  if (calls.recording.goroutines === undefined) return []
  return [...listSharedIds(call.node, calls), ...listSkippedFields(call, calls.source)]
}

/** The lines of each struct type at the top level of a file. */
export function listStructs({ lines }: SourceIndex): { name: string; code: IndexedLine[] }[] {
  return lines.flatMap(({ code }, index) => {
    const [, name] = /^type (\w+)(?:\[.*\])? struct \{$/.exec(code) ?? []
    const rest = name && lines[index]?.text.startsWith('type') ? lines.slice(index) : []
    const end = rest.findIndex(({ text }) => text.startsWith('}'))
    return name && end !== -1 ? { name, code: rest.slice(0, end + 1) } : []
  })
}

/** The library leaves out a `dest` that is empty. */
function listSharedIds(node: string, calls: CallIndex): Trap[] {
  const { run, source } = calls
  const { end } = run.trace
  if (end.kind !== 'threw' || !end.error.includes('has no "dest"')) return []
  const executed = [...source.expand(calls.callsOf(node).flatMap(({ lines }) => lines))]
  const deletions = executed.filter(({ code }) => /\bslices\.Delete(Func)?\(/.test(code))
  const helpers = deletions.flatMap(
    (line) => /^func (?:\(.*?\) )?(\w+)/.exec(source.findFunction(line)[0]?.code ?? '')?.[1] ?? [],
  )
  const deletes = String.raw`\b(${['Delete', 'DeleteFunc', ...helpers].join('|')})\(`
  return executed.flatMap((line): Trap | [] => {
    if (!line.code.includes('.NodeIDs()')) return []
    const code = source.findFunction(line)
    const [, name] = /^(\w+) :?= [\w.]+\.NodeIDs\(\)$/.exec(line.code) ?? []
    const isDeleted = name
      ? code.some((other) => new RegExp(`${deletes}${name},`).test(other.code))
      : new RegExp(String.raw`${deletes}[\w.]+\.NodeIDs\(\)`).test(line.code)
    if (!isDeleted) return []
    return {
      line,
      code,
      text: `NodeIDs() isn't a copy. Deleting from it leaves "" at its end`,
      kind: 'effect',
    }
  })
}

/** The unexported fields that a call uses, in structs that have JSON tags. */
function listSkippedFields(call: RecordedCall, source: SourceIndex): Trap[] {
  const executed = [...source.expand(call.lines)]
  const encoded = listStructs(source).filter(
    ({ name, code }) =>
      code.some(({ text }) => text.includes('`json:"')) &&
      !source.lines.some(({ words }) => words.includes(name) && words.includes('MarshalJSON')),
  )
  return encoded.flatMap(({ code }) =>
    code.slice(1).flatMap((line): Trap | [] => {
      const [, field] = /^([a-z]\w*) +\S/.exec(line.code) ?? []
      // Another type may have a field of this name, such as the server's `node`, on which the code calls a method.
      const use = new RegExp(String.raw`\.${field}\b(?![.(])`)
      if (field === undefined || !executed.some((other) => use.test(other.code))) return []
      // The receiver may fill in a field that is meant to stay local.
      if (executed.some((other) => other.code.includes(`.${field} = `))) return []
      return { line, code, text: 'unexported, so JSON skips it', kind: 'effect' }
    }),
  )
}
