import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { readTaskHints, readTaskText } from '../../../lib/course/track/task-text.ts'
import { renderMarkdown as render } from '../../../lib/render/format/markdown.ts'
import { paintAnsi, paintPlain } from '../../../lib/render/format/paint.ts'
import { asciiSymbols } from '../../../lib/render/format/symbols.ts'
import { findOverflowingLines } from '../overflow.ts'
import { plainStyle } from '../style.ts'

const lines = (markdown: string, width = 60) => render(markdown, plainStyle(width))

describe('prose', () => {
  it('is reflowed', () => {
    expect(lines('one two\nthree four', 9)).toEqual(['one two', 'three', 'four'])
  })

  it('keeps Markdown punctuation only when color is off', () => {
    expect(lines('## Why\n\nReturn `x`, **now**.')).toEqual(['## Why', '', 'Return `x`, now.'])
    expect(render('## Why\n\nReturn `x`.', { ...plainStyle(60), paint: paintAnsi })).toEqual([
      paintAnsi('title', 'Why'),
      '',
      `Return ${paintAnsi('code', 'x')}.`,
    ])
  })

  it('shows link targets, quotes and escaped punctuation', () => {
    expect(lines('[SWIM](https://a.org) https://b.org\n\n> 2 \\* 3')).toEqual([
      'SWIM (https://a.org) https://b.org',
      '',
      '  2 * 3',
    ])
  })

  it('decodes HTML entities', () => {
    expect(lines('5 &lt; 6 & `a < b`')).toEqual(['5 < 6 & `a < b`'])
  })
})

describe('lists', () => {
  it('use a hanging indent and render inline formatting', () => {
    expect(lines('- one **bold** `code` and\n  more words\n- two', 20)).toEqual([
      '  • one bold `code`',
      '    and more words',
      '  • two',
    ])
  })

  it('nest', () => {
    expect(lines('1. one\n   - inner\n2. two')).toEqual(['  1. one', '       • inner', '  2. two'])
  })

  it('support numbers and ASCII bullets', () => {
    expect(lines('1. one\n2. two')).toEqual(['  1. one', '  2. two'])
    expect(render('- one', { ...plainStyle(60), symbols: asciiSymbols })).toEqual(['  * one'])
  })
})

describe('code', () => {
  it('keeps its lines and spaces', () => {
    expect(lines('```\nn1 ── n2\n │    │\n```')).toEqual(['  n1 ── n2', '   │    │'])
  })

  it('is highlighted if it is TypeScript', () => {
    const style = { ...plainStyle(99), paint: (tone: string, text: string) => `${tone}[${text}]` }
    expect(render("```ts\nfunction f() { g(a < 1, 'b') } // c\n```", style)).toEqual([
      "  accent[function] strong[f]() { g(a < star[1], good['b']) } quiet[// c]",
    ])
  })

  it('keeps a star that looks like a bullet', () => {
    expect(lines('```\n* not a bullet\n```')).toEqual(['  * not a bullet'])
  })
})

describe('tables', () => {
  const table = '| network | n |\n| --- | --: |\n| `line` of 5 | 5 |\n| grid | 25 |'

  it('respect column alignment', () => {
    expect(lines(table)).toEqual(['  network       n', '  `line` of 5   5', '  grid         25'])
  })

  it('keep the colons in their code', () => {
    expect(lines('| a |\n| --- |\n| `x: 1` |')).toEqual(['  a', '  `x: 1`'])
  })

  it('wrap their widest column to fit', () => {
    const wide = '| n | what happens |\n| --: | --- |\n| 5 | partitioned for 10 seconds |\n| 25 | no faults |'
    expect(lines(wide, 24)).toEqual([
      '   n  what happens',
      '   5  partitioned for 10',
      '      seconds',
      '  25  no faults',
    ])
  })

  it('fall back to a list on a narrow terminal', () => {
    expect(lines(table, 14).join(' ').replace(/\s+/g, ' ')).toContain('network: grid, n: 25')
  })
})

describe('an inline command', () => {
  const command = '`npx workbench fanout --nodes 25 --model once`'

  it.each([paintPlain, paintAnsi])('stays on one line even if it overflows', (paint) => {
    const rendered = render(`Run ${command} to check.`, { ...plainStyle(30), paint })
    expect(rendered.map(stripVTControlCharacters)).toContain(
      paint === paintPlain ? command : command.replaceAll('`', ''),
    )
  })
})

describe('task descriptions and hints', () => {
  it.each([38, 78, 118])('fit in %i columns with no leftover markup', (width) => {
    for (const task of allTasks(loadTrack(findPackageRoot()))) {
      for (const text of [readTaskText(task), ...readTaskHints(task).map((hint) => hint.text)]) {
        const rendered = render(text, { ...plainStyle(width), paint: paintAnsi })
        expect(findOverflowingLines(rendered, width)).toEqual([])
        expect(rendered.join('\n')).not.toMatch(/\*\*|^#|\uE001|&lt;/m)
      }
    }
  })
})
