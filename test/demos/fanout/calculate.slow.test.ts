import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { calculateFanout, type FanoutQuery } from '../../../lib/demos/fanout/calculate.ts'
import { calculateInWorker } from '../../../lib/demos/fanout/calculate-in-worker.ts'
import { getMemberlistDefaults } from '../../../lib/demos/fanout/memberlist.ts'
import { computeDelivery } from '../../../lib/theory/delivery.ts'
import { estimateQuantile } from '../../../lib/theory/statistics/quantile-interval.ts'
import { enumerateLimited } from '../../theory/enumeration.ts'

const defaults = {
  solve: 'probability',
  nodes: 99,
  fanout: 3,
  rounds: 'inf',
  loss: 0,
  crashed: 0,
  target: 0.99,
  model: 'forever',
  showsFormulas: false,
} as const

const calculate = (changes: Partial<FanoutQuery>) =>
  calculateFanout({ ...defaults, ...changes } as FanoutQuery)

function measure(changes: Partial<FanoutQuery>) {
  // Any setting meets a target of 0, which skips the search for advice.
  const { time, reach } = calculate({ target: 0, ...changes })
  if (time?.kind !== 'measured') throw new Error(`Expected a time, but got ${time?.kind}`)
  return { ...time, pAll: reach.pAll }
}

describe('a send limit', () => {
  it.each([
    [30, 8, 0, 0.9935302535614],
    [99, 8, 0, 0.9710649550263],
    [100, 12, 0, 0.9994948594632],
    [99, 8, 0.1, 0.9353075599178],
  ])('matches an independent implementation: %i nodes, %i sends, loss %f', (nodes, maxSends, loss, pAll) => {
    expect(calculate({ nodes, maxSends, loss })).toMatchObject({
      method: 'exact',
      reach: { pAll: expect.closeTo(pAll, 11) },
    })
  })

  const tiny = [
    { nodes: 4, fanout: 2, maxSends: 3, loss: 0.25, crashed: 0 },
    { nodes: 5, fanout: 1, maxSends: 2, loss: 0.25, crashed: 2 },
    { nodes: 4, fanout: 3, maxSends: 2, loss: 0, crashed: 0 },
  ]

  it.each(tiny)('matches brute force to extinction: %o', (params) => {
    const { pAll, missed, messages } = enumerateLimited(params, params.maxSends, 10)
    const { reach, delivery } = calculate(params)
    expect([reach.pAll, reach.pMiss, reach.missed, delivery.messages]).toEqual(
      [pAll, 1 - pAll, missed, messages].map((value) => expect.closeTo(value, 10)),
    )
  })

  it.each(tiny)('matches brute force within sampling error for two rounds: %o', (params) => {
    const { pAll, missed, messages } = enumerateLimited(params, params.maxSends, 2)
    const { reach, delivery } = calculate({ ...params, rounds: 2 })
    const { low = 0, high = 1 } = reach.interval ?? {}
    expect(low).toBeLessThan(pAll)
    expect(high).toBeGreaterThan(pAll - 1e-12)
    expect(high - low).toBeLessThan(0.03)
    expect(Math.abs(reach.pAll - pAll)).toBeLessThan(0.015)
    expect([reach.missed, delivery.messages]).toEqual([
      expect.closeTo(missed, 1),
      expect.closeTo(messages, 1),
    ])
  })

  it('stays within the error bounds of the hybrid solver', () => {
    const params = { nodes: 2000, fanout: 3, maxSends: 11, loss: 0.1, crashed: 100 }
    const exact = calculate(params)
    const { reach } = computeDelivery({ ...params, model: 'forever', rounds: 'inf' }, 'hybrid')
    expect(exact.method).toBe('exact')
    expect(Math.abs(reach.pAll - exact.reach.pAll)).toBeLessThan(5 / 2000)
    expect(Math.abs(reach.pMiss / exact.reach.pMiss - 1)).toBeLessThan(15 / 2000)
  })

  it("gives the known minimums when it doesn't bind", () => {
    const loose = { nodes: 25, maxSends: 30, trials: 500, target: 0.9 }
    // With K = 2, P(all) is 0.734 after five rounds and 0.961 after six.
    expect(calculate({ ...loose, solve: 'rounds', fanout: 2 })).toMatchObject({
      rounds: 6,
      isTooClose: false,
    })
    expect(calculate({ ...loose, solve: 'fanout', rounds: 5 })).toMatchObject({
      fanout: 3,
      isTooClose: false,
    })
    expect(calculate({ ...loose, fanout: 2, rounds: 5, target: 0.734 }).isTooClose).toBe(true)
  })
})

