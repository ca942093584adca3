import { expect, it } from 'vitest'
import { calculateFanout, type FanoutQuery, type FanoutResults } from '../../../lib/demos/fanout/calculate.ts'
import { summarizeTrials } from '../../../lib/demos/fanout/monte-carlo.ts'
import {
  describeAccuracy,
  describeAnswer,
  describePreset,
  describeShortfall,
  describeTime,
  describeTradeOff,
  describeTrials,
  suggestTrials,
} from '../../../lib/render/fanout/sentences.ts'
import { getErrorBounds } from '../../../lib/theory/accuracy.ts'

type Changes = Partial<FanoutQuery>

/** Two nodes can be solved by hand: if half of the messages are lost, it takes 4 sends to reach 90%. */
const pair = {
  solve: 'probability',
  nodes: 2,
  fanout: 1,
  rounds: 1,
  target: 0.9,
  model: 'forever',
  loss: 0,
  crashed: 0,
  trials: 1000,
  showsFormulas: false,
}
const calculate = (changes: Changes = {}) => calculateFanout({ ...pair, ...changes } as FanoutQuery)

// With an interval, `rounds` is the deadline in intervals.
it.each<[string, Changes, Changes]>([
  ['More rounds would meet', { loss: 0.5 }, { rounds: 4 }],
  [
    'A later deadline or a shorter interval would meet',
    { intervalMs: 100, loss: 0.5 },
    { intervalMs: 25, rounds: 4 },
  ],
  ['may wait a whole interval', { intervalMs: 100, rounds: 0.5 }, { rounds: 1 }],
  ['A later deadline would meet', { intervalMs: 100, latencyMs: 200 }, { rounds: 3 }],
  ['without a larger fanout', { nodes: 3, model: 'once', rounds: 'inf' }, { fanout: 2 }],
  ['stop sending too soon', { loss: 0.5, maxSends: 1, rounds: 'inf' }, { maxSends: 4 }],
  ['is 4, with K = 1', { loss: 0.5, maxSends: 1, rounds: 'inf' }, { maxSends: 4 }],
  ['after 4 rounds', { solve: 'rounds', loss: 0.5, maxSends: 1 }, { maxSends: 4 }],
  ['while every message is lost', { loss: 1 }, { loss: 0 }],
])('advises "%s", and following that meets the target', (advice, query, fix) => {
  expect(describeShortfall(calculate(query))).toContain(advice)
  expect(calculate({ ...query, ...fix } as Changes).isMet).toBe(true)
})

it.each<[string, Changes]>([
  ['takes 4 intervals (400 ms)', { solve: 'rounds', loss: 0.5, intervalMs: 100 }],
  ['takes more than 3 rounds', { solve: 'rounds', loss: 0.5, maxRounds: 3 }],
  ['never rises to 0.9', { solve: 'rounds', loss: 0.5, model: 'once' }],
])('answers "%s"', (answer, query) => {
  expect(describeAnswer(calculate(query))).toContain(answer)
})

it('gives a trade-off as a deadline if nodes run on timers', () => {
  const results = calculate({ loss: 0.5, intervalMs: 100, showsTradeOff: true })
  expect(describeTradeOff(results)).toContain('a deadline of 400 ms, K = 1')
})

it('suggests more trials if the probability equals the target', () => {
  expect(suggestTrials(calculate({ intervalMs: 100, rounds: 0.9 }))).toMatch(/^Use --trials to simulate more/)
})

it.each<[string, FanoutResults['time']]>([
  ['too many messages', { kind: 'too-costly' }],
  ['rarely or never reaches', { kind: 'too-rare' }],
  [
    '60.00% of runs never finish',
    { kind: 'measured', trials: 1000, delivered: 400, pNever: 0.6, median: null, p99: null },
  ],
])('says why there is no time: %s', (reason, time) => {
  expect(describeTime({ ...calculate(), time })).toContain(reason)
})

it('says so if the trials contradict the computed probability', () => {
  const trials = summarizeTrials(900, 1000, 1)
  expect(describeTrials({ ...calculate({ loss: 0.5 }), trials })).toMatch(/99%.*outside.* 1 time in 100\./)
})

it('states the range in which the error of an approximation is known', () => {
  const text = describeAccuracy({ ...calculate(), method: 'hybrid', errorBounds: undefined })
  const [fanout = 0, rounds = 0] = text.match(/\d+/g)?.map(Number) ?? []
  const getBounds = (k: number, r: number) => getErrorBounds({ ...pair, nodes: 1e6, fanout: k }, 'hybrid', r)
  expect(getBounds(fanout, rounds)).toBeDefined()
  expect(getBounds(fanout + 1, rounds)).toBeUndefined()
  expect(getBounds(fanout, rounds + 1)).toBeUndefined()
})

it('names the approximate rows beside an exact answer', () => {
  const results = calculate()
  const rows = [results, { ...results, fanout: 2, method: 'hybrid' as const }]
  expect(describeAccuracy({ ...results, rows })).toContain('for K = 2 are only approximate')
})

it.each([
  ['fanout', { fanout: 2 }],
  ['interval', { intervalMs: 100 }],
  ['send limit', { maxSends: 5 }],
])("says that the %s isn't the preset's", (name, change) => {
  const results = calculate({
    preset: 'memberlist',
    nodes: 5,
    fanout: 3,
    intervalMs: 200,
    maxSends: 4,
    rounds: 'inf',
    ...change,
  })
  expect(describePreset(results)).toContain(`a different ${name}.`)
})
