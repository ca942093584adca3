import { expect, it } from 'vitest'
import { renderHelp } from '../../../../lib/ui/text/viewer/help-text.ts'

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
