import { describe, expect, it } from 'vitest'
import {
  activePartitionAt,
  findPartitionOnLink,
  findPartitions,
  lastHealTime,
} from '../../../../lib/grading/checks/network/partitions.ts'
import { partitionOneWay } from '../../../../lib/grading/scenarios/partitions.ts'
import type { Fault } from '../../../../lib/simulator/trace/plan.ts'
import { storeOnlyProgram } from '../../../support/programs.ts'
import { simulateProgram } from '../../../support/run.ts'

const partition = (name: string, from: number, to: number): Fault => ({
  kind: 'partition',
  name,
  from,
  to,
  links: partitionOneWay(['n1'], ['n2']),
})
const simulatePartitions = (...faults: Fault[]) =>
  findPartitions(simulateProgram(storeOnlyProgram, { faults, until: 5000 }))

describe('findPartitions', () => {
  it('lists partitions by start time, with their links', () => {
    expect(simulatePartitions(partition('a', 0, 1000), partition('b', 2000, 3000))).toEqual([
      { name: 'a', from: 0, to: 1000, links: new Set(['n1>n2']) },
      { name: 'b', from: 2000, to: 3000, links: new Set(['n1>n2']) },
    ])
  })

  it('gives an unhealed partition an infinite end', () => {
    expect(simulatePartitions(partition('a', 1000, 9000))[0]?.to).toBe(Number.POSITIVE_INFINITY)
  })
})

describe('active partitions', () => {
  const partitions = simulatePartitions(partition('a', 1000, 2000))

  it.each([
    [999, undefined],
    [1000, 'a'],
    [1999, 'a'],
    [2000, undefined],
  ])('at %i ms: %s', (at, name) => {
    expect(activePartitionAt(partitions, at)?.name).toBe(name)
  })

  it('block a link only in the given direction', () => {
    expect(findPartitionOnLink(partitions, 'n1', 'n2', 1500)?.name).toBe('a')
    expect(findPartitionOnLink(partitions, 'n2', 'n1', 1500)).toBeUndefined()
  })
})

describe('lastHealTime', () => {
  it('returns the latest heal', () => {
    expect(lastHealTime(simulatePartitions(partition('a', 0, 3000), partition('b', 1000, 2000)))).toBe(3000)
  })

  it('is undefined if there is no partition or one never heals', () => {
    expect(lastHealTime(simulatePartitions())).toBeUndefined()
    expect(
      lastHealTime(simulatePartitions(partition('a', 0, 1000), partition('b', 2000, 9000))),
    ).toBeUndefined()
  })
})
