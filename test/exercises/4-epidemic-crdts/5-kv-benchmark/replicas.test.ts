import { describe, expect, it } from 'vitest'
import {
  converges,
  neverReverts,
  readsMatchStore,
  storesOnlyWrittenValues,
  writesAreVisible,
} from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import { expectFailure } from '../../../support/finding.ts'
import { isolateN3, type KvStoreOverrides, readKey, runKvStore, write } from '../../../support/kv-store.ts'

const twoWrites = [write(1000, 'n1', 'x', 1001), write(1100, 'n2', 'x', 1002)]
const partitioned = { faults: isolateN3(500, 2000) }

describe('converges', () => {
  it('accepts replicas that agree 5 s after the last write', () => {
    expect(applyRule(converges, runKvStore({}, twoWrites))).toEqual({ kind: 'holds' })
  })

  it('measures from the heal if that is later', () => {
    expect(applyRule(converges, runKvStore({ resendAfterMs: 5500 }, twoWrites, partitioned))).toEqual({
      kind: 'holds',
    })
  })

  it('is skipped without writes, or if the run is too short', () => {
    expect(applyRule(converges, runKvStore({}, [readKey(100, 'n1', 'x')])).kind).toBe('skipped')
    expect(applyRule(converges, runKvStore({}, twoWrites, { until: 3000 })).kind).toBe('skipped')
  })

  it('points at a dropped message that was never resent', () => {
    const failure = expectFailure(applyRule(converges, runKvStore({}, twoWrites, partitioned)))
    expect(failure).toMatchObject({ reason: 'not-converged', at: 7000, expected: 1002, actual: undefined })
    expect(failure.steps[1]).toMatchObject({ at: 1100, link: { from: 'n2', to: 'n3' } })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n2', to: 'n3' } })
  })

  it('points at a node that received the write but kept its own value', () => {
    const neverReplaces = { wins: () => false, resendAfterMs: 3000 }
    const operations = [write(1000, 'n3', 'x', 1003), ...twoWrites]
    const failure = expectFailure(applyRule(converges, runKvStore(neverReplaces, operations, partitioned)))
    expect(failure).toMatchObject({ reason: 'not-converged', expected: 1001, actual: 1003 })
    expect(failure.steps.slice(-2)).toMatchObject([
      { kind: 'deliver', at: 4010, link: { from: 'n1', to: 'n3' } },
      { kind: 'missing', node: 'n3' },
    ])
  })

  it('points at an overwrite that was never sent, even if the older write was stored last', () => {
    let writes = 0
    const sendsFirstWrite: KvStoreOverrides = { selectPeers: (node) => (writes++ === 0 ? node.peers : []) }
    const overwrite = [write(1000, 'n1', 'x', 1001), write(1005, 'n1', 'x', 1002)]
    const failure = expectFailure(applyRule(converges, runKvStore(sendsFirstWrite, overwrite)))
    expect(failure).toMatchObject({ expected: 1002, actual: 1001 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n1', to: 'n2' } })
  })

  it('points at a node that discarded the value', () => {
    const tiedWrites = [write(1000, 'n1', 'x', 1001), write(1000, 'n2', 'x', 1002)]
    const { steps } = expectFailure(applyRule(converges, runKvStore({ wins: () => true }, tiedWrites)))
    expect(steps.at(-1)).toMatchObject({ kind: 'forget', at: 1010, isCause: true })
  })

  it('rejects changes after the deadline', () => {
    const late = expectFailure(
      applyRule(converges, runKvStore({ resendAfterMs: 7000 }, twoWrites, partitioned)),
    )
    expect(late.reason).toBe('not-converged')
    const flapping = { wins: () => true, resendAfterMs: 8000 }
    const finding = expectFailure(applyRule(converges, runKvStore(flapping, twoWrites)))
    expect(finding).toMatchObject({ reason: 'changed-after-deadline', steps: [{ at: 9010, node: 'n2' }] })
  })
})

describe('stored values', () => {
  const check = (overrides: KvStoreOverrides, operations = twoWrites) =>
    applyRule(neverReverts, runKvStore(overrides, operations))

  it('accepts a last-writer-wins store', () => {
    expect(check({})).toEqual({ kind: 'holds' })
  })

  it('lets either of two concurrent writes win', () => {
    const lowestWins = {
      wins: (incoming: { value: unknown }, stored: { value: unknown }) =>
        Number(incoming.value) < Number(stored.value),
    }
    expect(check(lowestWins, [write(1000, 'n1', 'x', 1), write(1005, 'n2', 'x', 2)])).toEqual({
      kind: 'holds',
    })
  })

  it('rejects ending on an overwritten value', () => {
    expect(check({ wins: () => false })).toMatchObject({
      reason: 'overwritten-value-kept',
      expected: 1002,
      actual: 1001,
    })
  })

  it('rejects temporarily reverting to a replaced value', () => {
    const finding = check({ wins: () => true, resendAfterMs: 300 })
    expect(finding).toMatchObject({ reason: 'value-reverted', at: 1310, expected: 1002, actual: 1001 })
  })

  it('rejects a value that was never written', () => {
    const run = runKvStore({ overrideRead: () => ({ type: 'bench_read_ok', value: 7 }) }, twoWrites)
    expect(applyRule(storesOnlyWrittenValues, run)).toMatchObject({ reason: 'phantom-value', actual: 7 })
  })

  it('rejects losing a key on every node', () => {
    expect(check({ shouldStore: () => false })).toMatchObject({ reason: 'key-lost' })
  })
})

describe('writesAreVisible', () => {
  it('accepts visible writes', () => {
    const operations = [...twoWrites, write(1100, 'n2', 'x', 1003), write(1200, 'n2', 'y', 1)]
    expect(applyRule(writesAreVisible, runKvStore({ wins: () => true }, operations))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects a write that is acknowledged but not stored', () => {
    const finding = applyRule(writesAreVisible, runKvStore({ wins: () => false }, twoWrites))
    expect(finding).toMatchObject({ reason: 'write-not-visible', at: 1100, expected: 1002, actual: 1001 })
  })
})

describe('readsMatchStore', () => {
  const reads = [readKey(100, 'n1', 'x'), ...twoWrites, readKey(1200, 'n3', 'x')]
  const check = (overrides: KvStoreOverrides) => applyRule(readsMatchStore, runKvStore(overrides, reads))

  it('accepts the stored value, or error 20 for a missing key', () => {
    expect(check({})).toEqual({ kind: 'holds' })
  })

  it('rejects a read that differs from the observed state', () => {
    let readCount = 0
    const inconsistent = {
      overrideRead: () => (readCount++ % 2 === 0 ? { type: 'bench_read_ok', value: 1 } : undefined),
    }
    expect(check(inconsistent)).toMatchObject({ reason: 'inconsistent-read' })
  })

  it('rejects an empty reply for a missing key', () => {
    const empty = {
      overrideRead: (stored?: object) => (stored === undefined ? { type: 'bench_read_ok' } : undefined),
    }
    expect(check(empty)).toMatchObject({ reason: 'unreadable-state' })
  })
})
