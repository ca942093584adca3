import stringWidth from 'string-width'
import { expect, it } from 'vitest'
import quickWidth, { singleWidthPattern } from '../../bin/build/quick-width.mjs'

it('counts as one column only what string-width does', () => {
  const all = Array.from({ length: 2 ** 16 }, (_, code) => String.fromCharCode(code))
  expect(all.filter((one) => singleWidthPattern.test(one) && stringWidth(`a${one}${one}`) !== 3)).toEqual([])
})

it.each(['', '\u001b[31m✗ n1─→n2\u001b[39m', '値 1', 'e\u0301', '▶\ufe0f', '👩‍👩‍👧', 'a\tb'])(
  'gives %j the width that string-width does',
  (text) => expect(quickWidth(text)).toBe(stringWidth(text)),
)
