import { describe, expect, it } from 'vitest'
import { partition, partitionOneWay } from '../../../lib/rules/scenarios/partitions.ts'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { simulateProgram } from '../../support/run.ts'

const block = (name: string, from: number, to: number) =>
  partition(name, from, to, partitionOneWay(['n1'], ['n2']))

const simulatePartitions = (...faults: Fault[]) => simulateProgram(storeOnlyProgram, { faults, until: 5000 })

describe('partitions', () => {
  it('lists partitions by start time, with their links', () => {
    expect(simulatePartitions(block('a', 0, 1000), block('b', 2000, 3000)).partitions).toEqual([
      { name: 'a', from: 0, to: 1000, links: new Set(['n1>n2']) },
      { name: 'b', from: 2000, to: 3000, links: new Set(['n1>n2']) },
    ])
  })

  it('gives an unhealed partition an infinite end', () => {
    expect(simulatePartitions(block('a', 1000, 9000)).partitions[0]?.to).toBe(Number.POSITIVE_INFINITY)
  })
})

describe('active partitions', () => {
  const run = simulatePartitions(block('a', 1000, 2000))

  it.each([
    [999, undefined],
    [1000, 'a'],
    [1999, 'a'],
    [2000, undefined],
  ])('at %i ms: %s', (at, name) => {
    expect(run.partitionAt(at)?.name).toBe(name)
  })

  it('block a link only in the given direction', () => {
    expect(run.partitionAt(1500, { src: 'n1', dest: 'n2' })?.name).toBe('a')
    expect(run.partitionAt(1500, { src: 'n2', dest: 'n1' })).toBeUndefined()
  })
})

describe('healedAt', () => {
  it('returns the latest heal', () => {
    expect(simulatePartitions(block('a', 0, 3000), block('b', 1000, 2000)).healedAt).toBe(3000)
  })

  it('is undefined if there is no partition or one never heals', () => {
    expect(simulatePartitions().healedAt).toBeUndefined()
    expect(simulatePartitions(block('a', 0, 1000), block('b', 2000, 9000)).healedAt).toBeUndefined()
  })
})
