import { describe, expect, it } from 'vitest'
import {
  type Contract,
  type FieldKind,
  findContractViolation,
} from '../../../lib/simulator/protocol/contract.ts'
import type { Body, Json } from '../../../lib/simulator/protocol/message.ts'

describe.each<[FieldKind, Json[], Json[]]>([
  ['any', [null, 0, 'a', [], {}], []],
  ['boolean', [true, false], [0, 'true', null]],
  ['integer', [0, -3, 1e15], [1.5, '1', null, [1]]],
  ['number', [0, -1.5], ['1', null, true]],
  ['string', ['', 'constructor'], [1, null, ['a']]],
  ['strings', [[], ['a', '']], ['a', [1], [null], {}]],
  ['value', [0, '', '__proto__', 1.5], [null, true, [1], {}]],
  ['values', [[], [1, '1', '']], [1, [null], [[1]], {}, null]],
  ['values|null', [null, [], [1, 'a']], [0, '', [true], {}]],
  ['object', [{}, { a: 1 }], [null, [], 'a']],
  ['topology', [{}, { n1: [], n2: ['n1'] }], [null, [], { n1: 'n2' }, { n1: [2] }]],
])('a field of kind %s', (kind, valid, invalid) => {
  const contract: Contract = { call: { field: kind } }

  it.each(valid.map((value) => [JSON.stringify(value), value]))('may be %s', (_, field) => {
    expect(findContractViolation(contract, { type: 'call', field })).toBeUndefined()
  })

  if (invalid.length > 0) {
    it.each(invalid.map((value) => [JSON.stringify(value), value]))('may not be %s', (_, field) => {
      expect(findContractViolation(contract, { type: 'call', field })).toContain('call.field')
    })
  }
})

it.each<[string, Contract[string], object, RegExp]>([
  ['a field of the wrong type', { message: 'value' }, { message: true }, /call\.message.*number.*string/],
  ['a missing field', { message: 'value' }, {}, /"message".*number.*string/],
  ['invalid neighbors under "__proto__"', { map: 'topology' }, { map: { ['__proto__']: 1 } }, /call\.map/],
  ['an optional field of the wrong type', { 'limit?': 'integer' }, { limit: 'ten' }, /call\.limit/],
  ['a field that is only inherited from Object.prototype', { toString: 'any' as const }, {}, /"toString"/],
])('a request is invalid with %s', (_, call, fields, expected) => {
  expect(findContractViolation({ call }, { type: 'call', ...fields })).toMatch(expected)
})

it.each<[string, Body]>([
  ['without an optional field', { type: 'set' }],
  ['with extra fields', { type: 'read', extra: 1 }],
  ['with the unlisted type "constructor"', { type: 'constructor' }],
  ['with the unlisted type "__proto__"', { type: '__proto__' }],
])('a request is valid %s', (_, body) => {
  expect(findContractViolation({ set: { 'limit?': 'integer' }, read: {} }, body)).toBeUndefined()
})
