import { expect, it } from 'vitest'
import { selectLocals } from '../../../lib/analysis/explain/locals.ts'

// A loop over three keys, in which only the first pass gets as far as `stored`.
const locals = 'src=n1 key=a value=1 stored=1 key=b value=2 key=c value=3'.split(' ').map((text) => {
  const [name = '', value] = text.split('=')
  return { name, value, line: { file: 'main.ts', line: 1 }, isOperand: false }
})
const select = (wanted: string) =>
  selectLocals(locals, [(value) => value === wanted]).map(({ name, value }) => `${name}=${value}`)

it("takes all of a loop's values from the pass that matches", () => {
  expect(select('2')).toEqual(['src=n1', 'key=b', 'value=2'])
})

it('leaves out the values that varied if no pass matches', () => {
  expect(select('9')).toEqual(['src=n1', 'stored=1'])
})
