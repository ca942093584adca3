import { maxVariableDepth, type Probe, type ProbeHost } from '../program/probe-api.ts'
import {
  formatPrimitive,
  formatValue,
  getClassName,
  isObject,
  isPlainKey,
  readOwn,
  stringify,
  uncurry,
} from './values.ts'
import { combineSites, type WriteLog } from './writes.ts'

type ForEach = (collection: object, visit: (value: never, key: unknown) => void) => void

// Captured before the program can replace them.
const { create, getOwnPropertyDescriptor, hasOwn, is, keys } = Object
const { isArray } = Array
const { isView } = ArrayBuffer
const MapConstructor = Map
const mapGet = uncurry<(map: Children, key: unknown) => Entry | undefined>(Map.prototype.get)
const mapSet = uncurry<(map: Children, key: unknown, entry: Entry) => void>(Map.prototype.set)
const mapDelete = uncurry<(map: Children, key: unknown) => void>(Map.prototype.delete)
const mapForEach = uncurry<ForEach>(Map.prototype.forEach)
const setForEach = uncurry<ForEach>(Set.prototype.forEach)
const mapSize = uncurry<(map: object) => number>(getOwnPropertyDescriptor(Map.prototype, 'size')?.get)
const setSize = uncurry<(set: object) => number>(getOwnPropertyDescriptor(Set.prototype, 'size')?.get)
const getTime = uncurry<(date: object) => number>(Date.prototype.getTime)

const maxVariables = 200
/** Per collection. The displayed size still counts every entry. */
const maxChildren = 2000
/** Per call. Shared references can make a small object graph exponentially large as a tree. */
const maxInspected = 200_000

type Children = Map<unknown, Entry>

/** The last reported state of a variable or of a part of one. */
type Entry = {
  parent: Entry | undefined
  /** The keys from the root to this entry, as a JSON array without its brackets. */
  path: string
  depth: number
  value: unknown
  /** The object that `value` replaced in the last scan. The new one may be a copy that has its latest changes. */
  replaced: unknown
  kind: Kind
  /** The class name of an object. */
  name: string
  text: string | undefined
  children: Children | undefined
  /** Counts the keys that are objects, which are labeled #1, #2 and so on. */
  objectKeys: number
  /** The last scan that found this entry, and how many children it found. */
  scan: number
  found: number
  /** The site that replaced this value or one that contains it, in the last scan. Negative if it's uncertain. */
  site: number | undefined
}

type Kind = 'leaf' | 'Map' | 'Set' | 'Array' | 'object'

type Variable = { name: string; read: () => unknown }
type PrivateField = { name: string; has: (object: object) => boolean; read: (object: object) => unknown }

/** Reports how the program's variables change, by comparing them with a tree of their previous values. */
export function createVariableTracker({ isProxy, onChange }: ProbeHost, writes: WriteLog) {
  const variables: { [index: number]: Variable } = create(null)
  const fields: { [index: number]: PrivateField } = create(null)
  const nameCounts: { [name: string]: number } = create(null)
  const root = createEntry(undefined, '')
  let variableCount = 0
  let fieldCount = 0
  let scan = 0
  let inspected = 0

  function visit(parent: Entry, key: unknown, value: unknown): void {
    if (++parent.found > maxChildren || ++inspected > maxInspected) return
    parent.children ??= new MapConstructor()
    let entry = mapGet(parent.children, key)
    if (entry === undefined) {
      entry = createEntry(parent, formatKey(parent, key))
      mapSet(parent.children, key, entry)
    }
    entry.scan = scan
    const isReplaced = entry.text === undefined || !is(entry.value, value)
    entry.replaced = isReplaced ? entry.value : undefined
    if (isReplaced) classify(entry, value, isProxy)
    else if (entry.kind === 'leaf') return
    const text = describe(entry)
    entry.site = isReplaced ? findWriteSite(parent, key, writes) : parent.site
    if (text !== entry.text) onChange(`[${entry.path}]`, text, entry.site ?? -1)
    entry.text = text
    entry.found = 0
    if (entry.kind !== 'leaf' && entry.depth < maxVariableDepth) visitChildren(entry, value as object)
    removeMissing(entry)
  }

  function visitChildren(entry: Entry, object: object): void {
    if (entry.kind === 'Map') mapForEach(object, (value, key) => visit(entry, key, value))
    else if (entry.kind === 'Set') setForEach(object, (value) => visit(entry, value, value))
    else {
      const names = keys(object)
      for (let index = 0; index < names.length; index++) {
        const name = names[index] as string
        const property = getOwnPropertyDescriptor(object, name)
        if (property !== undefined && hasOwn(property, 'value')) visit(entry, name, property.value)
      }
      for (let index = 0; index < fieldCount; index++) {
        const { name, has, read } = fields[index] as PrivateField
        if (has(object)) visit(entry, name, read(object))
      }
    }
  }

  function removeMissing(entry: Entry): void {
    const { children, found } = entry
    if (children === undefined || (found <= maxChildren && mapSize(children) === found)) return
    mapForEach(children, (child: Entry, key) => {
      if (child.scan === scan) return
      child.found = 0
      child.site = findWriteSite(entry, key, writes)
      removeMissing(child)
      onChange(`[${child.path}]`, undefined, child.site ?? -1)
      mapDelete(children, key)
    })
  }

  const variable: Probe['variable'] = (name, read) => {
    if (variableCount === maxVariables) return
    const count = (nameCounts[name] ?? 0) + 1
    nameCounts[name] = count
    variables[variableCount++] = { name: count === 1 ? name : `${name} (${count})`, read }
  }

  const privateField: Probe['privateField'] = (name, has, read) => {
    if (fieldCount < maxVariables) fields[fieldCount++] = { name, has, read }
  }

  /** Returns how many values it inspected. */
  function reportChanges(): number {
    scan++
    inspected = 0
    root.found = 0
    for (let index = 0; index < variableCount; index++) {
      const { name, read } = variables[index] as Variable
      let value: unknown
      try {
        value = read()
      } catch {
        // The declaration hasn't run yet, because it follows an await.
        continue
      }
      const isNode = isObject(value) && !isProxy(value) && isNodeApi(value)
      if (typeof value !== 'function' && !isNode) visit(root, name, value)
    }
    removeMissing(root)
    return inspected
  }

  return { variable, privateField, reportChanges }
}

