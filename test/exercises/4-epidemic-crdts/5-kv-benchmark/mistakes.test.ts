import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import {
  buildStorePlan,
  createKvStore,
  isolateN3,
  type KvStoreOverrides,
  readKey,
  runKvStore,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'

const findEvidence = createEvidenceFinder(grader)

const createDetector = (slug: string) => (run: Run) => findEvidence(slug, run) !== undefined

const tied = [write(1000, 'n1', 'x', 1001), write(1000, 'n2', 'x', 1002)]
const staggered = [write(1000, 'n1', 'x', 1001), write(1005, 'n2', 'x', 1002)]
const partitioned = { faults: isolateN3(500, 2000) }
const noTieBreaker: KvStoreOverrides = { wins: (incoming, stored) => incoming.at > stored.at }

describe('tie-keeps-own', () => {
  const isDetected = createDetector('tie-keeps-own')

  it('is detected when two nodes each keep their own tied write', () => {
    expect(isDetected(runKvStore(noTieBreaker, tied))).toBe(true)
  })

  it('is not detected unless ties alone explain the divergence', () => {
    expect(isDetected(runKvStore({ ...noTieBreaker, selectPeers: () => [] }, tied))).toBe(false)
    expect(isDetected(runKvStore({ wins: () => false }, staggered))).toBe(false)
    expect(isDetected(runKvStore({}, tied))).toBe(false)
    const mixed = [...tied, write(2000, 'n1', 'y', 1), write(2005, 'n2', 'y', 2)]
    expect(isDetected(runKvStore({ wins: () => false }, mixed))).toBe(false)
  })
})

describe('arrival-order-wins', () => {
  const isDetected = createDetector('arrival-order-wins')

  it('is detected when two nodes swap values', () => {
    expect(isDetected(runKvStore({ wins: () => true }, staggered))).toBe(true)
  })

  it('is not detected with a consistent order, or when a client rewrites an old value', () => {
    expect(isDetected(runKvStore({}, [...staggered, ...tied]))).toBe(false)
    const rewritten = [...staggered, write(1500, 'n1', 'x', 1001)]
    expect(isDetected(runKvStore({ selectPeers: () => [] }, rewritten))).toBe(false)
    const lowestWins: KvStoreOverrides = {
      wins: (incoming, stored) => Number(incoming.value) < Number(stored.value),
    }
    expect(isDetected(runKvStore(lowestWins, rewritten))).toBe(false)
  })
})

describe('never-converges', () => {
  const isDetected = createDetector('never-converges')

  it('is detected when a dropped write is never resent', () => {
    expect(isDetected(runKvStore({}, staggered.slice(0, 1), partitioned))).toBe(true)
  })

  it('is not detected when the write is resent, or delivered and rejected', () => {
    expect(isDetected(runKvStore({ resendAfterMs: 3000 }, staggered, partitioned))).toBe(false)
    expect(isDetected(runKvStore(noTieBreaker, tied))).toBe(false)
    const neverReplaces: KvStoreOverrides = {
      wins: () => false,
      selectPeers: (node) => node.peers.slice(0, 1),
    }
    expect(isDetected(runKvStore(neverReplaces, staggered))).toBe(false)
  })

  it('is not detected if replicas changed shortly before the end', () => {
    expect(isDetected(runKvStore({}, staggered, { ...partitioned, until: 4000 }))).toBe(false)
  })
})

describe('falsy-is-missing', () => {
  const isDetected = createDetector('falsy-is-missing')
  const dropsZero: KvStoreOverrides = { shouldStore: (key) => key !== 'zero' }
  const operations = [write(100, 'n1', 'zero', 0), readKey(200, 'n1', 'zero')]

  it('is detected when a read misses a written 0', () => {
    expect(isDetected(runKvStore(dropsZero, operations))).toBe(true)
  })

  it('is not detected when truthy values are missing too', () => {
    const withTruthy = [...operations, write(300, 'n1', 'one', 1), readKey(400, 'n1', 'one')]
    expect(isDetected(runKvStore({ shouldStore: () => false }, withTruthy))).toBe(false)
    expect(isDetected(runKvStore({}, withTruthy))).toBe(false)
  })
})

describe('keys-in-an-object', () => {
  const isDetected = createDetector('keys-in-an-object')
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
    expect(isDetected(simulateProgram(main, buildStorePlan(reads)))).toBe(true)
  })

  it('is detected when a write to "__proto__" is lost', () => {
    const operations = [...reads, write(200, 'n1', '__proto__', 7), readKey(300, 'n1', '__proto__')]
    expect(isDetected(runKvStore({ shouldStore: (key) => key !== '__proto__' }, operations))).toBe(true)
    expect(isDetected(runKvStore({}, operations))).toBe(false)
  })

  it('is detected when sending a "__proto__" entry throws', () => {
    const main = (node: Node) => {
      createKvStore()(node)
      node.on('bench_write', ({ key, value }) => {
        const entries: { [key: string]: unknown } = {}
        entries[key] = value
        node.send('n2', { type: 'gossip', entries })
        return { type: 'bench_write_ok', write_id: 1 }
      })
    }
    const operations = [...reads, write(200, 'n1', '__proto__', { a: 1 })]
    expect(isDetected(simulateProgram(main, buildStorePlan(operations)))).toBe(true)
  })

  it('is not detected when an unrelated write throws at the time of the read', () => {
    const main = (node: Node) => {
      createKvStore()(node)
      node.on('bench_write', () => {
        throw new TypeError('undefined has no fields')
      })
    }
    const operations = [...reads, write(110, 'n1', 'x', 1)]
    expect(isDetected(simulateProgram(main, buildStorePlan(operations)))).toBe(false)
  })

  it('is not detected when every missing key returns a value', () => {
    expect(isDetected(runKvStore({ overrideRead: returnDefault }, reads))).toBe(false)
  })
})
