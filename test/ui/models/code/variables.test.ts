import { expect, it } from 'vitest'
import type { VariableChange } from '../../../../lib/runtime/program/code-recording.ts'
import { listVariables } from '../../../../lib/ui/models/code/variables.ts'
import { layoutVariables } from '../../../../lib/ui/text/viewer/variables-pane.ts'
import { plainStyle } from '../../style.ts'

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

const toStep = (changes: VariableChange[]) => ({
  node: 'n1',
  at: 0,
  activity: '',
  lines: [],
  sends: [],
  caught: [],
  changes,
})
const listAt = (index: number, changesByStep = history) =>
  listVariables({ sources: {}, steps: changesByStep.map(toStep), index })

it('has no variables before the first step', () => {
  expect(listAt(-1)).toEqual([])
})

it('lists changed variables first', () => {
  expect(listAt(1).map(({ name, changes }) => [name, changes.length])).toEqual([
    ['pending', 1],
    ['round', 0],
  ])
})

it('lists the variables that the executed lines mention before the others', () => {
  const setup = toStep(['a', 'b', 'c', 'd'].map((name) => ({ path: [name], to: '0' })))
  const step = { ...toStep([{ path: ['d'], from: '0', to: '1' }]), lines: [{ file: 'f', line: 1, count: 1 }] }
  const sources = { f: ["d = send('a', body.b, ...c) // a", 'b++'] }
  const variables = listVariables({ sources, steps: [setup, step], index: 1 })
  expect(variables.map(({ name }) => name)).toEqual(['d', 'c', 'a', 'b'])
})

it.each([
  ['7', '[7]'],
  ['7'.repeat(99), `[${'7'.repeat(58)}…`],
])('previews the contents of a removed value', (item, preview) => {
  const changes = [
    { path: ['queue', 'n2', '0'], from: item },
    { path: ['queue', 'n2'], from: 'Array(1)' },
  ]
  const setup = changes.map(({ path, from }) => ({ path, to: from }))
  const variables = listAt(1, [setup, changes])
  const { rows } = layoutVariables(variables, undefined, plainStyle(99))
  expect(rows[1]).toBe(`    └ removed n2: ${preview}`)
})

it('removes an entry together with its parts', () => {
  expect([...(listAt(1)[0]?.tree?.parts.keys() ?? [])]).toEqual(['n3'])
})

it('lists a removed variable in the step that removed it', () => {
  expect(listAt(2)[0]).toEqual({
    name: 'round',
    tree: undefined,
    before: { value: '0', parts: new Map() },
    changes: history[2],
  })
})

it('describes each change once, and shows an added value in full', () => {
  const setup: VariableChange[] = [
    { path: ['links'], to: 'Map(1)' },
    { path: ['links', 'n2'], to: 'Set(1)' },
    { path: ['links', 'n2', 'a'], to: '"a"' },
  ]
  const changes: VariableChange[] = [
    { path: ['links'], from: 'Map(1)', to: 'Map(2)' },
    { path: ['links', 'n2'], from: 'Set(1)', to: 'Set(0)' },
    { path: ['links', 'n2', 'a'], from: '"a"' },
    { path: ['links', 'n3'], to: 'Array(1)' },
    { path: ['links', 'n3', '0'], to: '7' },
  ]
  const variables = listAt(1, [setup, changes])
  const { rows } = layoutVariables(variables, 'links', plainStyle(80))
  expect(rows).toEqual([
    '▸ links = Map(2) { n2: Set(0), n3: [7] }',
    '    └ n2: removed "a"',
    '    └ added n3: [7]',
  ])
})
