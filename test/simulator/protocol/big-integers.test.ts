import { expect, it } from 'vitest'
import { quoteBigIntegers, unquoteBigIntegers } from '../../../lib/simulator/protocol/big-integers.ts'

it.each([
  '[1152921504606846977,-9007199254740993,1152921504606847000,1000000000000000000000000]',
  '{"id":"1152921504606846977","1152921504606846977n":0.12345678901234568}',
  '["a \\" 1152921504606846977 \\\\",1152921504606846977,"\\"1152921504606846977n"]',
])('%s survives a round trip', (json) => {
  expect(unquoteBigIntegers(JSON.stringify(JSON.parse(quoteBigIntegers(json))))).toBe(json)
})

it('numbers that parse exactly are not quoted', () => {
  expect(JSON.parse(quoteBigIntegers('[9007199254740991,1.0000000000000002]'))).toEqual([
    2 ** 53 - 1,
    1 + 2 ** -52,
  ])
})

it('finds the shortest inexact integer at any offset', () => {
  for (let offset = 0; offset < 40; offset++) {
    const padding = ' '.repeat(offset)
    expect(quoteBigIntegers(`${padding}9007199254740993`)).toBe(`${padding}"9007199254740993n"`)
  }
})
