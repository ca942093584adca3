import { describe, expect, it } from 'vitest'
import {
  type Contract,
  type FieldKind,
  findContractViolation,
} from '../../../lib/simulator/protocol/contract.ts'
import type { Json } from '../../../lib/simulator/protocol/message.ts'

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

describe('a request is invalid', () => {
  it('with a field of the wrong type', () => {
    const problem = findContractViolation(
      { broadcast: { message: 'value' } },
      { type: 'broadcast', message: true },
    )
    expect(problem).toMatch(/broadcast\.message.*number.*string/)
  })

  it('with a missing field', () => {
    const problem = findContractViolation({ broadcast: { message: 'value' } }, { type: 'broadcast' })
    expect(problem).toMatch(/"message".*number.*string/)
  })

  it('with an invalid neighbor list under "__proto__"', () => {
    const topology = JSON.parse('{"__proto__": 1}')
    expect(findContractViolation({ t: { topology: 'topology' } }, { type: 't', topology })).toContain(
      't.topology',
    )
  })

  it('with an optional field of the wrong type', () => {
    expect(findContractViolation({ set: { 'limit?': 'integer' } }, { type: 'set', limit: 'ten' })).toContain(
      'set.limit',
    )
  })

  it('when a field is only inherited from Object.prototype', () => {
    expect(findContractViolation({ ping: { toString: 'any' } as never }, { type: 'ping' })).toContain(
      '"toString"',
    )
  })
})

describe('a request is valid', () => {
  it('without an optional field', () => {
    expect(findContractViolation({ set: { 'limit?': 'integer' } }, { type: 'set' })).toBeUndefined()
  })

  it('with extra fields', () => {
    expect(findContractViolation({ read: {} }, { type: 'read', extra: 1 })).toBeUndefined()
  })

  it('when its type has no contract, even one named like a built-in', () => {
    expect(findContractViolation({ read: {} }, { type: 'constructor' })).toBeUndefined()
    expect(findContractViolation({ read: {} }, { type: '__proto__' })).toBeUndefined()
  })
})
