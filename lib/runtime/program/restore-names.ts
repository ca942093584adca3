import type { ScriptBundle } from './bundle.ts'
import { decodeSourceMap } from './script-frames.ts'

/** The parts of V8's messages that quote code. Anywhere else, a word such as `n2` is data. */
const quotedCode = [
  /(?<=^TypeError: ).+(?= is not (a function|a constructor|(async )?iterable))/,
  /(?<=^TypeError: Cannot destructure (property '[^']*' of )?').+(?=' as it is)/,
  /(?<=^ReferenceError: Cannot access ').+(?=' before initialization)/,
]
const numberedVariables = /(?<![\w$."])[A-Za-z_$][\w$]*\d(?![\w$])/g

/** The bundler numbers a variable that shadows another, as in `items2`. This puts the learner's names back in an error. */
export function restoreNames(error: string, bundle: ScriptBundle): string {
  const pattern = quotedCode.find((other) => other.test(error))
  if (pattern === undefined) return error
  return error.replace(pattern, (code) =>
    code.replace(numberedVariables, (name) => findOriginalName(name, bundle)),
  )
}

/** Keeps a name that stands for different ones in different scopes. */
function findOriginalName(name: string, bundle: ScriptBundle): string {
  const originals = new Set<string>()
  for (const [line, text] of bundle.code.split('\n').entries())
    for (const { 0: word, index } of text.matchAll(numberedVariables)) {
      if (word !== name) continue
      const entry: { name?: string; generatedLine?: number; generatedColumn?: number } = decodeSourceMap(
        bundle,
      ).findEntry(line, index)
      if (entry.generatedLine === line && entry.generatedColumn === index) originals.add(entry.name ?? name)
    }
  const [original = name] = originals
  return originals.size === 1 ? original : name
}
