import { describe, expect, it } from 'vitest'
import { checkPartitionStatus } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/block-status.ts'
import { createProgram, type ProgramOverrides, partition, simulate, status } from './fixtures.ts'

const operations = [status(500, 'n1'), partition(1000, 'n1', 'n3', 'n2'), status(1500, 'n1')]
const check = (overrides: ProgramOverrides) =>
  checkPartitionStatus(simulate(createProgram(overrides), operations))

describe('checkPartitionStatus', () => {
  it.each(['n2 n3', 'n3 n2'])('accepts peers in any order: %s', (names) => {
    const reportBlocked = ({ blocked }: { blocked: Set<string> }) =>
      names.split(' ').filter((name) => blocked.has(name))
    expect(check({ reportBlocked })).toEqual({ kind: 'holds' })
  })

  it('rejects a missing or duplicated peer', () => {
    const truncated = { reportBlocked: ({ blocked }: { blocked: Set<string> }) => [...blocked].slice(0, 1) }
    expect(check(truncated)).toMatchObject({ expected: ['n2', 'n3'], actual: ['n3'] })
    const duplicated = { reportBlocked: ({ blocked }: { blocked: Set<string> }) => [...blocked, ...blocked] }
    expect(check(duplicated)).toMatchObject({
      reason: 'wrong-blocked-list',
      actual: ['n3', 'n2', 'n3', 'n2'],
    })
  })

  it('rejects a peer that no client asked to block', () => {
    expect(check({ reportBlocked: () => ['n2'] })).toMatchObject({ at: 500, expected: [], actual: ['n2'] })
  })

  it('rejects is_partitioned: false with a non-empty blocklist', () => {
    const inconsistent = { onPartition: () => {}, reportBlocked: () => ['n2', 'n3'] }
    const run = simulate(createProgram(inconsistent), operations.slice(1))
    expect(checkPartitionStatus(run)).toMatchObject({ reason: 'wrong-is-partitioned', actual: false })
  })
})
