import { expect, it } from 'vitest'
import {
  formatDuration,
  formatExactTime,
  formatShortTime,
  formatTime,
  formatTimestamp,
} from '../../../lib/common/format.ts'

// Floating point stores each of these halves slightly low.
it.each([
  [17_115, '17.12 s', [formatTime, formatExactTime]],
  [1005, '1.01 s', [formatShortTime, formatDuration]],
  [10_350, '10.4 s', [formatShortTime, formatDuration]],
  [1000.5, '1.001 s', [formatTime, formatExactTime, formatTimestamp]],
])('every formatter of the same precision rounds %d ms to %s', (ms, text, formatters) => {
  for (const format of formatters) expect(format(ms), format.name).toBe(text)
})
