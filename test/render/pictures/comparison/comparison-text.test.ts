import { describe, expect, it } from 'vitest'
import type { ComparisonResult, ComparisonTrialResult } from '../../../../lib/demos/compare/comparison.ts'
import { renderComparison } from '../../../../lib/render/pictures/comparison/comparison-text.ts'
import { plainStyle } from '../../style.ts'

const messages = {
  id: 'messages',
  heading: 'messages/value',
  unit: 'count',
} as const
const convergence = {
  id: 'convergence',
  heading: 'convergence',
  unit: 'ms',
} as const

/** Gives every seed the same result. */
const withSamples = (trial: Omit<ComparisonTrialResult, 'samples'>): ComparisonTrialResult => ({
  ...trial,
  samples: trial.rows.map((row) => row.map((value) => Array(5).fill(value))),
})

const result: ComparisonResult = {
  slug: 'broadcast',
  title: 'Broadcast strategies',
  question: 'Which strategy delivers a value soonest, and how many messages does it need for each value?',
  seed: 4,
  contenders: [
    { name: 'tree', program: 'tree.ts', description: 'a spanning tree' },
    {
      name: 'gossip',
      program: 'gossip.ts',
      description: 'sends its full state to three random peers in every round',
    },
    { name: 'hybrid', program: 'hybrid.ts', description: 'both' },
  ].map((contender) => ({
    ...contender,
    chooseWhen: `${contender.name} suits your cluster better than any other design`,
    price: 'some messages',
  })),
  trials: [
    {
      name: 'healthy',
      title: 'No faults.',
      explanation: 'A tree sends one message per node.',
      metrics: [messages, convergence],
      rows: [
        [24, 50],
        [1234.5, 50],
        [30.88, 1510.4],
      ],
    },
    { name: 'loss', title: 'Total loss.', metrics: [convergence], rows: [[null], [null], [null]] },
    { name: 'idle', title: 'No writes.', metrics: [convergence], rows: [[0], [0], [0]] },
  ].map(withSamples),
}

const render = (width: number) => renderComparison(result, plainStyle(width))

describe('renderComparison', () => {
  it('lists the contenders and a table for each trial', () => {
    const lines = render(80)
    expect(lines.slice(0, 7)).toEqual([
      'Broadcast strategies',
      'Which strategy delivers a value soonest, and how many messages does it need for',
      'each value?',
      '',
      '  tree    a spanning tree',
      '  gossip  sends its full state to three random peers in every round',
      '  hybrid  both',
    ])
    const start = lines.indexOf('No faults.')
    expect(lines.slice(start, start + 5)).toEqual([
      'No faults.',
      '          messages/value      convergence',
      '  tree       24 ▏              50 ms ▍',
      '  gossip  1,235 ████████████   50 ms ▍',
      '  hybrid   30.9 ▎             1.51 s ████████████',
    ])
  })

  it('explains a table', () => {
    const lines = render(80)
    expect(lines[lines.indexOf('No faults.') + 5]).toBe('  A tree sends one message per node.')
  })

  it('prints "never" for missing results', () => {
    const lines = render(80)
    expect(lines.filter((line) => / {2}never$/.test(line))).toHaveLength(3)
  })

  it('ends with two lines on the method, and then the decision', () => {
    expect(render(80).slice(-10)).toEqual([
      'Figures are means of 5 runs (seed 4), with the same requests and faults.',
      'Another seed: npx workbench compare broadcast --seed 5',
      '',
      '          choose it when                      its price',
      '  tree    tree suits your cluster better      some messages',
      '          than any other design',
      '  gossip  gossip suits your cluster better    some messages',
      '          than any other design',
      '  hybrid  hybrid suits your cluster better    some messages',
      '          than any other design',
    ])
  })

  it('says how many runs never converged', () => {
    const trial = {
      name: 'loss',
      title: 'Loss.',
      metrics: [convergence],
      rows: [[null]],
      samples: [[[1, null, 1, null, 1]]],
    }
    const lines = renderComparison({ ...result, trials: [trial] }, plainStyle(80))
    expect(lines).toContain('  tree  never in 2 of 5')
  })

  it.each([60, 80, 120])('fits %i columns', (width) => {
    expect(Math.max(...render(width).map(({ length }) => length))).toBeLessThanOrEqual(width)
  })
})
