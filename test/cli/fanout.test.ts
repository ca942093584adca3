import { expect, it } from 'vitest'
import { expectSuccess, expectUsageError, runJson, runWorkbench } from './in-process.ts'

it('prints the documented JSON fields', async () => {
  const result = await runJson('fanout --nodes 25 --target 0.99 --rounds 5')
  expect(Object.keys(result).join(' ')).toBe(
    'nodes target rounds loss crashed model method promise minFanout table',
  )
  expect(result).toMatchObject({
    nodes: 25,
    target: 0.99,
    rounds: 5,
    loss: 0,
    crashed: 0,
    model: 'forever',
  })
  expect(result).toMatchObject({ method: 'exact', promise: { pAll: 1e-10, pMiss: 1e-10 }, minFanout: 3 })
  expect(result.table.map((row: { fanout: number }) => row.fanout)).toEqual([1, 2, 3, 4, 5])
  expect(result.table[2]).toEqual({
    fanout: 3,
    pAll: expect.closeTo(0.994726, 6),
    pMiss: expect.closeTo(1 - 0.9947261780525554, 12),
    coverage: expect.closeTo(0.999788, 6),
    messages: expect.closeTo(195.7, 1),
    independent: expect.closeTo((1 - 3 / 24) ** 5, 12),
  })
})

it('reads arguments and formulas, and shows what a formula gave', async () => {
  const { stdout, stderr } = await runWorkbench('min-fanout 1e2 99.9% --fanout ceil(log(N))+2 --json')
  expect(JSON.parse(stdout)).toMatchObject({ nodes: 100, target: 0.999, fanout: 7 })
  expect(stderr).toContain('--fanout ceil(log(N))+2 = 7')
})

it.each([
  ['100 99% --target 0.9', 'given-twice'],
  ['100 --fanout ceil(', 'invalid-number'],
  ['100 1e-17', 'invalid-number'],
  ['100 0', 'invalid-number'],
  ['N+1', 'invalid-number'],
])('rejects "%s" in one line', async (args, error) => {
  await expectUsageError(`fanout ${args}`, error)
})

it('assumes a deadline of five hops, each with its latency', async () => {
  const result = await runWorkbench('fanout 2 --interval 50ms --latency 0.3s --trials 100 --json')
  expect(JSON.parse(result.stdout)).toMatchObject({ deadlineMs: 5 * (50 + 300), minFanout: 1 })
})

// Each round misses the only peer with probability 1/2, and 2^-7 is the first power below 1%.
it('shows the rounds that a small fanout needs, if it assumed the rounds', async () => {
  const { stdout } = await runWorkbench('fanout 2 --loss 50%')
  expect(stdout).toContain('With 7 rounds instead of 5, K = 1 is enough.')
  expect(await expectSuccess('fanout 2 99% --loss 50% --rounds 5')).not.toContain('instead of')
})
