import * as fc from 'fast-check'
import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { paintAnsi } from '../../../lib/render/format/paint.ts'
import {
  formatDuration,
  formatMetric,
  hardWrap,
  justify,
  sanitize,
  truncate,
  truncateStart,
  wrap,
  wrapIndented,
} from '../../../lib/render/format/text.ts'

const anyText = fc.string({ unit: fc.constantFrom('a', 'bc', ' ', '-', 'é', '木', '🎉', '\n') })

describe('wrap', () => {
  it('fits the width without breaking words', async () => {
    await fc.assert(
      fc.property(anyText, fc.integer({ min: 2, max: 60 }), (text, width) => {
        const lines = wrap(text, width)
        for (const line of lines.filter((line) => line.includes(' ')))
          expect(stringWidth(line)).toBeLessThanOrEqual(width)
        expect(lines.join(' ').trim().split(/\s+/)).toEqual(text.trim().split(/\s+/))
      }),
    )
  })

  it('never breaks a command in backticks', () => {
    const command = '`npx workbench hint 1.1`'
    expect(wrap(`See ${command} for a hint`, 12)).toEqual(['See', command, 'for a hint'])
  })

  it('carries color over to the next line', () => {
    expect(wrap(paintAnsi('bad', 'one two'), 4)).toEqual([paintAnsi('bad', 'one'), paintAnsi('bad', 'two')])
  })
})

describe('hardWrap', () => {
  it('never exceeds the width', async () => {
    await fc.assert(
      fc.property(anyText, fc.integer({ min: 4, max: 60 }), (text, width) => {
        for (const line of hardWrap(text, width)) expect(stringWidth(line)).toBeLessThanOrEqual(width)
      }),
    )
  })

  it('preserves the indent', () => {
    expect(hardWrap('  https://example.org/', 12)).toEqual(['  https://ex', '  ample.org/'])
  })

  it('shortens a deep indent only if the line is too wide', () => {
    expect(hardWrap('        cell', 12)).toEqual(['        cell'])
    expect(hardWrap('        two cells', 12)).toEqual(['      two', '      cells'])
  })
})

describe('wrapIndented', () => {
  it('uses a hanging indent', () => {
    expect(wrapIndented('Fix  ', 'keep a set of values', 15)).toEqual(['Fix  keep a set', '     of values'])
  })

  it('keeps the text when the prefix nearly fills the line', () => {
    const lines = wrapIndented('a long beginning ', 'word', 20)
    expect(lines.every((line) => stringWidth(line) <= 27)).toBe(true)
    expect(lines.join(' ')).toContain('word')
  })
})

describe('truncate', () => {
  it.each([
    [6, '…', 'broad…'],
    [6, '...', 'bro...'],
    [9, '…', 'broadcast'],
    [1, '…', '…'],
    [2, '...', '..'],
  ])('fits %i columns, including the ellipsis %s', (width, ellipsis, expected) => {
    expect(truncate('broadcast', width, ellipsis)).toBe(expected)
  })

  it('closes open ANSI styles', () => {
    const line = paintAnsi('bad', 'broad') + paintAnsi('good', 'cast')
    expect(truncate(line, 4, '…')).toBe('\u001b[31mbro…\u001b[39m\u001b[32m\u001b[39m')
  })

  it('never exceeds the width', async () => {
    const text = fc.string({ unit: fc.constantFrom('a', ' ', 'é', '木', '🎉', '\u001b[31m', '\u001b[39m') })
    await fc.assert(
      fc.property(
        text,
        fc.integer({ min: 0, max: 20 }),
        fc.constantFrom('…', '...'),
        (line, width, ellipsis) => {
          expect(stringWidth(truncate(line, width, ellipsis))).toBeLessThanOrEqual(width)
        },
      ),
    )
  })

  it('keeps the end of a path', () => {
    expect(truncateStart('/home/ada/task.ts', 8, '…')).toBe('…task.ts')
  })
})

describe('justify', () => {
  it('right-aligns the second part', () => {
    expect(justify('left', 'right', 14, '…')).toBe('left     right')
  })

  it('shortens the left part first', () => {
    expect(justify('a long left', 'right', 12, '…')).toBe('a lon… right')
  })
})

describe('sanitize', () => {
  it('strips escape sequences and control characters', () => {
    expect(sanitize('a\u0007\u001b[2J\u001b[31mb\r\tc\u009b1A')).toBe('ab  c')
  })

  it('keeps newlines and non-ASCII text', () => {
    expect(sanitize('zwei\nZeilen: é 木 🎉')).toBe('zwei\nZeilen: é 木 🎉')
  })
})

describe('number formatting', () => {
  it.each([
    [0, '0'],
    [999, '999'],
    [12345, '12,345'],
    [-1234567, '-1,234,567'],
    [30.123, '30.1'],
    [0.002517, '0.00252'],
    [1234.5, '1,235'],
  ])('%d is shown as %s', (number, text) => {
    expect(formatMetric(number)).toBe(text)
  })

  it('switches from milliseconds to seconds at 1,000 ms', () => {
    expect([0, 999, 1000, 12_345].map(formatDuration)).toEqual(['0 ms', '999 ms', '1 s', '12.3 s'])
  })
})
