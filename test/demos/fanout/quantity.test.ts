import { expect, it } from 'vitest'
import { type QuantitySpec, readQuantity } from '../../../lib/demos/fanout/quantity.ts'

const read = (kind: QuantitySpec['kind'], text: string) => readQuantity(text, { kind, min: 0, max: 1e9 }, 100)

it.each([
  ['count', '1e6', 1_000_000],
  ['probability', '99.9%', 0.999],
  ['duration', '200ms', 200],
  ['duration', '1.1 s', 1100],
] as const)('reads the %s %s exactly, without waiting for the parser', (kind, text, value) => {
  expect(read(kind, text)).toEqual({ kind: 'valid', value })
})

it.each([
  ['count', '2^10', 1024],
  // ln 100 is 4.6.
  ['count', 'ceil(log(N))+2', 7],
  ['count', 'ceil(log(125, 5))', 3],
  ['count', '0.07 * n', 7],
  ['probability', '1-1/N', 0.99],
] as const)('evaluates the %s %s', async (kind, text, value) => {
  expect(await read(kind, text)).toEqual({ kind: 'valid', value, equation: `${text} = ${value}` })
})

it.each([
  '2s',
  '2^',
  'K+1',
  'log(N)',
  'log',
  '1/0',
  'sqrt(-1)',
  'N=3',
  '1:1e9',
  'log.constructor',
  '"3"',
  ' ',
])('rejects the count %s', async (text) => {
  expect((await read('count', text)).kind).toBe('invalid')
})
