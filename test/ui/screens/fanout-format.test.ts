import { expect, it } from 'vitest'
import {
  formatPercentage,
  formatProbability,
  formatSmallProbability,
  keepUncertain,
} from '../../../lib/ui/screens/fanout/text/format.ts'

it('shows certainty only if a miss is impossible', () => {
  expect(formatSmallProbability(0.99996)).toBe('>0.999')
  expect(formatProbability(keepUncertain(1, 1e-30))).toBe('>0.999999')
  expect(formatPercentage(keepUncertain(1, 1e-30), 0.99)).toBe('99.9%')
  expect(formatProbability(keepUncertain(1, 0))).toBe('1.000000')
})
