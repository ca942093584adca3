import { describe, expect, it } from 'vitest'
import { createCache } from '../../../../lib/ui/terminal/cache.ts'
import { fanoutScreen } from '../../../../lib/ui/terminal/fanout/screen.ts'
import {
  type FanoutAction,
  type FanoutState,
  openFanout,
  reduceFanout,
} from '../../../../lib/ui/terminal/fanout/state.ts'
import { layoutOf } from '../../../../lib/ui/terminal/layout.ts'
import { paintPlain } from '../../../../lib/ui/text/paint.ts'
import { unicodeSymbols } from '../../../../lib/ui/text/symbols.ts'

const [up, down]: FanoutAction[] = [
  { kind: 'fanout-field', by: -1 },
  { kind: 'fanout-field', by: 1 },
]
const [less, more]: FanoutAction[] = [
  { kind: 'fanout-turn', by: -1 },
  { kind: 'fanout-turn', by: 1 },
]

function turned(...actions: (FanoutAction | undefined)[]): FanoutState {
  return actions.reduce<FanoutState>(
    (state, action) => (action === undefined ? state : reduceFanout(state, action)),
    openFanout(),
  )
}

const tools = {
  ...{ paint: paintPlain, symbols: unicodeSymbols, render: undefined, base: '/', isScreenReader: false },
  remember: createCache(),
}

const times = <T>(count: number, action: T) => Array.from({ length: count }, () => action)

describe('the settings of the fanout screen', () => {
  it('begin at the cluster of most tasks, whose exact chance is known', () => {
    const { settings, results } = openFanout()
    expect(settings).toMatchObject({ nodes: 25, fanout: 3, rounds: 5, loss: 0 })
    expect(results.delivery.reach.pAll).toBeCloseTo(0.994726, 6)
    expect(results.minFanout).toBe(3)
  })

  it('are turned one at a time, and all else follows', () => {
    const { settings, results } = turned(less, down, less)
    expect(settings).toMatchObject({ nodes: 25, fanout: 2, rounds: 4 })
    expect(results.rows.map(({ fanout }) => fanout)).toEqual([1, 2, 3])
    expect(results.sample.informed.length).toBeLessThanOrEqual(5)
  })

  it('never leave what can be: K stays below N, N and R above 0', () => {
    expect(turned(up, ...times(20, less)).settings).toMatchObject({ nodes: 2, fanout: 1 })
    expect(turned(...times(40, more)).settings.fanout).toBe(20)
    expect(turned(down, ...times(40, less)).settings.rounds).toBe(1)
  })

  it('go over to forwarding once and back', () => {
    expect(turned(down, down, down, more).settings.model).toBe('once')
    expect(turned(down, down, down, more, more).settings.model).toBe('forever')
  })

  it('say when the number is not exact any more', () => {
    expect(turned(up, ...times(5, more)).results.method).toBe('hybrid')
  })

  it('stay when another run is shown', () => {
    const { settings, results, sampleSeed } = turned({ kind: 'fanout-sample' })
    expect(settings).toEqual(openFanout().settings)
    expect(sampleSeed).toBe(2)
    expect([...results.sample.learnedIn]).not.toEqual([...openFanout().results.sample.learnedIn])
  })
})

describe('the guess at how the fanout grows', () => {
  const asked = turned({ kind: 'fanout-guess', open: true })
  const answered = reduceFanout(asked, { kind: 'guess-choose', choice: 3 })

  it('offers what K would be if it did not grow, or in proportion, beside what it is', () => {
    const { choices, curves } = asked.guess ?? {}
    expect(curves?.map(({ nodes, minFanout }) => [nodes, minFanout])).toEqual([
      [25, 7],
      [100, 9],
      [1000, 12],
    ])
    expect(choices).toEqual([7, 12, 44, 280])
  })

  it.each([
    [40, 12],
    [80, 24],
    [120, 40],
  ])('is followed by curves that fit %d × %d, first over K', (columns, rows) => {
    const layout = layoutOf({ columns, rows })
    const question = fanoutScreen(asked, layout, tools)
    const first = fanoutScreen(answered, layout, tools)
    const second = fanoutScreen(reduceFanout(answered, { kind: 'guess-across' }), layout, tools)
    expect(question.body.join('\n')).not.toContain('P(all)')
    expect(first.aside).toBe('not 280')
    expect(first.body.join('\n')).toContain('P(all) by K:')
    expect(second.body.join('\n')).toContain('P(all) by K - ln N:')
    for (const { body } of [question, first, second]) {
      expect(body.length).toBeLessThanOrEqual(layout.body)
      expect(Math.max(...body.map((line) => line.length))).toBeLessThanOrEqual(columns)
    }
  })
})

describe.each([
  [40, 12],
  [80, 24],
  [120, 40],
])('the fanout screen at %d × %d', (columns, rows) => {
  const layout = layoutOf({ columns, rows })
  const { body } = fanoutScreen(openFanout(), layout, tools)

  it('fits, and shows the settings and the chance', () => {
    expect(body.length).toBeLessThanOrEqual(layout.body)
    expect(Math.max(...body.map((line) => line.length))).toBeLessThanOrEqual(columns)
    expect(body.join('\n')).toContain('0.994726')
  })

  it('shows the curve and the table where there is room', () => {
    const text = body.join('\n')
    expect(text.includes('nodes informed, expected') && text.includes('P(missed)  messages')).toBe(rows >= 24)
  })
})
