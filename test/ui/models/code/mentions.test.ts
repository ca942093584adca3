import { expect, it } from 'vitest'
import type { VariableChange } from '../../../../lib/runtime/program/code-recording.ts'
import { findChangingLine } from '../../../../lib/ui/models/code/mentions.ts'

/** Every line runs, except those that are indented. */
function findLine(source: string[], change: VariableChange) {
  const lines = source.flatMap((text, index) =>
    text.startsWith(' ') ? [] : { file: 'f', line: index + 1, count: 1 },
  )
  const step = { node: 'n1', at: 0, activity: '', lines, sends: [], caught: [], changes: [change] }
  return findChangingLine({ f: source }, step, change.path[0] ?? '')?.line
}

const update = { path: ['x', 'k'], from: '0', to: '1' }

it.each([
  'x++',
  '--x',
  'x ??= 1',
  'x[k].n += 1',
  'x.get(k)!.add(1)',
  'x.get(k)?.delete(1)',
  'delete x[k]',
  'this.k = 1',
])('prefers the executed mutation `%s` to a read', (mutation) => {
  expect(findLine(['if (x === 1 || x >= 2) body.x = 1', ' x = 2', mutation], update)).toBe(3)
})

it('falls back to a mention', () => {
  expect(findLine(["log('x') // x", 'merge(x)'], update)).toBe(2)
})

it.each([
  [['start(a, x, b)', 'let a = 0, x = 0', 'x = 1']],
  [['start()', 'const { a, x } = node']],
  [['let a = 0,', ' x = 0']],
])('finds the declaration of a new variable in %j', (source) => {
  expect(findLine(source, { path: ['x (2)'], to: '0' })).toBe(2)
})
