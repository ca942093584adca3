import { expect, it } from 'vitest'
import { runJson } from './in-process.ts'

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