// Forward-once gossip on 100 nodes needs a fanout of 9 for 0.99, so no way of spending 8 sends is enough.
it.each<[Partial<FanoutQuery>, string | undefined]>([
  [{ maxSends: 8 }, 'sends'],
  [{ maxSends: 8, solve: 'fanout' }, 'sends'],
  [{ maxSends: 8, solve: 'rounds', trials: 5 }, 'sends'],
  [{ maxSends: 12, target: 1, solve: 'fanout' }, 'sends'],
  [{ maxSends: 12 }, undefined],
  [{ model: 'once' }, 'fanout'],
  [{ rounds: 2 }, 'rounds'],
  [{ rounds: 2, loss: 1 }, 'network'],
  [{ nodes: 5, solve: 'rounds', target: 1 }, 'fanout'],
  // 0.9999^R ≤ 0.01 takes 46,050 rounds, which is beyond the search.
  [{ nodes: 2, solve: 'rounds', fanout: 1, loss: 0.9999 }, 'rounds'],
])('names what falls short in %o: %s', (changes, shortfall) => {
  expect(calculate({ nodes: 100, ...changes }).shortfall).toBe(shortfall)
})

describe('a deadline on independent timers', () => {
  const onTimers = (changes: Partial<FanoutQuery>) => calculate({ intervalMs: 100, ...changes })

  it.each([
    [300, 3, 5, 0.05, 0.873],
    [300, 4, 5, 0.05, 0.998],
    [25, 2, 4, 0, 0.814],
    [25, 3, 4, 0, 0.996],
  ])('matches an independent simulation: %i nodes, K = %i', (nodes, fanout, rounds, loss, pAll) => {
    const { reach } = onTimers({ nodes, fanout, rounds, loss, target: 0, trials: 4000 })
    expect(Math.abs(reach.pAll - pAll)).toBeLessThan(4 * Math.sqrt((pAll * (1 - pAll)) / 4000))
  })

  it.each([
    [3, 0.796],
    [4, 0.985],
    [5, 0.999],
  ])('matches an independent simulation with latency: K = %i', (fanout, pAll) => {
    const { reach } = calculate({
      nodes: 25,
      fanout,
      intervalMs: 110,
      rounds: 600 / 110,
      latencyMs: 100,
      target: 0.5,
      trials: 4000,
    })
    expect(Math.abs(reach.pAll - pAll)).toBeLessThan(4 * Math.sqrt((pAll * (1 - pAll)) / 4000))
  })

  it.each<[Partial<FanoutQuery>, number, number, number]>([
    // The same as the next case, but the source ticks twice more while its first message is in flight.
    [{ nodes: 2, rounds: 2.5, latencyMs: 200 }, 0.5, 0.5, 2.625],
    // The source ticks in time with probability 1/2, and its peer ticks after it with probability 1/8.
    [{ nodes: 2, rounds: 0.5 }, 0.5, 0.5, 0.625],
    // The sum of n uniform waits is below 1 with probability 1/n!, and the second hop picks the last node half the time.
    [{ nodes: 3, rounds: 1, model: 'once' }, 0.25, 0.75, 1 + 1 / 2 + 1 / 12],
    [{ nodes: 3, rounds: 1, crashed: 1, loss: 0.5 }, 0.25, 0.75, 1.125],
    [{ nodes: 3, rounds: 2.5, loss: 1 }, 0, 2, 2.5],
  ])('matches the closed form for %o', (changes, pAll, missed, messages) => {
    const { reach, delivery } = onTimers({ fanout: 1, target: 0, ...changes } as Partial<FanoutQuery>)
    for (const error of [reach.pAll - pAll, reach.missed - missed, delivery.messages - messages])
      expect(Math.abs(error)).toBeLessThan(0.02)
  })

  it('completes as often as the exact solver says, given time', () => {
    const setting = { nodes: 8, crashed: 2, loss: 0.3, maxSends: 5 }
    const { trials } = onTimers({ ...setting, rounds: 1000, target: 0, trials: 20_000 })
    expect(Math.abs(Number(trials?.share) - calculate(setting).reach.pAll)).toBeLessThan(0.012)
  })

  it.each<[Partial<FanoutQuery>, object]>([
    [{ rounds: 0.5 }, { isMet: false, shortfall: 'rounds', isTooClose: false }],
    [
      { rounds: 20, target: 0.9999 },
      { isMet: true, isTooClose: true },
    ],
    [
      { rounds: 20, target: 1 },
      { isMet: true, fanout: 24, isTooClose: false },
    ],
    [
      { rounds: 0.5, nodes: 1 },
      { isMet: true, fanout: 0, isTooClose: false },
    ],
    [
      { rounds: 1.5, latencyMs: 50, target: 1 },
      { isMet: true, fanout: 24 },
    ],
    [{ rounds: 1.4999, latencyMs: 50, target: 1 }, { isMet: false }],
    [{ solve: 'rounds', fanout: 2, target: 0.7 }, { rounds: 4 }],
  ])('solves %o', (changes, expected) => {
    expect(
      onTimers({ nodes: 25, solve: 'fanout', trials: 500, ...changes } as Partial<FanoutQuery>),
    ).toMatchObject(expected)
  })
})

