import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import {
  buildStorePlan,
  createKvStore,
  isolateN3,
  type KvStoreOverrides,
  readKey,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'

const findEvidence = createEvidenceFinder(grader)

const runStore = (
  overrides: KvStoreOverrides,
  operations: Plan['operations'],
  planOverrides: Partial<Plan> = {},
) => simulateProgram(createKvStore(overrides), buildStorePlan(operations, planOverrides))
const tied = [write(1000, 'n1', 'x', 1001), write(1000, 'n2', 'x', 1002)]
const staggered = [write(1000, 'n1', 'x', 1001), write(1005, 'n2', 'x', 1002)]
const partitioned = { faults: isolateN3(500, 2000) }
const noTieBreaker: KvStoreOverrides = { wins: (incoming, stored) => incoming.at > stored.at }

describe('tie-keeps-own', () => {
  it('is detected when two nodes each keep their own tied write', () => {
    expect(findEvidence('tie-keeps-own', runStore(noTieBreaker, tied))).toBeDefined()
  })

  it('is not detected unless ties alone explain the divergence', () => {
    expect(
      findEvidence('tie-keeps-own', runStore({ ...noTieBreaker, selectPeers: () => [] }, tied)),
    ).toBeUndefined()
    expect(findEvidence('tie-keeps-own', runStore({ wins: () => false }, staggered))).toBeUndefined()
    expect(findEvidence('tie-keeps-own', runStore({}, tied))).toBeUndefined()
    const mixed = [...tied, write(2000, 'n1', 'y', 1), write(2005, 'n2', 'y', 2)]
    expect(findEvidence('tie-keeps-own', runStore({ wins: () => false }, mixed))).toBeUndefined()
  })
})

describe('arrival-order-wins', () => {
  it('is detected when two nodes swap values', () => {
    expect(findEvidence('arrival-order-wins', runStore({ wins: () => true }, staggered))).toBeDefined()
  })

  it('is not detected with a consistent order, or when a client rewrites an old value', () => {
    expect(findEvidence('arrival-order-wins', runStore({}, [...staggered, ...tied]))).toBeUndefined()
    const rewritten = [...staggered, write(1500, 'n1', 'x', 1001)]
    expect(findEvidence('arrival-order-wins', runStore({ selectPeers: () => [] }, rewritten))).toBeUndefined()
    const lowestWins: KvStoreOverrides = {
      wins: (incoming, stored) => Number(incoming.value) < Number(stored.value),
    }
    expect(findEvidence('arrival-order-wins', runStore(lowestWins, rewritten))).toBeUndefined()
  })
})

describe('never-converges', () => {
  it('is detected when a dropped write is never resent', () => {
    expect(findEvidence('never-converges', runStore({}, staggered.slice(0, 1), partitioned))).toBeDefined()
  })

  it('is not detected when the write is resent, or delivered and rejected', () => {
    expect(
      findEvidence('never-converges', runStore({ resendAfterMs: 3000 }, staggered, partitioned)),
    ).toBeUndefined()
    expect(findEvidence('never-converges', runStore(noTieBreaker, tied))).toBeUndefined()
    const neverReplaces: KvStoreOverrides = {
      wins: () => false,
      selectPeers: (node) => node.peers.slice(0, 1),
    }
    expect(findEvidence('never-converges', runStore(neverReplaces, staggered))).toBeUndefined()
  })

  it('is not detected if replicas changed shortly before the end', () => {
    expect(
      findEvidence('never-converges', runStore({}, staggered, { ...partitioned, until: 4000 })),
    ).toBeUndefined()
  })
})

describe('falsy-is-missing', () => {
  const dropsZero: KvStoreOverrides = { shouldStore: (key) => key !== 'zero' }
  const operations = [write(100, 'n1', 'zero', 0), readKey(200, 'n1', 'zero')]

  it('is detected when a read misses a written 0', () => {
    expect(findEvidence('falsy-is-missing', runStore(dropsZero, operations))).toBeDefined()
  })

  it('is not detected when truthy values are missing too', () => {
    const withTruthy = [...operations, write(300, 'n1', 'one', 1), readKey(400, 'n1', 'one')]
    expect(
      findEvidence('falsy-is-missing', runStore({ shouldStore: () => false }, withTruthy)),
    ).toBeUndefined()
    expect(findEvidence('falsy-is-missing', runStore({}, withTruthy))).toBeUndefined()
  })
})

describe('keys-in-an-object', () => {
  const reads = [readKey(100, 'n1', 'plain'), readKey(110, 'n1', 'constructor')]
  const returnDefault = (stored: object | undefined) =>
    stored === undefined ? { type: 'bench_read_ok', value: 1 } : undefined

  it('is detected when a read returns an inherited property', () => {
    const main = (node: Node) => {
      const stored: { [key: string]: unknown } = {}
      node.on('bench_read', ({ key }) => {
        if (!stored[key]) throw node.error(20, 'no such key')
        return { type: 'bench_read_ok', value: typeof stored[key] }
      })
    }
    expect(findEvidence('keys-in-an-object', simulateProgram(main, buildStorePlan(reads)))).toBeDefined()
  })

  it('is detected when a write to "__proto__" is lost', () => {
    const operations = [...reads, write(200, 'n1', '__proto__', 7), readKey(300, 'n1', '__proto__')]
    expect(
      findEvidence('keys-in-an-object', runStore({ shouldStore: (key) => key !== '__proto__' }, operations)),
    ).toBeDefined()
    expect(findEvidence('keys-in-an-object', runStore({}, operations))).toBeUndefined()
  })

  it('is detected when sending a "__proto__" entry throws', () => {
    const main = (node: Node) => {
      node.on('bench_read', () => {
        throw node.error(20, 'no such key')
      })
      node.on('bench_write', ({ key, value }) => {
        const entries: { [key: string]: unknown } = {}
        entries[key] = value
        node.send('n2', { type: 'gossip', entries })
        return { type: 'bench_write_ok', write_id: 1 }
      })
    }
    const operations = [...reads, write(200, 'n1', '__proto__', { a: 1 })]
    expect(findEvidence('keys-in-an-object', simulateProgram(main, buildStorePlan(operations)))).toBeDefined()
  })

  it('is not detected when an unrelated write throws at the time of the read', () => {
    const main = (node: Node) => {
      node.on('bench_read', () => {
        throw node.error(20, 'no such key')
      })
      node.on('bench_write', () => {
        throw new TypeError('undefined has no fields')
      })
    }
    const operations = [...reads, write(110, 'n1', 'x', 1)]
    expect(
      findEvidence('keys-in-an-object', simulateProgram(main, buildStorePlan(operations))),
    ).toBeUndefined()
  })

  it('is not detected when every missing key returns a value', () => {
    expect(
      findEvidence('keys-in-an-object', runStore({ overrideRead: returnDefault }, reads)),
    ).toBeUndefined()
  })
})
