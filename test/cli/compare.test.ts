import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeAll, describe, expect, it } from 'vitest'
import { readCodeBlock } from '../package/docs.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'

const repository = fileURLToPath(new URL('../..', import.meta.url))

async function compare(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runWorkbench(['compare', ...args])
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return stdout
}

type ComparisonJson = {
  slug: string
  title: string
  seed: number
  contenders: { name: string; program: string }[]
  trials: {
    name: string
    figures: { id: string }[]
    results: { contender: string; [id: string]: number | string | null }[]
  }[]
}

const runJson = async (...args: string[]): Promise<ComparisonJson[]> =>
  JSON.parse(await compare(...args, '--json'))
const findResult = (comparison: ComparisonJson | undefined, trial: string, contender: string) =>
  comparison?.trials
    .find(({ name }) => name === trial)
    ?.results.find((result) => result.contender === contender)

describe('workbench compare', () => {
  let comparisons: ComparisonJson[] = []
  let text = ''

  beforeAll(async () => {
    comparisons = await runJson('--all')
    text = await compare('spreading', 'push-pull')
  })

  it("runs every comparison, and every contender's program exists", () => {
    const files = readdirSync(path.join(repository, 'exercises', 'study', 'comparisons'))
    expect(comparisons.map(({ slug }, index) => `${index + 1}-${slug}.ts`).sort()).toEqual(files.sort())
    for (const { program } of comparisons.flatMap(({ contenders }) => contenders))
      expect(existsSync(path.join(repository, program)), program).toBe(true)
  })

  it('lists every comparison in its help', async () => {
    const help = await compare('--help')
    for (const { slug } of comparisons) expect(help).toMatch(new RegExp(`[\\s,]${slug}\\b`))
  })

  it('reports every metric for every contender', () => {
    for (const { contenders, trials } of comparisons) {
      for (const { figures, results } of trials) {
        expect(results.map(({ contender }) => contender)).toEqual(contenders.map(({ name }) => name))
        const ids = ['contender', ...figures.map(({ id }) => id)]
        for (const result of results) expect(Object.keys(result)).toEqual(ids)
      }
    }
  })

  it('counts 2E − (n − 1) messages for flooding and n − 1 for a tree', () => {
    const [spreading] = comparisons
    expect(findResult(spreading, 'calm', 'flood')?.messagesPerValue).toBe(2 * 40 - 24)
    expect(findResult(spreading, 'calm', 'tree')?.messagesPerValue).toBe(24)
  })

  it('reaches the predicted 84.55% of 25 nodes when forwarding once with fanout 2', () => {
    const forwarding = comparisons.find(({ slug }) => slug === 'forwarding')
    const missing = Number(findResult(forwarding, 'calm', 'once to 2')?.copiesMissing)
    const copies = 60 * 25
    // Coverage varies by about 2 nodes per broadcast, so the mean of 60 is within a few percent.
    expect(Math.abs(missing / copies - (1 - 0.8455))).toBeLessThan(0.04)
    expect(findResult(forwarding, 'calm', 'forever')?.valuesLost).toBe(0)
  })

  it('shows that only designs that retransmit survive a partition', () => {
    const [spreading] = comparisons
    for (const name of ['flood', 'tree']) {
      expect(findResult(spreading, 'partition', name)).toMatchObject({ equalAgainMs: null })
      expect(findResult(spreading, 'partition', name)?.valuesLost).toBeGreaterThan(0)
    }
    for (const name of ['gossip', 'hybrid']) {
      expect(findResult(spreading, 'partition', name)).toMatchObject({ valuesLost: 0 })
    }
  })

  it('shows that digests save bandwidth when replicas are in sync', () => {
    const antiEntropy = comparisons.find(({ slug }) => slug === 'anti-entropy')
    const idleBytes = (name: string) => Number(findResult(antiEntropy, 'few', name)?.idleBytesPerNodeSecond)
    expect(idleBytes('digest')).toBeLessThan(idleBytes('full state') / 4)
    expect(idleBytes('buckets')).toBeLessThan(idleBytes('full state') / 4)
  })

  it('shows how each CRDT set handles removals', () => {
    const sets = comparisons.find(({ slug }) => slug === 'crdt-sets')
    const sequentialResult = (name: string) => {
      const result = findResult(sets, 'in-turn', name)
      return { stillThere: result?.stillThere, gone: result?.gone }
    }
    expect(sequentialResult('G-Set')).toEqual({ stillThere: 5, gone: 0 })
    expect(sequentialResult('2P-Set')).toEqual({ stillThere: 0, gone: 5 })
    expect(sequentialResult('LWW-set')).toEqual({ stillThere: 0, gone: 0 })
    expect(sequentialResult('OR-set')).toEqual({ stillThere: 0, gone: 0 })
    expect(findResult(sets, 'at-once', '2P-Set')?.gone).toBe(10)
    expect(findResult(sets, 'at-once', 'LWW-set')?.gone).toBeGreaterThan(0)
    expect(findResult(sets, 'at-once', 'OR-set')?.gone).toBe(0)
  })

  it('shows that LWW loses writes while version vectors keep siblings', () => {
    const versions = comparisons.find(({ slug }) => slug === 'lww-vv')
    for (const trial of ['eight', 'skewed']) {
      expect(findResult(versions, trial, 'last writer wins')?.writesLost).toBeGreaterThan(0)
      expect(findResult(versions, trial, 'last writer wins')?.valuesToSettle).toBe(1)
      expect(findResult(versions, trial, 'version vectors')?.writesLost).toBe(0)
      expect(findResult(versions, trial, 'version vectors')?.valuesToSettle).toBeGreaterThan(1)
    }
  })

  it('is deterministic', async () => {
    expect(await runJson('push-pull')).toEqual(comparisons.filter(({ slug }) => slug === 'push-pull'))
  })

  it('shows that a CRDT set oversells during a partition, unlike quorums and escrow', () => {
    const seats = comparisons.find(({ slug }) => slug === 'seats')
    const [set, majority, escrow] = ['set', 'majority', 'escrow'].map((name) =>
      findResult(seats, 'cut', name),
    )
    expect(set?.soldTooMany).toBeGreaterThan(0)
    expect([majority?.soldTooMany, escrow?.soldTooMany]).toEqual([0, 0])
    expect(escrow?.refusedInVain).toBeLessThan(Number(majority?.refusedInVain))
  })

  it('prints tables within 80 columns', () => {
    const lines = text.split('\n')
    expect(text).toMatch(/\n {2}push +\d/)
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80)
  })

  it('matches the sample output in the experiments guide', () => {
    expect(text).toContain(readCodeBlock('docs/experiments.md', 'text'))
  })

  it('only lists the comparisons when given no arguments', async () => {
    const { code, stdout, stderr } = await runWorkbench(['compare'])
    expect(code).toBe(0)
    for (const { slug, title, contenders, trials } of comparisons) {
      expect(stdout).toContain(`${slug}: ${title}\n`)
      expect(stdout).toMatch(new RegExp(`${contenders.length} programs\\D+${trials.length} `))
    }
    expect(stdout).not.toMatch(/\n {2}push +\d/)
    expect(Math.max(...stdout.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80)
    expect(stderr).toMatch(/npx workbench compare spreading\n.*: npx workbench compare --all\n$/)
  })

  it('rejects names combined with --all', () => expectUsageError('compare lww-vv --all', 'names-and-all'))

  it('suggests a correction for a typo', async () => {
    expect(await expectUsageError('compare puhs-pull', 'unknown-comparison')).toContain('push-pull?')
  })
})
