// The compiler says that a name is missing from a type. This keeps the names that are also missing at run time, because
// a working program can have incomplete types.

import { dirname, resolve } from 'node:path'
import { findClosestMatches } from '../../course/track/closest-matches.ts'
import { resolveLinks } from '../../course/workspace/paths.ts'
import type { NameSlip } from '../../report/slip.ts'
import type { ScriptBundle } from '../../runtime/program/bundle.ts'
import { injectedGlobalNames, unsupportedGlobalNames } from '../../runtime/program/node-js-names.ts'
import { findPackageName } from '../../runtime/program/unsupported.ts'
import { isGlobalObject, isSharedObject, listNameUses, type NameUse } from './name-uses.ts'
import type { CompilerError } from './run-compiler.ts'

const variableCodes = [2304, 2552, 2662, 2663, 18004]
const propertyCodes = [2339, 2551, 2353, 2561]

/**
 * `owner` is the type that lacks a property, and `others` are all the uses of the same name. `targets` is the code for
 * each object that gets the name.
 */
type Suspect = {
  use: NameUse
  others: NameUse[]
  targets: string[]
  owner: string
  nearest: string | undefined
  isUnion: boolean
  isBuiltIn: boolean
}

/** `declarations` is the text of the learner API's .d.ts file. */
export function listNameSlips(
  errors: CompilerError[],
  bundle: ScriptBundle,
  task: string,
  declarations: string,
): NameSlip[] {
  const sources = listSources(bundle)
  // Code that was copied from another task may still have that task's message types.
  const hasTaskTypes = sources.some(({ text }) => /\bNode<\s*['"]([\d.]+)/.exec(text)?.[1] === task)
  const ownTypes = sources.flatMap(({ text }) => [
    ...(text.match(/(?<=\b(?:type|interface|class) )\w+(?= ?[=<{]| extends)/g) ?? []),
    ...(text.match(/(?<=@typedef \{[^@]*\} )\w+/g) ?? []),
  ])
  // The compiler has no types for Node.js or for most packages, so it may not see what a class inherits.
  const subclasses = sources.flatMap(
    ({ text }) => text.match(/(?<=\bclass )\w+(?=(<.*>)?\s+extends\b)/g) ?? [],
  )
  // A stdin/stdout node may declare its envelope in a file of types, which isn't in the bundle.
  if (bundle.kind === 'node-js') ownTypes.push('Message')
  // The compiler also rejects the assignment that adds a property, which tells us the type of its object.
  const isAddedToType = (name: string, owner: string) =>
    errors.some(
      ({ file, line, column, message }) =>
        builtInType.test(owner) &&
        findOwner(message) === owner &&
        sources.some(
          (source) =>
            source.file === file &&
            source.uses.some(
              (use) => use.name === name && use.target && use.line === line && use.column === column,
            ),
        ),
    )
  return errors.flatMap(({ file, line, column, code, message }): NameSlip[] => {
    const isVariable = variableCodes.includes(code)
    if (!isVariable && !propertyCodes.includes(code)) return []
    const source = sources.find((other) => other.file === file)
    const use = source?.uses.find(
      (other) => other.line === line && other.column === column && (other.role === 'variable') === isVariable,
    )
    if (!source || !use || !message.includes(`'${use.name}'`)) return []
    const owner = findOwner(message)
    if (subclasses.includes(owner.replace(/<.*/, ''))) return []
    const nearest = findNearestName(use.name, owner, message)
    const others = sources.flatMap(({ uses }) => uses.filter(({ name }) => name === use.name))
    const isBuiltIn = builtInType.test(owner) && !ownTypes.includes(owner.replace(/<.*/, ''))
    if (!isVariable && !use.isWrite && isAddedToType(use.name, owner)) return []
    const targets = [...others.flatMap(({ target }) => target ?? []), ...listPackageTargets(bundle, use.name)]
    const suspect = { use, others, targets, owner, nearest, isUnion: message.includes('\n'), isBuiltIn }
    const isMissing = isVariable
      ? isMissingVariable(suspect, bundle.kind === 'node-js')
      : isMissingProperty(suspect, hasTaskTypes, declarations)
    if (!isMissing) return []
    return [
      {
        kind: 'unknown-name',
        name: use.name,
        isProperty: !isVariable,
        nearest,
        file: file === resolveLinks(bundle.file) ? bundle.file : file,
        line,
        text: cropAround(source.text.split('\n')[line - 1] ?? '', column),
        isCause: use.failsSilently,
      },
    ]
  })
}

const findOwner = (message: string): string =>
  /exist [io]n type '(.*?)'\.(?: Did|$)/m.exec(message)?.[1] ?? ''

/** The global object and the built-in prototypes to which a package, such as a polyfill, adds `name`. */
function listPackageTargets({ sourceMap }: ScriptBundle, name: string): string[] {
  return sourceMap.sources.flatMap((file, index) => {
    const text = sourceMap.sourcesContent[index] ?? ''
    if (!findPackageName(file) || !/\.[cm]?js$/.test(file) || !text.includes(name)) return []
    return listNameUses(text)
      .flatMap((use) => (use.name === name && use.target) || [])
      .filter((target) => isGlobalObject(target) || findBuiltInClass(target))
  })
}

/** "Set" for `Set.prototype`. */
function findBuiltInClass(target: string): string | undefined {
  const name = /^(\w+)\.prototype$/.exec(target)?.[1]
  return name !== undefined && name in globalThis ? name : undefined
}

const maxCodeLength = 120

/** Views wrap the line, so a very long one would fill the screen. */
function cropAround(line: string, column: number): string {
  const start = Math.max(0, Math.min(column - maxCodeLength / 2, line.length - maxCodeLength))
  const end = start + maxCodeLength
  const mark = (omitted: string) => (omitted.trim() ? '...' : '')
  return mark(line.slice(0, start)) + line.slice(start, end).trim() + mark(line.slice(end))
}

const listFields = (type: string): string[] => type.match(/\w+(?=\??:)/g) ?? []

function findNearestName(name: string, owner: string, message: string): string | undefined {
  // For `node.nodeId`, the compiler suggests `nodeIds`.
  if (owner.startsWith('Node<') && /^(node|my|self)_?id$/i.test(name)) return 'id'
  const suggested = /Did you mean [a-z ]*'(.*)'\?/.exec(message)?.[1]
  if (suggested !== undefined) return suggested
  // It suggests nothing in a destructuring pattern.
  const fields = listFields(owner)
  const isTooShortToGuess = name.length < 4
  if (isTooShortToGuess || fields.includes(name)) return undefined
  return findClosestMatches(name, fields, (field) => [field])[0]
}

function listSources({ file, sourceMap }: ScriptBundle) {
  const folder = resolveLinks(dirname(file))
  return sourceMap.sources.flatMap((name, index) => {
    if (!/\.[cm]?[jt]s$/i.test(name) || findPackageName(name)) return []
    const text = sourceMap.sourcesContent[index] ?? ''
    return { file: resolve(folder, name), text, uses: listNameUses(text) }
  })
}

const nodeJsNames = [...injectedGlobalNames, ...unsupportedGlobalNames, 'require', 'module', 'exports']

function isMissingVariable({ use: { name }, others, targets }: Suspect, isSloppyMode: boolean): boolean {
  // The sandbox either has a Node.js global, or explains that it doesn't.
  if (name in globalThis || nodeJsNames.includes(name) || targets.some(isGlobalObject)) return false
  const mayBeIntended = others.some(({ role, object = '', isWrite, isGuarded }) => {
    if (role !== 'variable') return isWrite && /\bglobal(This)?\b/.test(object)
    const createsGlobal = isWrite && isSloppyMode
    return isGuarded || createsGlobal
  })
  return !mayBeIntended
}

/** Types that say nothing about a value's properties. A single letter is a type parameter. */
const opaqueType = /^(\{\}|[oO]bject|never|unknown|void|ImportMeta|typeof globalThis|[A-Z])$/
/** Types whose values never come from one of the program's object literals. */
const builtInType = /^((Node|Set|Map|Promise)<.*>|.*\[\]|Message|Timer)$/
const protocolFields = ['msg_id', 'in_reply_to', 'node_id', 'node_ids']
const timerMethods = ['ref', 'unref', 'hasRef', 'refresh']

function isMissingProperty(suspect: Suspect, hasTaskTypes: boolean, declarations: string): boolean {
  const { use, others, owner, nearest, isUnion } = suspect
  if (
    use.isGuarded ||
    opaqueType.test(owner) ||
    isUnion ||
    existsInNodeJs(suspect) ||
    isAddedToPrototype(suspect)
  )
    return false
  // An extra property is harmless, unless it was meant to be another one.
  if (use.isWrite)
    return (
      (nearest !== undefined || owner.startsWith('{ timeoutMs?')) &&
      others.every(({ role, isWrite }) => isWrite || role === 'variable')
    )
  const writes = others.filter(({ role, isWrite }) => isWrite && role !== 'variable')
  // `this.id = node.id` gives `node` no property, but `(node as any).id = 1` does.
  if (suspect.targets.includes(use.object ?? '')) return false
  if (suspect.isBuiltIn) return !writes.some(({ object }) => object?.includes(use.object ?? ''))
  if (protocolFields.includes(use.name)) return false
  const request = hasTaskTypes ? /^\{ type: "(\w+)"; msg_id\?/.exec(owner)?.[1] : undefined
  if (request !== undefined) return !writes.some(({ messageType = request }) => messageType === request)
  // The learner's own type may leave out a field that a client sends.
  return writes.length === 0 && !listFields(declarations).includes(use.name)
}

/** A method of `Array.prototype` is still missing from a Set. For other types, we don't know what they inherit. */
function isAddedToPrototype({ owner, isBuiltIn, targets }: Suspect): boolean {
  const type = owner.endsWith('[]') ? 'Array' : owner.replace(/<.*/, '')
  return targets.some((target) => {
    if (!isSharedObject(target) || isGlobalObject(target)) return false
    return !isBuiltIn || [undefined, 'Object', type].includes(findBuiltInClass(target))
  })
}

/** Our declarations cover only the common parts of the sandbox's globals. */
function existsInNodeJs({ use: { name, object = '' }, owner }: Suspect): boolean {
  if (owner === 'number') return timerMethods.includes(name)
  const type = owner.replace(/<.*/, '').replace(/^(\w+Iterator|Generator)$/, 'Iterator')
  const holders = [Reflect.get(globalThis, object), Reflect.get(globalThis, type)?.prototype]
  return holders.some((holder) => name in Object(holder))
}
