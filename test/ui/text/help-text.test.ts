import { expect, it } from 'vitest'
import { renderHelp } from '../../../lib/ui/text/help-text.ts'
import { paintPlain } from '../../../lib/ui/text/paint.ts'
import { asciiSymbols } from '../../../lib/ui/text/symbols.ts'

const sections = [
  {
    title: 'Actions',
    rows: [
      { label: 'g', text: 'Grade the program again' },
      { label: 'enter', text: 'Open' },
      { label: 'e', text: 'Edit' },
    ],
  },
  { title: 'Views', rows: [{ label: 'tab', text: 'Next tab' }] },
  { title: 'General', rows: [{ label: 'q', text: 'Quit' }] },
]
const render = (width: number) => renderHelp(sections, { width, paint: paintPlain, symbols: asciiSymbols })

it('right-aligns the keys, and wraps descriptions beside them', () => {
  expect(render(24).slice(0, 4)).toEqual([
    'Actions ----------------',
    '    g  Grade the program',
    '       again',
    'enter  Open',
  ])
})

it('balances two columns in a wide window', () => {
  const lines = render(100)
  expect(lines).toHaveLength(5)
  expect(lines[0]).toMatch(/^Actions -+ {4}Views -+$/)
  expect(lines[3]).toMatch(/Edit +General -+$/)
})
