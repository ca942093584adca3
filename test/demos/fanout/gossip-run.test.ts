import { expect, it } from 'vitest'
import { sum } from '../../../lib/common/collections.ts'
import { runGossip } from '../../../lib/demos/fanout/gossip-run.ts'
import { times } from '../../../lib/rules/scenarios/sampling.ts'

const gossip = { nodes: 16, fanout: 2, loss: 0.2 }

it('has every informed node send in every round, and accounts for every message', () => {
  let informed = 0
  for (const { sends, arrivals, duplicates, drops } of runGossip(gossip, 1).rounds) {
    expect(informed).toBeLessThan(16)
    expect(sends).toBe(2 * informed)
    if (informed > 0) expect(arrivals + duplicates + drops).toBe(sends)
    informed += arrivals
  }
  expect(informed).toBe(16)
})

it('reaches as many nodes as the calculator predicts, on average', () => {
  const runs = times(200, (seed) => runGossip(gossip, seed).rounds)
  const { predictions } = runGossip(gossip, 1)
  for (const round of [1, 2, 3, 4, 5]) {
    const reached = runs.map((rounds) => sum(rounds.slice(0, round + 1).map(({ arrivals }) => arrivals)))
    const mean = sum(reached) / runs.length
    const standardError = Math.sqrt(sum(reached.map((count) => (count - mean) ** 2))) / runs.length
    const predicted = 16 - Number(predictions[round]?.missed)
    expect(Math.abs(mean - predicted)).toBeLessThan(3.5 * standardError)
  }
})
