import { expect, it } from 'vitest'
import { findWinners, type Samples } from '../../../lib/demos/compare/winners.ts'

const repeat = (value: number | null): Samples => Array(5).fill(value)

function listWinners(unit: 'ms' | 'bytes', ...all: Samples[]): number[] {
  const entries = all.map((samples, index) => ({ samples, index }))
  return findWinners(entries, unit).map(({ index }) => index)
}

it('names a contender that wins every run by a margin', () => {
  expect(listWinners('ms', [20, 22, 19, 25, 21], [10, 11, 9, 14, 10], repeat(null))).toEqual([1])
})

it('names no winner if one seed reverses the order', () => {
  expect(listWinners('ms', [10, 10, 10, 10, 101], repeat(100))).toEqual([])
})

it('names no winner if its lead comes from one run', () => {
  expect(listWinners('ms', repeat(10), [11, 11, 11, 11, 500])).toEqual([])
})

it('ignores a lead in bytes that another encoding could reverse', () => {
  expect(listWinners('bytes', repeat(100), repeat(140))).toEqual([])
  expect(listWinners('bytes', repeat(100), repeat(200))).toEqual([0])
})

it('names several winners only if they are nearly tied', () => {
  expect(listWinners('ms', repeat(10), repeat(10), repeat(90))).toEqual([0, 1])
  expect(listWinners('bytes', repeat(161), repeat(225), repeat(900))).toEqual([])
  expect(listWinners('ms', repeat(0), [0, 0, 0, 0, 50], repeat(90))).toEqual([])
})
