import { describe, expect, it } from 'vitest'
import { asciiSymbols, screenReaderSymbols } from '../../../lib/render/format/symbols.ts'
import { measureWidth } from '../../../lib/render/format/text.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import type { ExplainedEvent, Explanation, Picture } from '../../../lib/report/explanation.ts'
import { plainStyle } from '../style.ts'

const nodes = ['n1', 'n2', 'n3']
const kinds = ['sequence', 'spread', 'tally', 'tree'] as const

/** `text` goes wherever a program can put its own text. The events differ in height, and in the length of their code. */
function build(kind: Picture['kind'], { text = 'x', count = 12 } = {}): Explanation {
  const pictures: Record<Picture['kind'], Picture> = {
    sequence: {
      kind: 'sequence',
      nodes,
      outcome: { at: 9000, states: [{ node: 'n3', text: `lacks ${text}`, isWrong: true }] },
    },
    spread: {
      kind: 'spread',
      value: text,
      from: 0,
      to: 900,
      limitAt: 500,
      partitions: [{ from: 100, to: 300 }],
      rows: nodes.map((node, index) => ({
        label: node,
        nodes: [node],
        arrivesAt: 400 * index,
        note: 'from n1',
        isWrong: index === 2,
      })),
    },
    tally: {
      kind: 'tally',
      caption: text,
      unit: 'messages',
      rows: [{ label: text, nodes, count: 40, note: text }],
    },
    tree: {
      kind: 'tree',
      caption: text,
      rows: [{ path: ['n1'], depth: 0, children: ['n2', text], note: text, isWrong: true }],
    },
  }
  const events = Array.from(
    { length: count },
    (_, index): ExplainedEvent => ({
      at: 100 * index,
      node: 'n1',
      kind: 'message',
      text: `n1 sent message ${index} with ${text}.`,
      arrow: {
        from: 'n1',
        to: index % 2 ? 'n2' : 'n3',
        label: `sync ${text}`,
        outcome: index % 3 ? 'delivered' : 'dropped',
        dropReason: 'lost',
      },
      changes: Array.from({ length: index % 3 }, () => ({
        node: 'n1',
        text: `outbox = ${text}`,
        isVariable: true,
      })),
      calls: [
        {
          title: `call ${index} ${text}`,
          node: 'n1',
          at: 100 * index,
          keyLine: { file: 'main.ts', line: 1 + index },
          functions: [
            {
              file: 'main.ts',
              lines: Array.from({ length: 1 + 2 * index }, (_, row) => ({
                line: row + 1,
                text: `send(${text.replace('\n', '')})`,
                hasRun: true,
                notes: [text],
              })),
            },
          ],
        },
      ],
    }),
  )
  const cause = { title: 'No retries', fix: 'Resend each value.', observed: '' }
  return {
    title: 'Converges',
    headline: `n3 never got ${text}.`,
    isStar: false,
    picture: pictures[kind],
    events,
    opensOn: 1,
    cause,
  }
}

describe.each([
  [80, 20],
  [120, 36],
])('at %i×%i', (width, height) => {
  const renderEach = (explanation: Explanation) =>
    explanation.events.map((_, selected) =>
      renderExplanation(explanation, plainStyle(width), { selected, height }),
    )

  it.each(kinds)('a %s fits, with short, long or wide text', (kind) => {
    for (const text of ['x', 'a long value '.repeat(9), '値 '.repeat(30)])
      for (const lines of renderEach(build(kind, { text }))) {
        expect(lines.length).toBeLessThanOrEqual(height)
        expect(lines.filter((line) => measureWidth(line) > width)).toEqual([])
      }
  })

  it.each(kinds)("the parts of a %s don't move with the selection", (kind) => {
    const positions = renderEach(build(kind)).map((lines, selected) =>
      [`call ${selected} `, 'Likely cause'].map((text) => lines.findIndex((line) => line.includes(text))),
    )
    expect(positions[0]).not.toContain(-1)
    expect(positions).toEqual(positions.map(() => positions[0]))
  })
})

it.each(kinds)('draws a %s in ASCII', (kind) => {
  const lines = renderExplanation(build(kind), { ...plainStyle(80), symbols: asciiSymbols }, { height: 20 })
  expect(lines.join('')).toMatch(/^[ -~]+$/)
})

it('lists the same events as sentences for a screen reader', () => {
  const explanation = build('sequence', { count: 4 })
  const lines = renderExplanation(explanation, { ...plainStyle(80), symbols: screenReaderSymbols })
  expect(lines.flatMap((line) => line.match(/n1 sent .*?\./) ?? [])).toEqual(
    explanation.events.map(({ text }) => text),
  )
  expect(lines.join('\n')).not.toMatch(/\||--/)
})

it.each(kinds)("keeps a program's control characters out of a %s", (kind) => {
  const text = '\u001b[2J\u001b]0;title\u0007a\r\nb\u009b\u202e'
  for (const line of renderExplanation(build(kind, { text }), plainStyle(80)))
    expect(line).not.toMatch(/[\p{Cc}\u202e]/u)
})