// With two nodes and half the messages lost, S sends succeed with probability 1 − 2^−S, and take S rounds.
it.each<[Partial<FanoutQuery>, number | undefined]>([
  [{}, 4],
  [{ solve: 'rounds' }, 4],
  [{ rounds: 6 }, 4],
  [{ rounds: 6, intervalMs: 100 }, 4],
  [{ rounds: 3, intervalMs: 100 }, undefined],
  [{ maxSends: 5 }, undefined],
  [{ loss: 1 }, undefined],
  [{ nodes: 100, loss: 0, target: 0.99, solve: 'fanout' }, 9],
])('finds the smallest send limit for %o: %s', (changes, expected) => {
  const query = { nodes: 2, fanout: 1, loss: 0.5, maxSends: 2, target: 0.9, ...changes }
  expect(calculate(query as Partial<FanoutQuery>).minSends?.maxSends).toBe(expected)
})

it('is unsure of the smallest send limit if its sample, or that of the limit below, is near the target', () => {
  const query = { nodes: 4, fanout: 1, loss: 0.3, rounds: 5, trials: 2000 }
  const sample = (maxSends: number) => calculate({ ...query, maxSends, target: 0 }).reach.pAll
  const findLimit = (target: number) => calculate({ ...query, maxSends: 1, target }).minSends
  expect(findLimit((sample(3) + sample(4)) / 2)).toEqual({ maxSends: 4, isTooClose: false })
  expect(findLimit(sample(4) - 0.001)).toEqual({ maxSends: 4, isTooClose: true })
  expect(findLimit(sample(3) + 0.001)).toEqual({ maxSends: 4, isTooClose: true })
})

it.each<[Partial<FanoutQuery>, object]>([
  [
    { nodes: 200, solve: 'fanout', intervalMs: 200, rounds: 10, maxSends: 6, trials: 300 },
    {
      maxSends: 10,
      fanout: 2,
      reach: { pAll: expect.closeTo(0.992, 2) },
      messages: expect.closeTo(2000, -2),
    },
  ],
  [
    { nodes: 4, fanout: 1, rounds: 2, target: 0.9 },
    {
      maxSends: undefined,
      fanout: 2,
      reach: { pAll: expect.closeTo(26 / 27, 12) },
      messages: expect.closeTo(8, 12),
    },
  ],
  // One round reaches three peers only if both the fanout and the limit grow.
  [
    { nodes: 4, fanout: 1, rounds: 1, maxSends: 1, trials: 100 },
    { maxSends: 3, fanout: 3, messages: 3 },
  ],
])('advises the cheapest setting for %o', (changes, advice) => {
  expect(calculate(changes).advice).toMatchObject(advice)
})

