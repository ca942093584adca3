import { expect, it } from 'vitest'
import type { VariableChange } from '../../../../lib/runtime/sandbox/recording/code-recording.ts'
import { listVariables } from '../../../../lib/ui/viewer/code/variables.ts'

const history: VariableChange[][] = [
  [
    { path: ['round'], to: '0' },
    { path: ['pending', 'n2', '7'], to: '7' },
    { path: ['pending', 'n3', '7'], to: '7' },
  ],
  [
    { path: ['pending', 'n2'], from: 'Set' },
    { path: ['pending', 'n2', '7'], from: '7' },
  ],
  [{ path: ['round'], from: '0' }],
]

const steps = history.map((changes) => ({
  node: 'n1',
  at: 0,
  activity: '',
  lines: [],
  sends: [],
  caught: [],
  changes,
}))
const listAt = (index: number) => listVariables({ sources: {}, line: undefined, steps, index })

it('has no variables before the first step', () => {
  expect(listAt(-1)).toEqual([])
})

it('lists changed variables first', () => {
  expect(listAt(1).map(({ name, changes }) => [name, changes.length])).toEqual([
    ['pending', 2],
    ['round', 0],
  ])
})

it('removes an entry together with its parts', () => {
  expect([...(listAt(1)[0]?.tree?.parts.keys() ?? [])]).toEqual(['n3'])
})

it('lists a removed variable in the step that removed it', () => {
  expect(listAt(2)[0]).toEqual({ name: 'round', tree: undefined, changes: history[2] })
})
