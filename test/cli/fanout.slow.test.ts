import { describe, expect, it } from 'vitest'
import { wilsonInterval } from '../../lib/theory/statistics/wilson-interval.ts'
import { expectSuccess, expectUsageError, runJson, runWorkbench } from './in-process.ts'
import { measureWidth } from './workbench.ts'

const fanout = (args: string) => expectSuccess(`fanout ${args}`)
const solve = (args: string) => runJson(`fanout ${args}`)

describe('workbench fanout', () => {
  it.each(['100', '1000000', '100 --interval 50 --latency 300', '99 --preset memberlist'])(
    'fits "%s" and the next prompt in 80×24',
    async (args) => {
      const { stdout, stderr } = await runWorkbench(`fanout ${args}`)
      expect((stderr + stdout).split('\n').length).toBeLessThanOrEqual(24)
      expect(measureWidth(stdout)).toBeLessThanOrEqual(80)
    },
  )

  it.each([
    ['--loss 0.1 --rounds 5', 'crashes: logistic curve.'],
    ['--crashed 2 --rounds 5', 'crashes: logistic curve.'],
    ['--loss 0.1 --solve rounds --fanout 2', 'It ignores forwarding, message loss and crashes.'],
  ])('names the estimates that ignore %s', async (args, caveat) => {
    expect((await fanout(`--nodes 25 --target 0.99 --formulas ${args}`)).replaceAll('\n', ' ')).toContain(
      caveat,
    )
  })

  it('reports the defaults it assumes', async () => {
    const [implicit, explicit] = await Promise.all([
      runWorkbench('fanout'),
      runWorkbench('fanout --nodes 25 --target 0.99 --rounds 5'),
    ])
    expect(implicit).toEqual({
      ...explicit,
      stdout: `${explicit.stdout}With 7 rounds instead of 5, K = 2 is enough.\n`,
      stderr: 'Assumed: --nodes 25 --target 0.99 --rounds 5.\n',
    })
    const { stderr } = await runWorkbench('fanout --nodes 25 --model once --target 0.9')
    expect(stderr).toBe('Assumed: --rounds inf.\n')
  })

  it('supports --model once with unlimited rounds', async () => {
    const result = await solve('--nodes 100 --target 0.99 --rounds inf --model once')
    expect(result).toMatchObject({ rounds: 'inf', model: 'once', minFanout: 9, method: 'exact' })
    expect(result.table[2]).toMatchObject({ fanout: 9, independent: 0 })
    expect(result.table[2].messages).toBeCloseTo(900, 0)
  })

  it('needs a higher fanout with message loss and crashes', async () => {
    const [healthy, faulty] = await Promise.all([
      solve('--nodes 100 --target 0.999 --rounds 6'),
      solve('--nodes 100 --target 0.999 --rounds 6 --loss 0.3 --crashed 30'),
    ])
    expect(faulty).toMatchObject({ loss: 0.3, crashed: 30 })
    expect(faulty.minFanout).toBeGreaterThan(healthy.minFanout)
  })

  it('reports error bounds for an approximate result', async () => {
    const line = '--nodes 1000000 --target 0.999 --rounds 12'
    expect(await solve(line)).toMatchObject({
      method: 'hybrid',
      promise: { pAll: 5e-6, pMiss: 1e-5 },
      minFanout: 6,
    })
  })

  it('confirms the result with a Monte Carlo simulation', async () => {
    const line = '--nodes 25 --target 0.9 --rounds 4 --trials 4000 --seed 5'
    const { trials, minFanout, table } = await solve(line)
    expect(trials).toMatchObject({ trials: 4000, fanout: minFanout, confidence: 0.99 })
    expect(wilsonInterval(trials.delivered, 4000, 0.01)).toEqual({ low: trials.low, high: trials.high })
    const { pAll } = table.find((row: { fanout: number }) => row.fanout === minFanout)
    // A correct simulation exceeds 6.2 standard errors with probability below 1e-9.
    expect(Math.abs(trials.share - pAll)).toBeLessThan(6.2 * Math.sqrt((pAll * (1 - pAll)) / 4000))
  })

  it('solves for the number of rounds', async () => {
    const result = await solve('--nodes 25 --target 0.99 --solve rounds --fanout 2')
    expect(result).toMatchObject({ fanout: 2, minRounds: 7, method: 'exact' })
    expect(result.table[6].pAll).toBeCloseTo(0.9611, 4)
    expect(result.table[6].independent).toBeCloseTo((1 - 2 / 24) ** 6, 12)
  })

  // The source informs two of its three peers. Then three senders each skip the last node with probability 1/3.
  it('evaluates a setting that is small enough to count by hand', async () => {
    const line = '--nodes 4 --fanout 2 --rounds 2'
    expect(await solve(line)).toMatchObject({
      pAll: expect.closeTo(26 / 27, 12),
      pMiss: expect.closeTo(1 / 27, 12),
      coverage: expect.closeTo(107 / 108, 12),
      messages: expect.closeTo(8, 12),
      meetsTarget: false,
    })
    const text = await fanout(`${line} --formulas`)
    expect(text).toMatch(/Not modeled.*▸ 2 +8 +96\.30% +0\.0370 +99\.07% +0\.111.*96\.30% of the time/s)
    // The binomial chain gives 8/27 + 12/27 · 26/27 + 6/27 · (8/9)² + 1/27 · 8/27.
    expect(text).toMatch(/suggests\sK\s=\s3\..*91\.08% +5\.21\n/s)
  })

  // The source picks its one live peer with probability 1/2 in each round.
  it('counts only live nodes in the coverage and the curve', async () => {
    const line = '--nodes 3 --crashed 1 --fanout 1 --solve rounds --target 0.75'
    expect((await solve(line)).table[2]).toMatchObject({ pAll: 0.75, coverage: 0.875, independent: 0.25 })
    expect(await fanout(line)).toMatch(
      /▸ 2 +75\.00% +0\.250 +87\.50%.*\n2 │.*\n {2}│ +\S+\n( {2}│█+\n){3}0 └/s,
    )
  })

  it('never rounds a possible miss to certainty', async () => {
    const text = await fanout('--nodes 5 --fanout 3 --rounds 1000 --formulas')
    expect(text).toContain('<1e-300')
    expect(text).not.toContain('100.00%')
  })

  it('lets options override a preset, which fits its fanout to a small cluster', async () => {
    expect(await solve('--nodes 2 --preset memberlist --rounds inf --interval 1')).toMatchObject({
      fanout: 1,
      maxSends: 4,
      pAll: 1,
      timeMs: { median: expect.closeTo(0.5, 1), p99: expect.closeTo(0.99, 1) },
    })
  })

  it('finds the smallest fanout for a deadline, which may be given in intervals', async () => {
    const line = '--nodes 25 --target 0.99 --interval 100'
    const result = await solve(`${line} --deadline 400`)
    expect(result).toMatchObject({ deadlineMs: 400, method: 'simulated', minFanout: 3, tooClose: false })
    const { stdout, stderr } = await runWorkbench(`fanout ${line} --rounds 4 --json`)
    expect(JSON.parse(stdout)).toEqual(result)
    expect(stderr).toContain('--deadline 400')
  })

  it('needs a larger fanout with latency', async () => {
    expect(await solve('25 --interval 110 --deadline 600 --latency 100 --fanout 3')).toMatchObject({
      latencyMs: 100,
      meetsTarget: false,
      advice: { fanout: 5 },
    })
  })

  it('has no p99 if over 1% of the runs never finish', async () => {
    const line = '200 --interval 200 --max-sends 6 --trials 300 --target 0.99 --rounds inf'
    expect(await solve(line)).toMatchObject({
      timeMs: { median: expect.any(Number), p99: null },
      timeSample: { p99: { value: null } },
    })
  })

  it('reports an unreachable target', async () => {
    const line = '--nodes 100 --target 0.99 --rounds 1 --loss 0.5'
    expect((await solve(line)).minFanout).toBeNull()
    const roundsArgs = '--nodes 100 --target 0.99 --solve rounds --fanout 3 --model once'
    expect((await solve(roundsArgs)).minRounds).toBeNull()
    expect(await fanout(roundsArgs)).toMatch(/(never|not)\D+0\.99/)
  })

  it.each([
    ['--nodes 1 --target 0.9 --rounds 3', 0],
    ['--nodes 10 --target 1 --rounds 3', 9],
    ['--nodes 10 --target 0.9 --rounds 3 --crashed 9', 1],
    ['--nodes 2 --target 0.5 --rounds 1', 1],
    ['--nodes 1 --target 1 --rounds 1 --loss 0.5', 0],
  ])('solves the edge case %s with fanout %i', async (line, expected) => {
    expect((await solve(line)).minFanout).toBe(expected)
    expect(await fanout(line)).toMatch(new RegExp(`▸ +${expected} `))
  })

  it.each([
    ['--nodes 0 --target 0.9 --rounds 3', /'0' is invalid/],
    ['--nodes 99999999999 --target 0.9 --rounds 3', /1 to 1000000000/],
    ['--nodes ten --target 0.9 --rounds 3', /'ten' is invalid/],
    ['--nodes 10 --target high --rounds 3', /'high' is invalid.* 0\.000001 to 1/],
    ['--nodes 10 --target 1.5 --rounds 3', /'1\.5' is invalid/],
    ['--nodes 10 --target 0.9 --rounds 0', /1 to 1000, or inf/],
    ['--nodes 10 --target 0.9 --rounds 2.5', /'2\.5' is invalid/],
    ['--nodes 10 --target 0.9 --rounds 3 --loss -0.1', /'-0\.1' is invalid/],
    ['--nodes 10 --crashed 10', 'nobody-alive'],
    ['--nodes 10 --target 1 --loss 0.1', 'never-certain'],
    ['--nodes 100000 --rounds 300 --loss 0.9', 'too-long'],
    ['--nodes 10 --rounds inf', 'never-ends'],
    ['--nodes 10 --model sometimes', 'no-such-model'],
    ['--nodes 10 --fanout 2 --solve fanout', 'fanout-given'],
    ['--nodes 10 --fanout 10', 'fanout-too-large'],
    ['--nodes 10 --max-sends 4 --model once', 'two-send-limits'],
    ['--nodes 10 --preset memberlist --model once', 'two-send-limits'],
    ['--nodes 10 --max-sends 4 --formulas', 'no-formulas'],
    ['--nodes 1000000 --preset memberlist --rounds 10', 'too-large-to-simulate'],
    ['--latency 100', 'no-interval'],
    ['--interval 1 --latency 101', 'latency-too-large'],
    ['--deadline 1000', 'no-interval'],
    ['--interval 200 --deadline 1000 --rounds 5', 'two-deadlines'],
    ['--interval 200 --deadline 1000 --solve rounds --fanout 2', 'deadline-given'],
    ['--interval 200 --formulas', 'no-formulas'],
    ['--nodes 1000000 --interval 200 --deadline 1000', 'too-large-to-simulate'],
    ['--nodes 10 --solve rounds', 'no-fanout'],
    ['--nodes 10 --solve rounds --fanout 10', 'fanout-too-large'],
    ['--nodes 10 --solve rounds --fanout 2 --rounds 3', 'rounds-given'],
    ['--nodes 10 --target 0.9 --solve nodes', /Allowed choices are fanout, rounds/],
    ['--nodes 9000000 --target 0.9 --rounds 20 --trials 10', 'too-many-nodes'],
    ['--nodes 1e6 --fanout 3 --max-sends 5 --trials 1e7', 'too-many-trials'],
    ['--nodes 1000 --trials 1e7', 'too-many-trials'],
  ])('rejects "%s"', async (args, error) => {
    await expectUsageError(`fanout ${args}`, error)
  })
})
