import { expect, it } from 'vitest'
import type { OwnComparison } from '../../../../lib/demos/compare/own-programs.ts'
import { adviseOnBroadcasts, adviseOnCrdts } from '../../../../lib/ui/pictures/comparison/design-advice.ts'
import { createBroadcastRow, ownComparison } from '../../own-comparison.ts'

const advise = (...broadcasts: OwnComparison['broadcasts']) =>
  adviseOnBroadcasts({ ...ownComparison, broadcasts }).map(({ need, use }) => `${need}: ${use}`)

const tree = createBroadcastRow('1.2 tree', 15, 60, { crash: 0.3 })

it('recommends programs by their figures, whatever their task', () => {
  const others = [
    createBroadcastRow('1.1 a', 30, 2000),
    createBroadcastRow('2.4 b', 300, 10),
    createBroadcastRow('3.1 c', 40, 50),
  ]
  expect(advise(tree, ...others)).toEqual([
    'few messages, and nothing fails: 1.2 tree',
    'few messages, despite faults: 1.1 a',
    'low latency, despite faults: 2.4 b',
    'a balance of the two, despite faults: 3.1 c',
  ])
})

it('names the programs that are nearly as good', () => {
  expect(advise(createBroadcastRow('1.3 a', 30, 100), createBroadcastRow('2.3 b', 31, 104))).toEqual([
    'few messages and low latency, despite faults: 1.3 a (close: 2.3)',
  ])
})

it('claims no ranking for a single program, and admits that none survives faults', () => {
  expect(advise(tree)).toEqual([
    'every value delivered, and nothing fails: 1.2 tree',
    'to survive faults: none of these',
  ])
})

it('never recommends a program that misses values without faults, or counts a stopped run as survived', () => {
  const [fast, tolerant, ...others] = adviseOnBroadcasts(ownComparison)
  expect(fast?.pay).toContain("It missed values with a crash. It didn't finish the run with a partition.")
  expect([tolerant?.use, others]).toEqual(['1.1 gossip', []])
})

it('prices each CRDT from its measurements', () => {
  expect(adviseOnCrdts(ownComparison).map(({ pay }) => pay)).toEqual([
    '5 kB per update. It ignored 5 of 5 re-adds.',
    '9 kB per update. It lost 5 of 10 concurrent updates.',
    '4 kB per update (your 4.3: 9 kB). Clients must merge the siblings.',
    'In a partition, it rejected 12 of 20 buyers with 12 seats unsold.',
  ])
})
