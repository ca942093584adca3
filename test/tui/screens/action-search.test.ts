import { expect, it } from 'vitest'
import { bind, unless } from '../../../lib/tui/kit/keys/keymap.ts'
import { listActions } from '../../../lib/tui/screens/actions/keys.ts'

const intent = { kind: 'back' } as const
const bindings = [
  bind('grade', intent, 'Grade your program', 'grade'),
  bind('hint', intent, 'Show a hint', 'hint'),
  bind('fanout', intent, 'Open the fanout calculator', 'fanout'),
  bind('open', intent, 'Run the next seed', 'seed'),
]

it.each([
  ['grdae', ['grade']],
  ['test', ['grade']],
  ['view the hints', ['hint']],
  ['show minimum-fanout', ['fanout']],
  // "run" is also a synonym of "grade".
  ['run', ['seed']],
  ['xyzzy', []],
])('finds the actions for "%s"', (query, labels) => {
  expect(listActions({ bindings }, query).map(({ label }) => label)).toEqual(labels)
})

it.each([
  ['show', ['hint']],
  ['show the last', ['result']],
  ['result', ['result']],
])('lists an unavailable action only as the best match for "%s"', (query, labels) => {
  const result = unless('No result yet.', bind('answer', intent, 'Show the last result', 'result'))
  expect(listActions({ bindings: [result, ...bindings] }, query).map(({ label }) => label)).toEqual(labels)
})
