import { expect, it } from 'vitest'
import { formatDifference, formatExcerpt } from '../../../lib/rules/checks/excerpt.ts'

const numbers = Array.from({ length: 100 }, (_, index) => index)
const report = { total_writes: 0, total_gossip_msgs: 70, msgs_per_write: 0, lag: { p50: 209, max: 411 } }

it('quotes a short value whole', () => {
  expect(formatExcerpt({ a: 1, b: 2 }, { field: 'b' })).toBe('{"a":1,"b":2}')
})

it('keeps the wrong field of a long value', () => {
  expect(formatExcerpt(report, { field: 'lag' })).toBe('{…,"lag":{"p50":209,"max":411}}')
})

it('keeps a value at any depth', () => {
  expect(formatExcerpt({ messages: numbers, n: 1 }, { value: 77 })).toBe('{"messages":[…,77,…],…}')
})

it("keeps every field if it can't tell which is wrong", () => {
  expect(formatExcerpt({ messages: numbers, ttl: 3 })).toMatch(
    /^{"messages":\[0,1,.*….*,99\]#\w{4},"ttl":3}$/,
  )
  expect(formatExcerpt(report, { field: 'absent' })).toBe(JSON.stringify(report))
})

it('limits even the wrong field', () => {
  expect(formatExcerpt({ text: 'x'.repeat(1e6) }, { field: 'text' }).length).toBeLessThan(250)
})

it.each<[string, unknown, unknown, string, string]>([
  ['an element', numbers, numbers.with(80, -1), '[…,80,…]', '[…,-1,…]'],
  ['their length', numbers, numbers.slice(0, -1), '[…,99]', '[…,98]'],
  ['a nested field', report, { ...report, lag: { p50: 209, max: 413 } }, '"max":411', '"max":413'],
  ['their last character', `${'x'.repeat(500)}a`, `${'x'.repeat(500)}b`, 'xa"', 'xb"'],
])('shows where two long values differ in %s', (_, a, b, partOfA, partOfB) => {
  expect(formatDifference(a, b)).toEqual([expect.stringContaining(partOfA), expect.stringContaining(partOfB)])
})
