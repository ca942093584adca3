import { expect, it } from 'vitest'
import { createCluster } from '../../lib/testing/main.ts'
import { programPath } from '../cli/workbench.ts'

it('a value crosses a partition only after it heals', async () => {
  const cluster = await createCluster({ task: '1.5', file: programPath('1.5', 'solution.ts') })
  await cluster.partition(['n1'])
  await cluster.request('n1', { type: 'broadcast', message: 7 })
  await cluster.advance(1000)
  expect(await cluster.request('n2', { type: 'read' })).toMatchObject({ messages: [] })
  await cluster.heal()
  await cluster.advance(5000)
  expect(await cluster.request('n2', { type: 'read' })).toMatchObject({ messages: [7] })
})
