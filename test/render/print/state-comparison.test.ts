import { expect, it } from 'vitest'
import { renderComparison } from '../../../lib/render/pictures/explanation/comparison.ts'
import { compareKey } from '../../../lib/rules/checks/state-comparison.ts'
import { plainStyle } from '../style.ts'

it('lists siblings under one label, and marks only the wrong state', () => {
  const bread = { value: 'bread', vc: { c2: 1 } }
  const milk = { value: 'milk', vc: { c1: 1 } }
  const states = { had: [bread], received: [milk], expected: [bread, milk], has: [bread] }
  expect(renderComparison(compareKey('n1', 'cart', states), plainStyle(70))).toEqual([
    '  "cart" at n1  value    version',
    '  had           "bread"  {c2:1}',
    '  received      "milk"   {c1:1}   concurrent: neither dominates',
    '  expected      "bread"  {c2:1}',
    '                "milk"   {c1:1}',
    '  has           "bread"  {c2:1}',
    '✗ lacks         "milk"   {c1:1}',
  ])
})

it.each([
  ['should be gone', { value: 'eggs', vc: { c1: 1 } }, '✗               "eggs"   {c1:1}'],
  ['has the wrong vector', { value: 'milk', vc: { c1: 3 } }, '✗               "milk"   {c1:3}'],
  ['is listed twice', { value: 'bread', vc: { c2: 1 } }, '✗               "bread"  {c2:1}'],
])('marks only the sibling that %s', (_, wrong, line) => {
  const bread = { value: 'bread', vc: { c2: 1 } }
  const states = { expected: [bread, { value: 'milk', vc: { c1: 2 } }], has: [bread, wrong] }
  const lines = renderComparison(compareKey('n1', 'cart', states), plainStyle(70))
  expect(lines.filter((text) => text.includes('✗'))).toEqual([line])
})

it('shortens values and moves notes to keep the deciding field in a narrow pane', () => {
  const loser = { value: 'a value that takes up a lot of room', ts: 7, node: 'n10' }
  const winner = { value: 'b', ts: 7, node: 'n2' }
  const states = { had: [winner], received: [loser], has: [] }
  expect(renderComparison(compareKey('n1', 'x', states), plainStyle(45))).toEqual([
    '  "x" at n1  value             ts  written by',
    '  had        "b"               7   n2',
    expect.stringMatching(/^ {2}received {3}"a val…oom"#\w{4} {2}7 {3}n10$/),
    '             loses the tie: "n10" < "n2"',
    '✗ has        no value',
  ])
})

it('keeps the sign of a clock that is behind', () => {
  const comparison = compareKey('n1', 'x', { has: [{ value: 'a', clock: -400 }] })
  expect(renderComparison(comparison, plainStyle(70)).at(-1)).toContain('-0.4 s')
})
