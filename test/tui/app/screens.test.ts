import { expect, it } from 'vitest'
import { screens } from '../../../lib/tui/app/screens.ts'

it.each([
  { name: 'kind', values: screens.map(({ kind }) => kind) },
  { name: 'request', values: screens.flatMap(({ opensOn }) => Object.keys(opensOn ?? {})) },
])('no two screens claim the same $name', ({ values }) => {
  expect(values).toEqual([...new Set(values)])
})
