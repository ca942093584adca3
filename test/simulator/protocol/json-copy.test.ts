import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { copyBody, matchesCopy } from '../../../lib/simulator/protocol/json-copy.ts'
import type { Body, Json } from '../../../lib/simulator/protocol/message.ts'

const sizeLimit = 1_000_000

describe('copyBody', () => {
  it('preserves any JSON body', async () => {
    await fc.assert(
      fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (fields) => {
        const body = JSON.parse(JSON.stringify({ ...fields, type: 'any' }))
        expect(copy(body)).toEqual(body)
      }),
      { numRuns: 300 },
    )
  })

  it('matches a JSON round trip', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const body = { type: 'any', value, omitted: undefined }
        expect(JSON.stringify(copy(body))).toBe(JSON.stringify(body))
      }),
      { numRuns: 300 },
    )
  })

  it('makes a deep copy', () => {
    const values = [1]
    const body = copy({ type: 'list', values })
    values.push(2)
    expect(body).toEqual({ type: 'list', values: [1] })
  })

  it('omits undefined fields', () => {
    expect(Object.keys(copy({ type: 'a', omitted: undefined, kept: null }))).toEqual(['type', 'kept'])
  })

  it('normalizes -0 in fields and arrays', () => {
    expect(copy({ type: 'a', field: -0, array: [-0] })).toEqual({ type: 'a', field: 0, array: [0] })
  })

  it('copies "__proto__" as an own property', () => {
    const body = copy({ type: 'a', inner: JSON.parse('{"__proto__": {"x": 1}}') })
    expect(JSON.stringify(body)).toBe('{"type":"a","inner":{"__proto__":{"x":1}}}')
    expect((body.inner as { x?: number }).x).toBeUndefined()
  })

  it('accepts an object with a null prototype', () => {
    expect(copy(Object.assign(Object.create(null), { type: 'a', n: 1 }))).toEqual({ type: 'a', n: 1 })
  })

  it('accepts shared references', () => {
    const shared = { n: 1 }
    expect(copy({ type: 'a', both: [shared, shared] })).toEqual({ type: 'a', both: [{ n: 1 }, { n: 1 }] })
  })

  it('propagates an error from a getter', () => {
    const body = {
      type: 'a',
      get broken(): never {
        throw new RangeError('oops')
      },
    }
    expect(() => copy(body)).toThrow(new RangeError('oops'))
  })
})

