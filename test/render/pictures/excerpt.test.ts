import { expect, it } from 'vitest'
import { escapeOutput } from '../../../lib/cli/process/escape-output.ts'
import { paintAnsi } from '../../../lib/render/format/paint.ts'
import { findFirstVisibleRow, renderCalls } from '../../../lib/render/pictures/explanation/calls.ts'
import type { CallExcerpt } from '../../../lib/report/explanation.ts'
import { plainStyle } from '../style.ts'

/** `functions` has the texts of each function, by its first line. An indented line has run, and has a note after `//`. */
function createCall(title: string, keyLine: number, functions: [number, string[]][]): CallExcerpt {
  return {
    title,
    node: 'n1',
    at: 0,
    keyLine: { file: 'main.ts', line: keyLine },
    functions: functions.map(([first, texts]) => ({
      file: 'main.ts',
      lines: texts.map((source, index) => {
        const [text = '', ...notes] = source.split(' // ')
        return { line: first + index, text, hasRun: text.startsWith(' '), notes }
      }),
    })),
  }
}

const calls = [
  createCall('n1 handles batch', 4, [
    [8, ["on('batch', () => {", '  store(1)', '})']],
    [3, ['function store(next) {', '  if (next <= last) return // next = 1 // last = 2', '}']],
  ]),
  createCall("n1's timer fires", 12, [[12, ['every(5, tick)']]]),
]
const long = createCall('', 50, [[1, Array.from({ length: 100 }, (_, index) => `  line${index + 1}()`)]])

it('shows each function whole, marks the lines that ran, and gives a second call its title', () => {
  expect(renderCalls(calls, plainStyle(40)).map(({ text }) => text)).toEqual([
    "   8  on('batch', () => {",
    '   9▌   store(1)',
    '  10  })',
    '┆  3  function store(next) {',
    '   4▌   if (next <= last) return',
    'next = 1 · last = 2'.padStart(40),
    '   5  }',
    "─ n1's timer fires ".padEnd(40, '─'),
    '  12  every(5, tick)',
  ])
})

it('highlights the syntax, in colors that a printed report lets through', () => {
  const rows = renderCalls(calls, { ...plainStyle(40), paint: paintAnsi })
  const text = rows.map((row) => row.text).join('\n')
  expect(text).toContain(paintAnsi('literal', "'batch'"))
  expect(text).toContain(paintAnsi('keyword', 'return'))
  expect(escapeOutput(text, 'colors')).toBe(text)
})

it('counts the lines that it leaves out of a very long function, and keeps the key line', () => {
  const rows = renderCalls([long], plainStyle(40), { maxFunctionLines: 4 })
  expect(rows.map(({ text }) => text)).toEqual([
    '   1▌ line1()',
    '┆     48 lines not shown',
    '  50▌ line50()',
    '┆     49 lines not shown',
    ' 100▌ line100()',
  ])
})

it("opens a blocked goroutine's code just above its key line, with as much of the rest as fits", () => {
  const rows = renderCalls([long], plainStyle(40), { isBlocked: true })
  expect(rows[findFirstVisibleRow(rows, 5)]?.text).toBe('  49▌ line49()')
  expect(rows[findFirstVisibleRow(rows, 60)]?.text).toBe('  41▌ line41()')
  expect(findFirstVisibleRow(rows, 100)).toBe(0)
})

it('opens at the top, unless that hides a line that threw', () => {
  expect(findFirstVisibleRow(renderCalls([long], plainStyle(40)), 5)).toBe(0)
  const longRows = renderCalls([{ ...long, hasThrown: true }], plainStyle(40))
  expect(findFirstVisibleRow(longRows, 50)).toBe(0)
  for (const height of [1, 2, 10]) {
    const top = findFirstVisibleRow(longRows, height)
    expect(longRows.slice(top, top + height).map(({ text }) => text)).toContain('  50▌ line50()')
  }
})

it('dims each part of a line that was skipped', () => {
  const call = createCall('', 1, [[1, [' a ??= one; b ||= two']]])
  Object.assign(call.functions[0]?.lines[0] ?? {}, {
    skipped: { from: 7, to: 10 },
    alsoSkipped: [{ from: 18, to: 21 }],
  })
  const paint = (tone: string, text: string) => (tone === 'quiet' ? `<${text}>` : text)
  expect(renderCalls([call], { ...plainStyle(40), paint })[0]?.text).toContain('a ??= <one>; b ||= <two>')
})
