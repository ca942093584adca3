import { expect, it } from 'vitest'
import { defaultRaceConfig, fastClockNode, replicaForClient } from '../../../lib/demos/lww/config.ts'
import { planRace } from '../../../lib/demos/lww/race.ts'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'

it('puts the fast clock on the last replica that receives writes', () => {
  for (const clients of [1, 2, 3, 5])
    for (const replicas of [2, 3, 5]) {
      const targets = Array.from({ length: clients }, (_, client) => replicaForClient(client, replicas))
      expect(fastClockNode({ clients, replicas })).toBe(
        nodeIds(replicas).findLast((id) => targets.includes(id)),
      )
    }
})

it('skews only one clock', () => {
  const { plan } = planRace({ ...defaultRaceConfig, clients: 2, replicas: 3, skewMs: 700 }, 'lww')
  expect(plan.skew).toEqual({ n2: 700 })
})
