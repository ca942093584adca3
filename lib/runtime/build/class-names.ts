// esbuild renames a class that refers to itself, or whose name is taken. A program sees that in `constructor.name`, and so
// do our errors. esbuild's `keepNames` would wrap every function too, which the code recorder would have to see through.
import { SourceMap } from 'node:module'
import type { ScriptBundle } from '../program/bundle.ts'

/** The first line of a class: either `var Entry = class _Entry {` or `class Entry2 {`. */
const classHeader =
  /^ *(?:(?:var|let|const) ([\w$]+) = class(?: (_[\w$]+))?|class ([\w$]+))(?: extends .+)? \{$/d

const renaming =
  / static \{ if \(this\.name === "[\w$]+"\) Object\.defineProperty\(this, "name", \{ value: "[\w$]+" \}\); \}$/gm

/** Gives each class the name that it has in the source. It only appends to lines, so the source map still matches. */
export function restoreClassNames(bundle: ScriptBundle): string {
  if (!/\bclass _|\d = class |\bclass [\w$]+\d /.test(bundle.code)) return bundle.code
  const map = new SourceMap(bundle.sourceMap)
  const restore = (text: string, line: number): string => {
    const match = classHeader.exec(text)
    const [, variable, inner, declared] = match ?? []
    const bundled = inner ?? variable ?? declared
    const [column] = match?.indices?.[1] ?? match?.indices?.[3] ?? []
    if (column === undefined) return text
    // The map has a name only for an identifier that was renamed.
    const entry = map.findEntry(line, column)
    if (!('generatedLine' in entry) || entry.generatedLine !== line) return text
    const original = (entry as { name?: string }).name ?? variable ?? declared
    if (bundled === original) return text
    return `${text} static { if (this.name === "${bundled}") Object.defineProperty(this, "name", { value: "${original}" }); }`
  }
  return bundle.code.split('\n').map(restore).join('\n')
}

/** The code as esbuild wrote it. */
export function removeRestoredNames(code: string): string {
  return code.replace(renaming, '')
}