function findWriteSite(parent: Entry, key: unknown, writes: WriteLog): number | undefined {
  if (parent.kind === 'leaf') return parent.site
  const site = combineSites(parent.site, writes.findSite(parent.value, key))
  return isObject(parent.replaced) ? combineSites(site, writes.findSite(parent.replaced, key)) : site
}

function classify(entry: Entry, value: unknown, isProxy: ProbeHost['isProxy']): void {
  entry.value = value
  entry.kind = 'leaf'
  if (!isObject(value)) entry.name = formatPrimitive(value)
  else if (isProxy(value)) entry.name = 'Proxy'
  else if (isAncestor(entry.parent, value)) entry.name = '[Circular]'
  else if (isNodeApi(value)) entry.name = 'Node'
  else if (isArray(value)) entry.kind = 'Array'
  else {
    // The class name picks the brand check to try, because a failed check throws, which is slow.
    const name = getClassName(value, isProxy)
    entry.name = name === 'Object' ? name : formatValue(value, isProxy)
    if (name === 'Object') entry.kind = 'object'
    else if (name !== 'Set' && hasBrand(mapSize, value)) entry.kind = 'Map'
    else if (hasBrand(setSize, value)) entry.kind = 'Set'
    else if (name === 'Date' && hasBrand(getTime, value)) entry.name = `Date(${getTime(value)})`
    else if (!isView(value)) entry.kind = 'object'
  }
}

function createEntry(parent: Entry | undefined, label: string): Entry {
  return {
    parent,
    path: parent === undefined ? '' : `${parent.path}${parent.depth === 0 ? '' : ','}${stringify(label)}`,
    depth: parent === undefined ? 0 : parent.depth + 1,
    value: undefined,
    replaced: undefined,
    kind: 'object',
    name: '',
    text: undefined,
    children: undefined,
    objectKeys: 0,
    scan: 0,
    found: 0,
    site: undefined,
  }
}

function describe({ kind, name, value }: Entry): string {
  if (kind === 'Map') return `Map(${mapSize(value as object)})`
  if (kind === 'Set') return `Set(${setSize(value as object)})`
  return kind === 'Array' ? `Array(${(value as unknown[]).length})` : name
}

/** A Map or Set can hold both 7 and "7", so strings that look like other values keep their quotes there. */
function formatKey(parent: Entry, key: unknown): string {
  if (isObject(key) || typeof key === 'function') return `#${++parent.objectKeys}`
  if (typeof key !== 'string') return formatPrimitive(key)
  const isLiteral = `${+key}` === key || key === 'null' || key === 'true' || key === 'false'
  const isAmbiguous = (parent.kind === 'Map' || parent.kind === 'Set') && isLiteral
  const isVariableName = parent.depth === 0
  if (isVariableName) return key
  return isPlainKey(key) && !isAmbiguous ? key : formatPrimitive(key)
}

function isAncestor(entry: Entry | undefined, value: object): boolean {
  return entry !== undefined && (entry.value === value || isAncestor(entry.parent, value))
}

function isNodeApi(object: object): boolean {
  return hasOwn(object, 'nodeIds') && hasOwn(object, 'every') && typeof readOwn(object, 'rpc') === 'function'
}

function hasBrand(method: (object: object) => unknown, object: object): boolean {
  try {
    method(object)
    return true
  } catch {
    return false
  }
}
