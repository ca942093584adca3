import { expect, it } from 'vitest'
import { formatFaultList } from '../../../../lib/tui/screens/playground/status.ts'

it.each([
  [33, 'n1 crashed, n2 paused, 50% loss'],
  [30, 'n1 crashed, n2 paused, +1 more'],
  [29, 'n1 crashed, +2 more'],
  [18, '3 faults'],
])('counts the faults that need more than %i columns', (width, expected) => {
  expect(formatFaultList(['n1 crashed', 'n2 paused', '50% loss'], width, ', ')).toBe(expected)
})
