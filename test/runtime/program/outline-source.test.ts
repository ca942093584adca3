import { expect, it } from 'vitest'
import { outlineSource } from '../../../lib/runtime/recording/outline-source.ts'

it('marks the text of a template as a literal, but not its expressions', () => {
  const source = 'tag(`a\x24{b}c`, `d`)'
  const tokens = outlineSource(source)?.tokens[1] ?? []
  expect(tokens.map(({ kind, from, to }) => [kind, source.slice(from, to)])).toEqual([
    ['literal', '`a\x24{'],
    ['literal', '}c`'],
    ['literal', '`d`'],
  ])
})

it.each([
  ['type Handler = (value: number) => void', []],
  ['interface Store { add(value: number): void }', []],
  ['function add(value: number) {}', ['value']],
])('counts only variables as reused names after `%s`', (code, names) => {
  expect(outlineSource(`${code}\nconst value = 1`)?.reusedNames).toEqual(names)
})

it('parses an auto-accessor, which the bundler accepts', () => {
  expect(outlineSource('class Counter { accessor count = 0 }')).toBeDefined()
})
