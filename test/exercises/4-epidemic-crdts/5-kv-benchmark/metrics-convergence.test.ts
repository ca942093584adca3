import { describe, expect, it } from 'vitest'
import { getWrites } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks.ts'
import { measureConvergence } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/debrief.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import {
  buildStorePlan,
  createKvStore,
  isolateN3,
  type KvStoreOverrides,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'

const measure = (overrides: KvStoreOverrides, operations: Plan['operations'], plan: Partial<Plan> = {}) => {
  const run = simulateProgram(createKvStore(overrides), buildStorePlan(operations, plan))
  return getWrites(run).map((write) => measureConvergence(run, write))
}

describe('a write', () => {
  it('converges when the last node has it', () => {
    expect(measure({}, [write(100, 'n1', 'x', 1)])).toEqual([10])
    expect(
      measure({}, [write(100, 'n1', 'x', 1)], { links: { 'n1>n3': { kind: 'constant', ms: 70 } } }),
    ).toEqual([70])
  })

  it('converges when the nodes that missed it have a later write', () => {
    const operations = [write(1000, 'n1', 'x', 1), write(3000, 'n1', 'x', 2)]
    expect(measure({}, operations, { faults: isolateN3(500, 2000) })).toEqual([2010, 10])
  })

  it('converges when all nodes have the final value, even from an earlier write', () => {
    const firstWins = { wins: () => false }
    const operations = [write(1000, 'n3', 'x', 1), write(1005, 'n1', 'x', 2)]
    const smallestWins = {
      wins: (incoming: { value: unknown }, current: { value: unknown }) =>
        Number(incoming.value) < Number(current.value),
    }
    expect(measure(smallestWins, operations)).toEqual([10, 5])
    expect(measure(firstWins, operations)).toEqual([10, Infinity])
  })

  it('does not converge if a node misses it and no write follows', () => {
    expect(measure({}, [write(1000, 'n1', 'x', 1)], { faults: isolateN3(500, 2000) })).toEqual([Infinity])
  })

  it('is not superseded by a write to another key', () => {
    const operations = [write(1000, 'n1', 'x', 1), write(3000, 'n1', 'y', 2)]
    expect(measure({}, operations, { faults: isolateN3(500, 2000) })).toEqual([Infinity, 10])
  })
})