describe('copyBody agrees with JSON on', () => {
  class Entry {
    static #count = 0
    ts = ++Entry.#count
    beats = (other: Entry) => this.#compare(other) > 0
    #compare = (other: Entry) => this.ts - other.ts
    describe() {
      return `\n#note = ${this.ts};`
    }
  }
  class Tags extends Set {
    #owner = 'n1'
    toJSON() {
      return [this.#owner, ...this]
    }
  }
  it.each<[string, unknown]>([
    ['an instance with methods, and no private data', new Entry()],
    [
      'a subclass',
      new (class Tombstone extends Entry {
        deleted = true
      })(),
    ],
    ['toJSON on a Set with a private field', new Tags([1])],
    [
      "toJSON's argument",
      { field: { toJSON: (key: string) => key }, list: [{ toJSON: (key: string) => key }] },
    ],
    ['toJSON that returns undefined', { field: { toJSON() {} } }],
    [
      'toJSON that returns its object',
      {
        n: 1,
        toJSON() {
          return this
        },
      },
    ],
    ['toJSON on an array', Object.assign([1], { toJSON: () => 'list' })],
    ['an object with a method', { n: 1, merge() {} }],
    ['a field named toJSON', { toJSON: 1 }],
    [
      'an own getter',
      {
        get n() {
          return 1
        },
      },
    ],
    ['a prototype of methods', Object.assign(Object.create({ merge() {} }), { n: 1 })],
    ['a subclass of Array', class Log extends Array {}.from([1, 2])],
    ['a Date', new Date(0)],
    ['a Buffer', Buffer.from('ab')],
    ['a typed array', new Uint8Array([1, 2])],
    ['boxed values', [Object(1), Object('a'), Object(false)]],
  ])('%s', (_, value) => {
    expect(copy({ type: 'a', value })).toStrictEqual(JSON.parse(JSON.stringify({ type: 'a', value })))
  })

  it('a body that is an instance, or has toJSON', () => {
    expect(
      copy(
        new (class Ping {
          type = 'ping'
          describe = () => this.type
        })(),
      ),
    ).toStrictEqual({ type: 'ping' })
    expect(copy({ toJSON: () => ({ type: 'ping' }) })).toStrictEqual({ type: 'ping' })
  })
})

describe('matchesCopy', () => {
  it('detects a mutation of the original', () => {
    const original = { type: 'a', list: [1, { n: [2] }] as unknown[], text: 'b' }
    const snapshot = copy(original)
    expect(matchesCopy(original, snapshot)).toBe(true)
    original.list.push(3)
    expect(matchesCopy(original, snapshot)).toBe(false)
  })

  it.each<[string, unknown, Json]>([
    ['a shorter array', [1], [1, 2]],
    ['a changed element', [1, 2], [1, 3]],
    ['a string replaced by a number', { n: 1 }, { n: '1' }],
    ['an object replaced by an array', [], {}],
    ['an array replaced by an object', {}, []],
    ['a field replaced by an undefined one', { a: undefined }, { b: 1 }],
    ['an array with toJSON', Object.assign([1], { toJSON: () => [2] }), [1]],
    ['an object with a hidden toJSON', Object.defineProperty({}, 'toJSON', { value: () => 1 }), {}],
    ['a renamed field', { a: 1 }, { b: 1 }],
    ['a field that shadows Object.prototype', { toString: 1 }, { b: 1 }],
    ['an added field', { a: 1, b: 2 }, { a: 1 }],
    ['an object replaced by null', null, { a: 1 }],
  ])('detects %s', (_, value, other) => {
    expect(matchesCopy(value, other)).toBe(false)
  })
})

describe('copyBody rejects, and reports the path of,', () => {
  class Secret {
    #ts = 1
    get ts() {
      return this.#ts
    }
  }
  class Square {
    get area() {
      return 1
    }
  }
  class Versioned {
    toJSON() {
      return 1
    }
  }
  const assignProto = (value: unknown) => Object.setPrototypeOf({ a: 1 }, value as object)
  const stray = 'entries is an object with a modified prototype'
  it.each<[string, unknown, string]>([
    ['NaN', { n: Number.NaN }, 'n is NaN'],
    ['Infinity', { n: { m: Number.POSITIVE_INFINITY } }, 'n.m is Infinity'],
    ['minus Infinity in an array', { n: [1, Number.NEGATIVE_INFINITY] }, 'n[1] is -Infinity'],
    ['NaN from toJSON', { n: { toJSON: () => Number.NaN } }, 'n is NaN'],
    ['a boxed NaN', { n: Object(Number.NaN) }, 'n is NaN'],
    ['undefined in an array', { list: [1, undefined] }, 'list[1] is undefined'],
    ['a sparse array', { list: Object.assign([1], { 2: 3 }) }, 'list[1] is undefined'],
    [
      'a private field that only uses a function',
      {
        e: new (class Batch {
          #items = (Array.of(1) ?? []).map((item) => item)
          count() {
            return this.#items.length
          }
        })(),
      },
      '#items',
    ],
    ['a BigInt', { n: 10n }, 'n is a BigInt'],
    ['a symbol', { deep: [[Symbol('s')]] }, 'deep[0][0] is a symbol'],
    ['a function that was not called', { messages: Set.prototype.values }, 'messages is a function'],
    ['a function in an array', { list: [() => 1] }, 'list[0] is a function'],
    ['an invalid Date', { at: [{ when: new Date(Number.NaN) }] }, 'at[0].when is an invalid Date'],
    ['a Map', { map: new Map() }, 'map is an instance of Map'],
    [
      'a Set',
      { set: new Set([1]) },
      'set is an instance of Set, and JSON would leave out its contents. Send an array',
    ],
    ['a subclass of Set', { set: new (class Tags extends Set {})() }, 'set is an instance of Tags'],
    ['a Set from toJSON', { set: { toJSON: () => new Set() } }, 'set is an instance of Set'],
    ["a Set's iterator", { set: new Set().values() }, 'set is an instance of Iterator'],
    ['a generator', { set: (function* () {})() }, 'set is an instance of Iterator'],
    ['a promise', { later: Promise.resolve(1) }, 'later is an instance of Promise'],
    ['an error', { error: new RangeError('x') }, 'error is an instance of RangeError'],
    ['a buffer', { bytes: new ArrayBuffer(1) }, 'bytes is an instance of ArrayBuffer'],
    ['a WeakMap', { map: new WeakMap() }, 'map is an instance of WeakMap'],
    [
      'a private field',
      { e: new Secret() },
      'e is an instance of Secret, and JSON would leave out its private field #ts',
    ],
    [
      'an inherited private field',
      { e: new (class Sub extends Secret {})() },
      'instance of Sub, and JSON would leave out its private',
    ],
    [
      'a getter of a class',
      { e: new Square() },
      'its getter area. Send a plain object instead, or add a toJSON method',
    ],
    ['"__proto__" set to an object', { entries: assignProto({ b: 2 }) }, stray],
    ['"__proto__" set to an empty object', { entries: assignProto({}) }, stray],
    ['"__proto__" set to an array', { entries: assignProto([]) }, stray],
    ['"__proto__" set to an instance with toJSON', { entries: assignProto(new Versioned()) }, stray],
  ])('%s', (_, fields, expected) => {
    expect(getCopyError({ type: 'a', ...(fields as object) })).toContain(expected)
  })

  it('a circular object', () => {
    const body: { [field: string]: unknown } = { type: 'a' }
    body.self = body
    expect(getCopyError(body)).toContain('contains itself')
  })

  it('a circular array', () => {
    const list: unknown[] = []
    list.push(list)
    expect(getCopyError({ type: 'a', list })).toMatch(/^list\[0\]\[0\].* is more than 100 levels deep/)
  })

  it('an object whose constructor cannot be read', () => {
    const hostile = Object.create({
      get constructor() {
        throw new Error('access denied')
      },
    })
    expect(getCopyError({ type: 'a', hostile })).toMatch(/^hostile.*its getter constructor/)
  })
})

describe('copyBody rejects a body that is', () => {
  it.each<[string, unknown, RegExp]>([
    ['an array', [1], /body.*array/],
    ['a string', 'hello', /body.*string/],
    ['undefined', undefined, /body.*undefined/],
    ['null', null, /body.*null/],
    ['an object without a type', { n: 1 }, /^type.*undefined/],
    ['an object whose type is a number', { type: 7 }, /^type.*number/],
    ['an object whose type is an array', { type: ['a'] }, /^type.*array/],
    ['an object whose type is an object', { type: {} }, /^type.*object/],
  ])('%s', (_, value, expected) => {
    expect(getCopyError(value)).toMatch(expected)
  })
})

describe('the size estimate', () => {
  it.each<[string, unknown]>([
    ['strings', ['some', 'words']],
    ['small numbers', [1, 2, 3]],
    ['null and booleans', [null, true, false]],
    ['empty arrays and objects', [[], {}, [[]]]],
    ['fields', { a: { b: { c: 'd' } } }],
  ])('is at least the JSON length for %s', (_, value) => {
    const body = { type: 'a', value }
    expect(copyOrThrow(body).size).toBeGreaterThanOrEqual(JSON.stringify(body).length)
  })

  it.each<[string, unknown]>([
    ['a long string', 'x'.repeat(2000)],
    ['a long array of numbers', Array(1000).fill(1)],
    ['a long array of null', Array(1000).fill(null)],
    ['a long array of empty arrays', Array(1000).fill([])],
    ['a long array of empty objects', Array(1000).fill({})],
    ['many fields', Object.fromEntries(Array.from({ length: 1000 }, (_, n) => [`f${n}`, true]))],
  ])('exceeds the limit for %s', (_, value) => {
    expect(copyBody({ type: 'a', value }, 1000)).toEqual({ kind: 'too-large' })
  })

  it('exceeds the limit for shared references that expand exponentially', () => {
    let list: unknown[] = []
    for (let level = 0; level < 12; level++) list = [list, list]
    expect(copyBody({ type: 'a', list }, 1000)).toEqual({ kind: 'too-large' })
  })
})

function copyOrThrow(value: unknown) {
  const result = copyBody(value, sizeLimit)
  if (result.kind !== 'copied') throw new Error(`Copy failed: ${result.kind}`)
  return result
}

function copy(value: object): Body {
  return copyOrThrow(value).body
}

function getCopyError(value: unknown): string {
  const result = copyBody(value, sizeLimit)
  return result.kind === 'invalid' ? result.detail : result.kind
}
