import { describe, expect, it } from 'vitest'
import type { ComparisonResult } from '../../../../lib/demos/compare/comparison.ts'
import { renderComparison } from '../../../../lib/ui/text/comparison/comparison-text.ts'
import { plainStyle } from '../style.ts'

const messages = {
  id: 'messages',
  heading: 'messages/value',
  unit: 'count',
  winnerLabel: 'fewest messages',
} as const
const convergence = {
  id: 'equal',
  heading: 'equal again',
  unit: 'ms',
  winnerLabel: 'soonest equal again',
} as const

const result: ComparisonResult = {
  slug: 'cards',
  title: 'Postcards and letters',
  question: 'Which of them gets there sooner, and what does it cost to send one to everybody you know?',
  seed: 4,
  contenders: [
    { name: 'card', program: 'card.ts', description: 'no envelope' },
    {
      name: 'letter',
      program: 'letter.ts',
      description: 'an envelope, a stamp, and a good deal of patience besides',
    },
    { name: 'pigeon', program: 'pigeon.ts', description: 'grain' },
  ],
  trials: [
    {
      name: 'calm',
      title: 'A fine day.',
      metrics: [messages, convergence],
      rows: [
        [24, 50],
        [1234.5, 50],
        [30.88, 1510.4],
      ],
    },
    { name: 'storm', title: 'A storm.', metrics: [convergence], rows: [[null], [null], [null]] },
    { name: 'still', title: 'No wind.', metrics: [convergence], rows: [[0], [0], [0]] },
  ],
}

const render = (width: number) => renderComparison(result, plainStyle(width))

describe('renderComparison', () => {
  it('lists the contenders and a table for each trial', () => {
    const lines = render(80)
    expect(lines.slice(0, 7)).toEqual([
      'Postcards and letters',
      'Which of them gets there sooner, and what does it cost to send one to everybody',
      'you know?',
      '',
      '  card    no envelope',
      '  letter  an envelope, a stamp, and a good deal of patience besides',
      '  pigeon  grain',
    ])
    const start = lines.indexOf('A fine day.')
    expect(lines.slice(start, start + 5)).toEqual([
      'A fine day.',
      '          messages/value  equal again',
      '  card                24        50 ms',
      '  letter           1,235        50 ms',
      '  pigeon            30.9       1.51 s',
    ])
  })

  it('names the winners, including ties', () => {
    expect(render(80)).toContain('  Fewest messages: card. Soonest equal again: card and letter.')
  })

  it('prints "never" for missing results and no winner if all tie', () => {
    const lines = render(80)
    expect(lines.filter((line) => / {2}never$/.test(line))).toHaveLength(3)
    expect(lines.slice(lines.indexOf('A storm.')).filter((line) => line.includes('Soonest'))).toEqual([])
  })

  it('shows the seed and how to change it', () => {
    expect(render(120).slice(-2)).toEqual([
      'Measured just now, all on the same requests and faults (seed 4).',
      'Another seed: npx workbench compare cards --seed 5',
    ])
  })

  it.each([60, 80, 120])('fits %i columns', (width) => {
    expect(Math.max(...render(width).map(({ length }) => length))).toBeLessThanOrEqual(width)
  })
})
