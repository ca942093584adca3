import { expect, it } from 'vitest'
import { keyTable } from '../../../../lib/tui/kit/keys/key-table.ts'
import { formatKeys } from '../../../../lib/tui/kit/keys/keymap.ts'
import { listRunGlyphs, listStatusGlyphs, renderHelp } from '../../../../lib/tui/screens/help/text.ts'
import { plainStyle } from '../../../render/style.ts'

const keys = [
  { label: 'g', text: 'Grade the program again' },
  { label: 'enter', text: 'Open' },
]
const glyphs = [{ label: '*', text: 'Star' }]

it('puts the glyphs beside the keys if they fit', () => {
  expect(renderHelp(keys, glyphs, 39)[0]).toBe('    g  Grade the program again  *  Star')
})

it('wraps the descriptions, and puts the glyphs below them, in a narrow window', () => {
  expect(renderHelp(keys, glyphs, 24)).toEqual([
    '    g  Grade the program',
    '       again',
    'enter  Open',
    '',
    '*  Star',
  ])
})

const style = plainStyle(78)
const allGlyphs = [...listStatusGlyphs(style), ...listRunGlyphs(style)]

it('explains each glyph of a node, a link or a message once', () => {
  const labels = allGlyphs.flatMap(({ label }) => label.split(' '))
  const { junctions: _lines, ...network } = style.symbols.network
  expect(labels).toEqual(
    expect.arrayContaining(Object.values(network).filter((glyph) => typeof glyph === 'string')),
  )
  expect(new Set(labels).size).toBe(labels.length)
})

it('has room for the glyphs beside any of the keys at 80 columns', () => {
  // In a text field, ? is text, so the help never lists the editing keys.
  const { editText: _, ...listed } = keyTable
  const rows = Object.values(listed).map((key) => ({
    label: formatKeys(key.keys, style.symbols),
    text: key.help,
  }))
  expect(renderHelp(rows, allGlyphs, style.width)).toHaveLength(rows.length)
})
