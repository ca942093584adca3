import stringWidth from 'string-width'
import { expect, it } from 'vitest'
import quickWidth, { singleWidthPattern } from '../../bin/build/quick-width.mjs'

it('takes the fast path only for single-width characters', () => {
  const chars = Array.from({ length: 2 ** 16 }, (_, code) => String.fromCharCode(code))
  expect(
    chars.filter((char) => singleWidthPattern.test(char) && stringWidth(`a${char}${char}`) !== 3),
  ).toEqual([])
})

it.each(['', '\u001b[31m✗ n1─→n2\u001b[39m', '値 1', 'e\u0301', '▶\ufe0f', '👩‍👩‍👧', 'a\tb'])(
  'agrees with string-width on %j',
  (text) => expect(quickWidth(text)).toBe(stringWidth(text)),
)
