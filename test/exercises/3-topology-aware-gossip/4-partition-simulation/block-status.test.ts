import { describe, expect, it } from 'vitest'
import { statusTellsBlocks } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/block-status.ts'
import { expectFailure } from '../../../support/finding.ts'
import { type CutOffHabits, cutOff, ordered, partition, status } from './cut-off.ts'

const asked = [status(500, 'n1'), partition(1000, 'n1', 'n3', 'n2'), status(1500, 'n1')]
const judged = (habits: CutOffHabits) => statusTellsBlocks(ordered(cutOff(habits), asked))

describe('the status', () => {
  it.each(['n2 n3', 'n3 n2'])('tells the names in any order: %s', (names) => {
    const told = ({ blocked }: { blocked: Set<string> }) =>
      names.split(' ').filter((name) => blocked.has(name))
    expect(judged({ told })).toEqual({ kind: 'holds' })
  })

  it('is wrong where a name is missing or stands twice', () => {
    const first = { told: ({ blocked }: { blocked: Set<string> }) => [...blocked].slice(0, 1) }
    expect(expectFailure(judged(first)).message).toMatch(
      /should be \["n2","n3"\], in any order, and it was \["n3"\]\.$/,
    )
    const twice = { told: ({ blocked }: { blocked: Set<string> }) => [...blocked, ...blocked] }
    expect(expectFailure(judged(twice)).message).toContain('it was ["n3","n2","n3","n2"]')
  })

  it('is wrong where it tells an order that nobody gave', () => {
    expect(expectFailure(judged({ told: () => ['n2'] }))).toMatchObject({
      at: 500,
      chain: ['Nobody had told n1 to block anyone.'],
    })
  })

  it('is wrong where there is a name and "is_partitioned" denies it', () => {
    const empty = { onPartition: () => {}, told: () => ['n2', 'n3'] }
    const ran = ordered(cutOff(empty), asked.slice(1))
    expect(expectFailure(statusTellsBlocks(ran)).message).toContain(
      '"is_partitioned" should be true; it was false.',
    )
  })
})
