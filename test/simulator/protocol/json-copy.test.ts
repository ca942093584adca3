import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { copyBody, matchesCopy, modifiedPrototypeMessage } from '../../../lib/simulator/protocol/json-copy.ts'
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
    ['a renamed field', { a: 1 }, { b: 1 }],
    ['a field that shadows Object.prototype', { toString: 1 }, { b: 1 }],
    ['an added field', { a: 1, b: 2 }, { a: 1 }],
    ['an object replaced by null', null, { a: 1 }],
  ])('detects %s', (_, value, other) => {
    expect(matchesCopy(value, other)).toBe(false)
  })
})

describe('copyBody rejects, and reports the path of,', () => {
  class Point {}
  it.each<[string, unknown, string]>([
    ['NaN', { n: Number.NaN }, 'n is NaN'],
    ['Infinity', { n: { m: Number.POSITIVE_INFINITY } }, 'n.m is Infinity'],
    ['minus Infinity in an array', { n: [1, Number.NEGATIVE_INFINITY] }, 'n[1] is -Infinity'],
    ['undefined in an array', { list: [1, undefined] }, 'list[1] is undefined'],
    // biome-ignore lint/suspicious/noSparseArray: the hole is the test input
    ['a sparse array', { list: [1, , 3] }, 'list[1] is undefined'],
    ['a BigInt', { n: 10n }, 'n is a BigInt'],
    ['a symbol', { deep: [[Symbol('s')]] }, 'deep[0][0] is a symbol'],
    ['a function', { call() {} }, 'call is a function'],
    ['a Date', { at: [{ when: new Date(0) }] }, 'at[0].when is an instance of Date'],
    ['a Map', { map: new Map() }, 'map is an instance of Map'],
    ['a Set', { set: new Set([1]) }, 'set is an instance of Set'],
    ['an instance of a class', { point: new Point() }, 'point is an instance of Point'],
    ['a promise', { later: Promise.resolve(1) }, 'later is an instance of Promise'],
    ['a typed array', { bytes: new Uint8Array(2) }, 'bytes is an instance of Uint8Array'],
    ['a boxed number', { n: Object(1) }, 'n is an instance of Number'],
    [
      'an object with "__proto__" set',
      { entries: Object.setPrototypeOf({ a: 1 }, { b: 2 }) },
      `entries is ${modifiedPrototypeMessage}`,
    ],
    [
      'an object with no constructor name',
      { odd: Object.create({ constructor: 1 }) },
      'odd is not a plain object',
    ],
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
    expect(getCopyError({ type: 'a', hostile })).toMatch(/^hostile.*plain object/)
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
