import { expect, it } from 'vitest'
import {
  formatInterval,
  formatProbability,
  formatSmallProbability,
  keepUncertain,
} from '../../../lib/render/fanout/format.ts'

it('shows certainty only if a miss is impossible', () => {
  expect(formatSmallProbability(0.99996)).toBe('>0.999')
  expect(formatProbability(keepUncertain(1, 1e-30), 0.99)).toBe('>99.99%')
  expect(formatProbability(keepUncertain(1, 0), 0.99)).toBe('100.00%')
})

it('never rounds a near miss up to the target', () => {
  expect(formatProbability(0.98999, 0.99)).toBe('>98.99%')
  expect(formatProbability(0.06999, 0.07)).toBe('>6.99%')
  expect(formatProbability(0.99, 0.99)).toBe('99.00%')
})

it('prints an interval from its low end to its high end', () => {
  expect(formatInterval({ low: 0.25, high: 0.5 }, 0.99)).toBe('25.00% to 50.00%')
})
