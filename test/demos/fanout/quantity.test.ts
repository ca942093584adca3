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
  ['count', '2log10(N)', 4],
  ['count', '2N/4', 50],
  ['count', 'min(N-1,5)', 5],
  ['count', 'max(1,5000)', 5000],
  ['count', 'ceil(log(8,2))', 3],
  ['count', 'max(1, 200, 3)', 200],
  ['probability', '1/(2N)', 0.005],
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
  'ceil(log(1,000))+2',
  'max(1,500)',
  'ceil(2,5)',
  'sqrt(4, 9)',
  'ln(8, 2)',
  'log(8, 0)',
  '1/2N',
  'N/2log10(N)',
  '2^2N',
  '2#+3',
  'true+1',
  'ceil(1.5, 1e9)',
])('rejects the count %s', async (text) => {
  expect((await read('count', text)).kind).toBe('invalid')
})

it.each(['10%(2', '100%-1%', '0.5+10%', '1-1e-17', '0.99999999999999999'])(
  'rejects the probability %s',
  async (text) => {
    expect((await read('probability', text)).kind).toBe('invalid')
  },
)

it.each([
  ['1%(', 'invalid'],
  ['ceil(', 'valid'],
  ['1^(', 'valid'],
  ['1(', 'valid'],
])('finishes reading a deeply nested %s', async (opening, kind) => {
  expect((await read('count', `${opening.repeat(40)}1${')'.repeat(40)}`)).kind).toBe(kind)
})
