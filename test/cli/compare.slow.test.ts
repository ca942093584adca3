import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { pairwise } from '../../lib/common/collections.ts'
import type { MetricEstimate } from '../../lib/demos/compare/comparison.ts'
import { loadComparisons } from '../../lib/demos/compare/load.ts'
import { renderDecision } from '../../lib/render/pictures/comparison/decision.ts'
import { repository } from '../package/npm.ts'
import { plainStyle } from '../render/style.ts'
import { expectSuccess, runJson, runWorkbench } from './in-process.ts'
import { measureWidth } from './workbench.ts'

type ComparisonJson = {
  slug: string
  title: string
  seed: number
  runs?: number
  contenders: { name: string; program: string }[]
  trials: {
    name: string
    metrics: { id: string }[]
    results: { contender: string; [id: string]: number | string | null }[]
    estimates?: Record<'residue' | 'traffic' | 'meanDelay' | 'maxDelay', MetricEstimate>[]
  }[]
}

describe('workbench compare', () => {
  let comparisons: ComparisonJson[] = []
  let text = ''
  const findResult = (comparison: string, trial: string, contender: string) =>
    comparisons
      .find(({ slug }) => slug === comparison)
      ?.trials.find(({ name }) => name === trial)
      ?.results.find((result) => result.contender === contender)

  beforeAll(async () => {
    comparisons = await runJson('compare --all')
    text = await expectSuccess('compare lww-vv push-pull')
  }, 480_000)

  it("runs every comparison, and every contender's program exists", () => {
    const files = readdirSync(path.join(repository, 'exercises', 'study', 'comparisons'))
    expect(comparisons.map(({ slug }, index) => `${index + 1}-${slug}.ts`).sort()).toEqual(files.sort())
    for (const { program } of comparisons.flatMap(({ contenders }) => contenders))
      expect(existsSync(path.join(repository, program)), program).toBe(true)
  })

  it('lists every comparison in its help', async () => {
    const help = await expectSuccess('compare --help')
    for (const { slug } of comparisons) expect(help).toMatch(new RegExp(`[\\s,]${slug}\\b`))
  })

  it('reports every metric for every contender', () => {
    for (const { contenders, trials } of comparisons) {
      for (const { metrics, results } of trials) {
        expect(results.map(({ contender }) => contender)).toEqual(contenders.map(({ name }) => name))
        const ids = ['contender', ...metrics.map(({ id }) => id)]
        for (const result of results) expect(Object.keys(result)).toEqual(ids)
      }
    }
  })

  it('counts 2E − (n − 1) messages for flooding and n − 1 for a tree', () => {
    expect(findResult('spreading', 'fault-free', 'flood')?.messagesPerValue).toBe(2 * 40 - 24)
    expect(findResult('spreading', 'fault-free', 'tree')?.messagesPerValue).toBe(24)
  })

  it('reaches the predicted 84.55% of 25 nodes when forwarding once with fanout 2', () => {
    const missing = Number(findResult('forwarding', 'fault-free', 'once to 2')?.copiesMissing)
    const copies = 60 * 25
    // Coverage varies by about 2 nodes per broadcast, so the mean of 60 is within a few percent.
    expect(Math.abs(missing / copies - (1 - 0.8455))).toBeLessThan(0.04)
    expect(findResult('forwarding', 'fault-free', 'forever')?.valuesLost).toBe(0)
  })

  it('shows that only designs that retransmit survive a partition', () => {
    for (const name of ['flood', 'tree']) {
      expect(findResult('spreading', 'partition', name)).toMatchObject({ equalAgainMs: null })
      expect(findResult('spreading', 'partition', name)?.valuesLost).toBeGreaterThan(0)
    }
    for (const name of ['gossip', 'hybrid']) {
      expect(findResult('spreading', 'partition', name)).toMatchObject({ valuesLost: 0 })
    }
  })

  it('shows that digests save bandwidth when replicas are in sync', () => {
    const idleBytes = (name: string) =>
      Number(findResult('anti-entropy', 'small-difference', name)?.idleBytesPerNodeSecond)
    expect(idleBytes('digest')).toBeLessThan(idleBytes('full state') / 4)
    expect(idleBytes('buckets')).toBe(idleBytes('digest'))
  })

  it('changes only the clocks when it adds skew, so version vectors keep the same siblings', () => {
    const countSiblings = (trial: string) => findResult('lww-vv', trial, 'version vectors')?.valuesToSettle
    expect(countSiblings('eight')).toBeGreaterThan(1)
    expect(countSiblings('skewed')).toBe(countSiblings('eight'))
  })

  it('shows that push-pull refills a restarted node fastest, wherever in a round it restarts', () => {
    const catchUpMs = (name: string) => Number(findResult('push-pull', 'restart', name)?.catchUpMs)
    expect(catchUpMs('push-pull')).toBeLessThan(Math.min(catchUpMs('push'), catchUpMs('pull')))
    expect(catchUpMs('push')).toBeGreaterThan(50)
  })

  it('shows how each CRDT set handles removals', () => {
    const sequentialResult = (name: string) => findResult('crdt-sets', 'sequential', name)
    expect(sequentialResult('G-Set')).toMatchObject({ stillThere: 5, gone: 0 })
    expect(sequentialResult('2P-Set')).toMatchObject({ stillThere: 0, gone: 5 })
    expect(sequentialResult('LWW-set')).toMatchObject({ stillThere: 0, gone: 0 })
    expect(sequentialResult('OR-set')).toMatchObject({ stillThere: 0, gone: 0 })
    expect(findResult('crdt-sets', 'concurrent', '2P-Set')?.gone).toBe(10)
    expect(findResult('crdt-sets', 'concurrent', 'LWW-set')?.gone).toBeGreaterThan(0)
    expect(findResult('crdt-sets', 'concurrent', 'OR-set')?.gone).toBe(0)
  })

  it('shows that LWW loses writes while version vectors keep siblings', () => {
    for (const trial of ['eight', 'skewed']) {
      expect(findResult('lww-vv', trial, 'last writer wins')?.writesLost).toBeGreaterThan(0)
      expect(findResult('lww-vv', trial, 'last writer wins')?.valuesToSettle).toBe(1)
      expect(findResult('lww-vv', trial, 'version vectors')?.writesLost).toBe(0)
      expect(findResult('lww-vv', trial, 'version vectors')?.valuesToSettle).toBeGreaterThan(1)
    }
  })

  it('reproduces the residue, traffic and t_last of Demers et al.', () => {
    const estimates = comparisons
      .flatMap(({ trials }) => trials.flatMap((trial) => trial.estimates ?? []))
      .flatMap(({ residue, traffic, maxDelay }) => [residue, traffic, maxDelay])
    expect(estimates).toHaveLength(18)
    expect(estimates.filter(({ differs }) => differs)).toEqual([])
    // Wide intervals would match anything.
    expect(findResult('demers', 'k2', 'push, feedback, counter')?.traffic).toBeCloseTo(3.3, 1)
    expect(findResult('demers', 'k2', 'pull, feedback, counter')?.traffic).toBeCloseTo(4.5, 1)
  })

  it("reproduces the paper's t_ave for pull", () => {
    const trials = comparisons.find(({ slug }) => slug === 'demers')?.trials
    expect(trials?.map(({ estimates }) => estimates?.at(-1)?.meanDelay)).toMatchObject([
      { published: '9.97', differs: false },
      { published: '10.07', differs: false },
    ])
  })

  describe('an explanation rests on a result', () => {
    const select = (comparison: string, trial: string, id: string, ...names: string[]) =>
      names.map((name) => Number(findResult(comparison, trial, name)?.[id]))
    const expectAscending = (values: number[]) => {
      for (const [lower, higher] of pairwise(values)) expect(lower).toBeLessThan(higher)
    }

    it("the tree's longest path has 5 hops, and the grid's has 8", () => {
      expect(select('spreading', 'fault-free', 'maxMs', 'tree', 'flood')).toEqual([50, 80])
    })

    it.each([
      ['spreading', 'fault-free', 'medianMs', ['tree', 'flood', 'gossip']],
      ['spreading', 'restart', 'catchUpMs', ['gossip', 'hybrid']],
      ['spreading', 'partition', 'equalAgainMs', ['gossip', 'hybrid']],
      ['push-pull', 'fault-free', 'medianMs', ['push-pull', 'pull', 'push']],
      ['push-pull', 'loss', 'medianMs', ['push-pull', 'push', 'pull']],
      ['push-pull', 'restart', 'catchUpMs', ['push-pull', 'push', 'pull']],
      ['anti-entropy', 'small-difference', 'bytesUntilEqual', ['buckets', 'digest', 'full state']],
      ['forwarding', 'fault-free', 'valuesLost', ['forever', 'once to 5', 'once to 2']],
      ['forwarding', 'fault-free', 'messagesPerValue', ['forever', 'once to 2', 'once to 5']],
      ['forwarding', 'fault-free', 'bytesPerValue', ['once to 2', 'once to 5', 'forever']],
      ['registry', 'fault-free', 'medianMs', ['registry', 'gossip']],
      ['registry', 'crash', 'valuesLost', ['gossip', 'registry']],
      ['registry', 'partition', 'equalAgainMs', ['gossip', 'registry']],
      ['crdt-sets', 'sequential', 'bytesPerMessage', ['2P-Set', 'OR-set', 'LWW-set']],
      ['seats', 'fault-free', 'meanWaitMs', ['G-Counter', 'escrow', 'majority']],
    ])('in %s, %s, %s rises through %j', (comparison, trial, id, names) => {
      expectAscending(select(comparison, trial, id, ...names))
    })

    it.each([
      ['forwarding', 'once to 5', 'copiesMissing', ['fault-free', 'loss']],
      ['lww-vv', 'last writer wins', 'writesLost', ['two', 'eight']],
      ['lww-vv', 'version vectors', 'bytesPerMessage', ['two', 'eight']],
    ])('in %s, %s has more %s in the second of %j', (comparison, name, id, trials) => {
      expectAscending(trials.flatMap((trial) => select(comparison, trial, id, name)))
    })

    it('buckets save less when more values differ', () => {
      const shares = ['small-difference', 'partition'].map((trial) => {
        const [buckets = 0, digest = 0] = select(
          'anti-entropy',
          trial,
          'bytesUntilEqual',
          'buckets',
          'digest',
        )
        return buckets / digest
      })
      expectAscending(shares)
    })

    it('push leaves a residue of about exp(-traffic), and pull less than that', () => {
      const divideByRule = (name: string) => {
        const { residue, traffic } = findResult('demers', 'k2', name) ?? { residue: 0, traffic: 0 }
        return Number(residue) / Math.exp(-Number(traffic))
      }
      expect(divideByRule('push, feedback, counter')).toBeCloseTo(1, 0)
      expect(divideByRule('push, blind, coin')).toBeCloseTo(1, 0)
      expect(divideByRule('pull, feedback, counter')).toBeLessThan(0.5)
    })
  })

  it('fits each decision on one screen', async () => {
    for (const comparison of await loadComparisons(repository))
      expect(renderDecision(comparison, plainStyle(80)).length, comparison.slug).toBeLessThan(24)
  })

  it('is deterministic', async () => {
    expect(await runJson('compare push-pull')).toEqual(comparisons.filter(({ slug }) => slug === 'push-pull'))
  })

  it('shows that a G-Counter oversells during a partition, unlike quorums and escrow', () => {
    const [counter, majority, escrow] = ['G-Counter', 'majority', 'escrow'].map((name) =>
      findResult('seats', 'partition', name),
    )
    expect(counter?.oversold).toBeGreaterThan(0)
    expect([majority?.oversold, escrow?.oversold]).toEqual([0, 0])
    expect(escrow?.rejectedEarly).toBeLessThan(Number(majority?.rejectedEarly))
  })

  it('shows that a higher φ threshold is slower but has fewer false alarms, and that loss slows detection', () => {
    const [low, middle, high] = ['φ > 1', 'φ > 3', 'φ > 8'].map((name) => findResult('phi', 'no-loss', name))
    // φ is linear in the silence, so the extra waits are in proportion to the extra thresholds.
    const extraMs = (result: typeof low) => Number(result?.detectionMs) - Number(low?.detectionMs)
    expect(extraMs(high) / extraMs(middle)).toBeCloseTo((8 - 1) / (3 - 1), 1)
    expect(low?.falseAlarmsPerThousand).toBeGreaterThan(Number(high?.falseAlarmsPerThousand))
    expect(findResult('phi', 'loss', 'φ > 3')?.detectionMs).toBeGreaterThan(1.5 * Number(middle?.detectionMs))
  })

  it('prints tables within 80 columns', () => {
    expect(text).toContain(comparisons.find(({ slug }) => slug === 'lww-vv')?.title)
    expect(text).toMatch(/\n {2}push +\d/)
    expect(measureWidth(text)).toBeLessThanOrEqual(80)
  })

  it('only lists the comparisons when given no arguments', async () => {
    const { code, stdout, stderr } = await runWorkbench('compare')
    expect(code).toBe(0)
    for (const { slug, title, contenders, trials, runs = 1 } of comparisons) {
      expect(stdout).toContain(`${slug}: ${title}\n`)
      expect(stdout).toMatch(new RegExp(`${contenders.length} programs\\D+${trials.length * runs} `))
    }
    expect(stdout).not.toMatch(/\n {2}push +\d/)
    expect(measureWidth(stdout)).toBeLessThanOrEqual(80)
    expect(stderr).toMatch(/npx workbench compare spreading\n.*: npx workbench compare --all\n.* --mine\n$/)
  })
})
