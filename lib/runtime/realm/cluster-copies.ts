// Every node gets its own `nodeIds`, `peers` and topology, which takes quadratic time and memory: 1.6 GB for the two
// arrays on 10,000 nodes. A large cluster gets proxies instead. They read from shared data, and make a private copy only
// when the program does more than look up entries. The shared objects must never reach the program, so this file never
// calls their methods.

import { defineOwnProperty } from '../../simulator/protocol/json-copy.ts'
import type { Json } from '../../simulator/protocol/message.ts'

// Captured before the learner's code can replace them.
const ProxyConstructor = Proxy
const { hasOwn, keys, create, setPrototypeOf } = Object
/** Unlike `slice`, it creates its result in this realm without calling a constructor. */
const { toSpliced } = Array.prototype
const {
  apply,
  defineProperty,
  deleteProperty,
  get,
  getOwnPropertyDescriptor,
  has,
  ownKeys,
  preventExtensions,
  set,
} = Reflect

type JsonRecord = { [key: string]: Json }

/** A proxy is much slower to read than an array, and at this size all the arrays together take only 16 MB. */
const maxEagerIds = 1000

/** The IDs of the current run. V8 copies an array of this realm many times faster than one of the host. */
let cached: { hostIds: readonly string[]; ids: string[] } | undefined

export function copyNodeIds(hostIds: readonly string[], id: string): { nodeIds: string[]; peers: string[] } {
  if (cached?.hostIds !== hostIds) cached = { hostIds, ids: apply(toSpliced, hostIds, []) }
  const { ids } = cached
  let ownIndex = 0
  while (ownIndex < ids.length && ids[ownIndex] !== id) ownIndex++
  const copyWithout = (index: number): string[] =>
    ids.length > maxEagerIds
      ? new ProxyConstructor<string[]>([], new LazyIds(ids, index))
      : apply(toSpliced, ids, [index, 1])
  return { nodeIds: copyWithout(ids.length), peers: copyWithout(ownIndex) }
}

/** Behaves like a deep copy of `source`. `copyValue` copies each of its values on first use. */
export function copyRecordLazily(source: JsonRecord, copyValue: (value: Json) => Json): JsonRecord {
  return new ProxyConstructor<JsonRecord>({}, new LazyRecord(source, copyValue))
}

/** A proxy handler whose target starts empty. It's a class so that 10,000 nodes share one set of traps. */
abstract class LazyCopy<Target extends object> implements ProxyHandler<Target> {
  /** Returns the value of an own property, or undefined if there is none. */
  protected abstract read(key: string): Json | undefined
  /** Adds all the properties to the empty target. */
  protected abstract fill(target: Target): void

  get(target: Target, key: string | symbol, receiver: unknown): unknown {
    return this.#readLazily(key) ?? get(target, key, receiver)
  }

  has(target: Target, key: string | symbol): boolean {
    return this.#readLazily(key) !== undefined || has(target, key)
  }

  set(target: Target, key: string | symbol, value: unknown, receiver: unknown): boolean {
    return set(this.#materialize(target), key, value, receiver)
  }

  defineProperty(target: Target, key: string | symbol, property: PropertyDescriptor): boolean {
    return defineProperty(this.#materialize(target), key, property)
  }

  deleteProperty(target: Target, key: string | symbol): boolean {
    return deleteProperty(this.#materialize(target), key)
  }

  getOwnPropertyDescriptor(target: Target, key: string | symbol): PropertyDescriptor | undefined {
    return getOwnPropertyDescriptor(this.#materialize(target), key)
  }

  ownKeys(target: Target): (string | symbol)[] {
    return ownKeys(this.#materialize(target))
  }

  preventExtensions(target: Target): boolean {
    return preventExtensions(this.#materialize(target))
  }

  #readLazily(key: string | symbol): Json | undefined {
    return typeof key === 'string' ? this.read(key) : undefined
  }

  #materialize(target: Target): Target {
    this.fill(target)
    // Without traps, the proxy forwards everything to the copy from now on.
    setPrototypeOf(this, null)
    return target
  }
}

// Otherwise, a trap that the program adds to `Object.prototype` would receive the handler as `this`.
setPrototypeOf(LazyCopy.prototype, null)

class LazyIds extends LazyCopy<string[]> {
  readonly #ids: readonly string[]
  readonly #omittedIndex: number
  readonly #length: number

  /** An `omittedIndex` past the end omits nothing. */
  constructor(ids: readonly string[], omittedIndex: number) {
    super()
    this.#ids = ids
    this.#omittedIndex = omittedIndex
    this.#length = omittedIndex < ids.length ? ids.length - 1 : ids.length
  }

  protected read(key: string): Json | undefined {
    if (key === 'length') return this.#length
    const index = +key >>> 0
    return index < this.#length && `${index}` === key ? this.#getId(index) : undefined
  }

  protected fill(array: string[]): void {
    for (let index = 0; index < this.#length; index++) array[index] = this.#getId(index)
  }

  #getId(index: number): string {
    return this.#ids[index < this.#omittedIndex ? index : index + 1] as string
  }
}

class LazyRecord extends LazyCopy<JsonRecord> {
  readonly #source: JsonRecord
  readonly #copyValue: (value: Json) => Json
  readonly #copies: JsonRecord = create(null)

  constructor(source: JsonRecord, copyValue: (value: Json) => Json) {
    super()
    this.#source = source
    this.#copyValue = copyValue
  }

  protected read(key: string): Json | undefined {
    if (!hasOwn(this.#source, key)) return undefined
    this.#copies[key] ??= this.#copyValue(this.#source[key] as Json)
    return this.#copies[key]
  }

  protected fill(record: JsonRecord): void {
    const names = keys(this.#source)
    for (let index = 0; index < names.length; index++) {
      const name = names[index] as string
      defineOwnProperty(record, name, this.read(name) as Json)
    }
  }
}
