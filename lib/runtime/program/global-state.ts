// Nodes share a realm for speed, and the runner looks for changes to it when a run ends. That misses a program that
// undoes its changes, so a bundle whose code could make any is marked, and gets a realm per node from the start.
// A false alarm costs only time, so this searches esbuild's regular output instead of loading a parser for every build.

import type { ScriptBundle } from './bundle.ts'
import { unsupportedGlobalNames } from './node-js-names.ts'
import { findPackageName } from './unsupported.ts'

/** A bundle's last line may say whether its nodes get `separate` realms, or a `shared` one even if they modify it. */
export type RealmMark = 'separate' | 'shared'

const formatMark = (mark: RealmMark): string => `\n// Realms: ${mark}\n`

export function markRealms(code: string, mark: RealmMark): string {
  return removeRealmMark(code) + formatMark(mark)
}

export function hasRealmMark(code: string, mark: RealmMark): boolean {
  return code.endsWith(formatMark(mark))
}

export function removeRealmMark(code: string): string {
  return hasRealmMark(code, 'separate') ? code.slice(0, -formatMark('separate').length) : code
}

const unsharedNames = [...unsupportedGlobalNames, 'process', 'undefined', 'NaN', 'Infinity']
const sharedNames = new Set(
  [...Object.getOwnPropertyNames(globalThis), 'webcrypto', 'constructor', '__proto__'].filter(
    (name) => !unsharedNames.includes(name),
  ),
)

/** The ways to a shared object that don't name it. */
const indirectUses = [
  /getPrototypeOf/,
  // The `this` of a sloppy function.
  /return this;\s*\}\)?\(\)/,
  // A literal's method, such as `[].push`.
  /(\[\]|""|\{\}\)?)\.(?!length)\w+(\.\w+ \W|;)/,
]
const stringLiteral = /"(?:\\.|[^"\\\n])*"/g
/** A name with the properties after it, such as `Math.max`. */
const reference = /[\w$]+(?:\??\.[\w$]+)*/g
/** The text before a reference that is only declared, tested, or passed as a callback. */
const harmlessPrefix =
  /(\b(var|let|const|typeof|instanceof|extends|new) |[=!]== |\.(map|flatMap|filter|forEach|some|every|then|catch)\()$/
/** The text after a reference that is a key, a word in a template, an operand of a comparison, or a destructured name. */
const harmlessSuffix = /^(: | \w| [=!]==|[\w, ]*\} = )/

/** Whether the learner's own code does more with a global or a built-in than call it or read a constant. */
export function mayKeepGlobalState({ kind, code }: Pick<ScriptBundle, 'kind' | 'code'>): boolean {
  // A stdin/stdout node has its own console.
  const isShared = (name: string): boolean =>
    sharedNames.has(name) && !(name === 'console' && kind === 'node-js')
  const ownCode = selectOwnCode(code)
    .replace(/\["(\w+)"\]/g, '.$1')
    .replace(stringLiteral, '""')
  if (indirectUses.some((pattern) => pattern.test(ownCode))) return true
  return ownCode.split('\n').some((line) =>
    [...line.matchAll(reference)].some(({ 0: text, index }) => {
      const names = text.split(/\??\./)
      const start = names.findIndex(isShared)
      if (start === -1) return false
      const after = line.slice(index + text.length)
      if (harmlessPrefix.test(line.slice(0, index)) || harmlessSuffix.test(after)) return false
      if (isFunctionAlias(names.slice(start), line.slice(0, index), after)) return false
      return after.startsWith('(') ? !isPlainCall(names.slice(start)) : !isConstant(names.slice(start))
    }),
  )
}

/** Drops esbuild's helpers, which come first, and packages. A comment with its path precedes each file. */
function selectOwnCode(code: string): string {
  const [, ...files] = code.split(/^ *\/\/ /m)
  return files
    .filter((file) => findPackageName(file.split('\n', 1)[0] ?? '') === undefined)
    .map((file) => file.replace(/.*/, ''))
    .join('')
}

/** `Set()` and `Math.max()` are plain, but `Array.prototype.push()` modifies a built-in. */
function isPlainCall(names: string[]): boolean {
  return names.length <= 2 || ['call', 'apply', 'bind'].includes(names.at(-1) ?? '')
}

/** As in `const log = console.log` and `const { floor, min } = Math`. */
function isFunctionAlias([owner, ...keys]: string[], before: string, after: string): boolean {
  const declaration = /^ *(?:var|let|const) (?:(\w+)|\{[\w:, ]*\}) = $/.exec(before)
  if (!['Math', 'JSON', 'console'].includes(owner ?? '') || !declaration || after !== ';') return false
  return (
    keys.length === (declaration[1] === undefined ? 0 : 1) && !/__proto__|constructor/.test(before + keys)
  )
}

function isConstant([owner = '', key = '']: string[]): boolean {
  if (owner === 'constructor') return key === 'name'
  if (!['Math', 'Number', 'Symbol'].includes(owner)) return false
  return ['number', 'symbol'].includes(typeof Reflect.get(Reflect.get(globalThis, owner), key))
}
