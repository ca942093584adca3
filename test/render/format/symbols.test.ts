import { expect, it } from 'vitest'
import { asciiSymbols, unicodeSymbols } from '../../../lib/render/format/symbols.ts'

it.each([
  ['Unicode', unicodeSymbols],
  ['ASCII', asciiSymbols],
])('gives each status its own %s glyph', (_, { passed, failed, star, noStar, skipped, empty, network }) => {
  const markers = Object.values(network).filter((glyph) => typeof glyph === 'string')
  const glyphs = [passed, failed, star, noStar, skipped, empty, ...network.heavy, ...markers]
  expect(glyphs).toEqual([...new Set(glyphs)])
})
