import { stripVTControlCharacters } from 'node:util'
import { beforeAll, describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { readTaskHints, readTaskText } from '../../../lib/course/track/task-text.ts'
import { loadMarkdownRenderer, type MarkdownRenderer } from '../../../lib/ui/text/markdown.ts'
import { paintAnsi, paintPlain } from '../../../lib/ui/text/paint.ts'
import { asciiSymbols } from '../../../lib/ui/text/symbols.ts'
import { needlesslyWide } from './copied.ts'
import { plainPen } from './pen.ts'

let render: MarkdownRenderer

beforeAll(async () => {
  render = await loadMarkdownRenderer()
})

const lines = (markdown: string, width = 60) => render(markdown, plainPen(width))

describe('prose', () => {
  it('is joined and wrapped anew', () => {
    expect(lines('one two\nthree four', 9)).toEqual(['one two', 'three', 'four'])
  })

  it('keeps its signs where there is no colour, and loses them where there is', () => {
    expect(lines('## Why\n\nReturn `x`, **now**.')).toEqual(['## Why', '', 'Return `x`, now.'])
    expect(render('## Why\n\nReturn `x`.', { ...plainPen(60), paint: paintAnsi })).toEqual([
      paintAnsi('title', 'Why'),
      '',
      `Return ${paintAnsi('code', 'x')}.`,
    ])
  })

  it('shows entities as what they stand for', () => {
    expect(lines('5 &lt; 6 & `a < b`')).toEqual(['5 < 6 & `a < b`'])
  })
})

describe('lists', () => {
  it('hang under their first words, with their own formatting', () => {
    expect(lines('- one **bold** `code` and\n  more words\n- two', 20)).toEqual([
      '  • one bold `code`',
      '    and more words',
      '  • two',
    ])
  })

  it('are numbered, and bulleted in ASCII', () => {
    expect(lines('1. one\n2. two')).toEqual(['  1. one', '  2. two'])
    expect(render('- one', { ...plainPen(60), symbols: asciiSymbols })).toEqual(['  * one'])
  })
})

describe('code', () => {
  it('keeps its lines and spaces', () => {
    expect(lines('```\nn1 ── n2\n │    │\n```')).toEqual(['  n1 ── n2', '   │    │'])
  })

  it('keeps a star that looks like a bullet', () => {
    expect(lines('```\n* not a bullet\n```')).toEqual(['  * not a bullet'])
  })
})

describe('tables', () => {
  const table = '| network | n |\n| --- | --: |\n| `line` of 5 | 5 |\n| grid | 25 |'

  it('align their columns as told', () => {
    expect(lines(table)).toEqual(['  network       n', '  `line` of 5   5', '  grid         25'])
  })

  it('keep the colons in their code', () => {
    expect(lines('| a |\n| --- |\n| `x: 1` |')).toEqual(['  a', '  `x: 1`'])
  })

  it('wrap their widest column where they do not fit', () => {
    const wide =
      '| n | what happens |\n| --: | --- |\n| 5 | cut in two for ten seconds |\n| 25 | all is quiet |'
    expect(lines(wide, 24)).toEqual([
      '   n  what happens',
      '   5  cut in two for ten',
      '      seconds',
      '  25  all is quiet',
    ])
  })

  it('are told row by row where that would leave too little room', () => {
    expect(lines(table, 14).join(' ').replace(/\s+/g, ' ')).toContain('network: grid, n: 25')
  })
})

describe('a command in a text', () => {
  const command = '`npx workbench fanout --nodes 25 --model once`'

  it.each([paintPlain, paintAnsi])('stays in one line, to be copied, even where it is longer', (paint) => {
    const rendered = render(`It is less, as ${command} says of it.`, { ...plainPen(30), paint })
    expect(rendered.map(stripVTControlCharacters)).toContain(
      paint === paintPlain ? command : command.replaceAll('`', ''),
    )
  })
})

describe('the texts that ship', () => {
  it.each([38, 78, 118])('fit %i columns with nothing of Markdown left over', (width) => {
    for (const task of allTasks(loadTrack(findPackageRoot()))) {
      for (const text of [readTaskText(task), ...readTaskHints(task).map((hint) => hint.text)]) {
        const rendered = render(text, { ...plainPen(width), paint: paintAnsi })
        expect(needlesslyWide(rendered, width)).toEqual([])
        expect(rendered.join('\n')).not.toMatch(/\*\*|^#|[\uE000\uE001]|&lt;|\*#COLON/m)
      }
    }
  })
})