describe('the time to reach every node', () => {
  it.each<[string, Partial<FanoutQuery>, number, number | null]>([
    ['one uniform wait', { nodes: 2, rounds: 1 }, 0.5, 0.99],
    ['a wait and a hop', { nodes: 2, rounds: 1, latencyMs: 75 }, 2, 2.49],
    // 80% of the runs end in the first interval, 16% in the second, and 3.2% in the third.
    ['retries after loss', { nodes: 2, rounds: 1, loss: 0.2 }, 0.5 / 0.8, 2 + 0.03 / 0.032],
    // Half of the runs end on the first send, and a quarter never do.
    ['two tries beside a crashed node', { nodes: 3, crashed: 1, maxSends: 2 }, 1, null],
  ])('matches the closed form for %s', (_, changes, median, p99) => {
    const time = measure({ fanout: 1, intervalMs: 50, trials: 40_000, ...changes } as Partial<FanoutQuery>)
    for (const [estimate, intervals] of [
      [time.median, median],
      [time.p99, p99],
    ] as const) {
      expect(estimate === null).toBe(intervals === null)
      if (estimate === null || intervals === null) continue
      const { value, low, high } = estimate
      expect(value / (50 * intervals)).toBeCloseTo(1, 1)
      expect(low).toBeLessThan(50 * intervals)
      expect(high).toBeGreaterThan(50 * intervals)
    }
    if (!('rounds' in changes)) expect(time.delivered / time.trials).toBeCloseTo(time.pAll, 1)
  })

  it('has the longest time as its median if exactly half of the runs finish', () => {
    // Two independent uniform waits take up to two intervals.
    const { median, p99 } = measure({ nodes: 3, fanout: 1, model: 'once', intervalMs: 50 })
    expect(median).toMatchObject({ value: expect.closeTo(100, -1), high: null })
    expect(p99).toBeNull()
  })

  it('uses the tabulated ranks, 40 and 61 of 100, for the 95% interval of a median', () => {
    const ranks = Array.from({ length: 100 }, (_, index) => index + 1)
    expect(estimateQuantile(ranks, 0.5, 0.05)).toEqual({ value: 50, low: 40, high: 61 })
    expect(estimateQuantile(ranks, 0.99, 0.05)).toMatchObject({ value: 99, high: null })
  })

  it.each<[Partial<FanoutQuery>, string]>([
    [{ maxSends: 1 }, 'too-rare'],
    [{ rounds: 5, loss: 1 }, 'too-rare'],
    [{ rounds: 5, trials: 99 }, 'too-few'],
    [{ rounds: 5, loss: 0.999999 }, 'too-costly'],
    [{ maxSends: 20, nodes: 1e9 }, 'too-costly'],
  ])('is withheld for %o: %s', (changes, kind) => {
    expect(calculate({ intervalMs: 200, ...changes }).time?.kind).toBe(kind)
  })

  it.each([
    [30, 8, 440],
    [99, 8, 629],
    [100, 12, 651],
  ])('is within 15%% of real memberlist on %i nodes, as the guide shows', (nodes, sends, realMs) => {
    const { median, pAll } = measure({ nodes, ...getMemberlistDefaults(nodes) })
    const error = Number(median?.value) / realMs - 1
    expect(Math.abs(error)).toBeLessThan(0.15)
    const guide = readFileSync(new URL('../../../docs/grading.md', import.meta.url), 'utf8')
    expect(guide.split('\n').find((line) => line.startsWith(`| ${nodes} | ${sends} |`))).toContain(
      `| ${(100 * pAll).toFixed(2)}% | ${realMs} ms | ${Math.round(Number(median?.value))} ms (+${Math.round(100 * error)}%) |`,
    )
  })
})

it('cancels a calculation that would take hours', async () => {
  const controller = new AbortController()
  const results = calculateInWorker({ ...defaults, nodes: 1e5, rounds: 20, trials: 1e7 }, controller.signal)
  controller.abort('canceled')
  await expect(results).rejects.toBe('canceled')
})
