import { assert, describe, expect, it } from 'vitest'
import {
  converges,
  findLosingWrite,
  findWrongEntry,
  findWrongKeyStatus,
  hasNumericTimestamps,
  matchesModel,
  neverRegresses,
  readsMatchStore,
  timestampsFollowClock,
  writesWin,
} from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/checks.ts'
import {
  type Entry,
  runReferenceModel,
} from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/model.ts'
import { storesOnlyWrittenValues } from '../../../../exercises/shared/stores.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import { formatStoreEntry } from '../../../../lib/simulator/trace/writes.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  kvMerge,
  kvRead,
  type LwwStoreOverrides,
  runIsolatedLwwStore,
  runLwwStore,
  sendsOnce,
  write,
} from '../../../support/lww-store.ts'

const early: Entry = { value: 'early', ts: 5, node: 'n7' }
const tied: Entry = { value: 'tied', ts: 5, node: 'n8' }

const buildRequests = () => [
  kvRead(10, 'n1'),
  kvMerge(20, 'n1', early),
  kvMerge(30, 'n1', tied),
  kvMerge(40, 'n1', early),
  kvRead(50, 'n1'),
  write(60, 'n1', null),
  write(60, 'n1', false),
  kvRead(70, 'n1'),
]

function findFailures(overrides: LwwStoreOverrides, operations = buildRequests()) {
  const run = runIsolatedLwwStore(overrides, operations)
  const findings = [findWrongKeyStatus, findWrongEntry, findLosingWrite].map((find) =>
    applyRule(matchesModel(find), run),
  )
  return findings.filter(({ kind }) => kind === 'fails')
}

function findFailure(...args: Parameters<typeof findFailures>) {
  const [failure, ...others] = findFailures(...args)
  assert(failure !== undefined && others.length === 0)
  return expectFailure(failure)
}

describe('the reference model', () => {
  it('accepts a correct store', () => {
    expect(findFailures({})).toEqual([])
  })

  it('rejects a read that returns the losing entry', () => {
    const failure = findFailure({ shouldReplace: () => false }, [
      kvMerge(20, 'n1', early),
      kvMerge(30, 'n1', tied),
      kvRead(40, 'n1'),
    ])
    expect(failure).toMatchObject({ reason: 'wrong-entry', expected: tied, actual: { value: 'early' } })
    expect(failure.steps.map(({ at }) => at)).toEqual([20, 30, 30, 40, 40])
    expect(failure.steps.filter(({ isCause }) => isCause)).toMatchObject([{ kind: 'deliver', at: 30 }])
  })

  it('rejects a write that does not beat the previous one', () => {
    const failure = findFailure({ nextTimestamp: (now) => now })
    expect(failure).toMatchObject({ reason: 'write-loses', at: 60, actual: { value: false } })
  })

  it('rejects error 20 for a falsy value', () => {
    const failure = findFailure({ readEntry: (entry) => (entry?.value ? entry : undefined) })
    expect(failure).toMatchObject({ reason: 'key-not-found', expected: { value: false } })
  })

  it('rejects a value for a key that was never written', () => {
    const failure = findFailure({ readEntry: (entry) => entry ?? { value: 1, ts: 1 } })
    expect(failure).toMatchObject({ reason: 'unwritten-key-found', at: 10 })
  })
})

describe('runReferenceModel', () => {
  it('stops at the first message from a peer', () => {
    // The first gossip arrives at 110 ms.
    const results = runReferenceModel(runLwwStore({}, [write(10, 'n1', 1), write(350, 'n2', 2)]))
    expect(results).toMatchObject([{ operation: { node: 'n1' } }])
  })

  it('stops at the first concurrent request', () => {
    const slowStore = { everyMs: Number.POSITIVE_INFINITY, replyDelayMs: 100 }
    const run = runLwwStore(slowStore, [write(10, 'n1', 1), write(50, 'n1', 2)])
    expect(runReferenceModel(run)).toHaveLength(1)
  })
})

/** n1's clock is 2 s ahead. The nodes take turns overwriting each other's writes. */
function runOverwrites(overrides: LwwStoreOverrides = {}) {
  const writes = [write(50, 'n1', 1001), write(500, 'n2', 1002), write(800, 'n1', 1003)]
  const reads = [kvRead(6000, 'n1'), kvRead(6000, 'n2'), kvRead(6000, 'n2', 'y')]
  return runLwwStore(overrides, [...writes, ...reads], { skew: { n1: 2000 } })
}

const usesWallClock: LwwStoreOverrides = { nextTimestamp: (now) => now }
const link = { from: 'n1', to: 'n2' }

describe('writesWin', () => {
  it('rejects a write that loses to an entry from a peer', () => {
    expect(applyRule(writesWin, runOverwrites(usesWallClock))).toMatchObject({
      reason: 'write-loses',
      actual: { value: 1002, ts: 1767225600.5 },
      steps: [{ at: 50 }, { kind: 'learn', node: 'n2', at: 110 }, { node: 'n2', at: 500, isCause: true }],
    })
  })

  it('rejects a write that loses to an earlier local write, and shows the clock jump', () => {
    const run = runIsolatedLwwStore(usesWallClock, [write(50, 'n1', 1001), write(500, 'n1', 1002)], {
      nodes: ['n1'],
      faults: [{ kind: 'clock-step', node: 'n1', at: 300, stepMs: -1500 }],
    })
    expect(applyRule(writesWin, run)).toMatchObject({
      reason: 'write-loses',
      steps: [{ at: 50 }, { kind: 'clock', node: 'n1', at: 300 }, { at: 500 }],
    })
  })

  it('rejects a write that is acknowledged but not stored', () => {
    const run = runIsolatedLwwStore({ shouldReplace: () => false }, [
      write(50, 'n1', 1001),
      write(500, 'n1', 1002),
    ])
    expect(applyRule(writesWin, run)).toMatchObject({ reason: 'write-not-visible', actual: { value: 1001 } })
  })
})

describe('timestampsFollowClock', () => {
  const check = (nextTimestamp: NonNullable<LwwStoreOverrides['nextTimestamp']>) =>
    applyRule(timestampsFollowClock, runOverwrites({ nextTimestamp }))

  it('allows truncated milliseconds, and any increment above a later timestamp', () => {
    expect(check((now, current) => Math.max(now - 0.005, (current?.ts ?? 0) + 0.3)).kind).toBe('holds')
  })

  it.each<[string, (now: number) => number, object]>([
    ['behind the clock', () => 1, { reason: 'timestamp-too-low', actual: 1 }],
    ['far ahead of every clock', (now) => now + 1, { reason: 'timestamp-too-high' }],
    ['in milliseconds', (now) => now * 1000, { reason: 'timestamp-in-milliseconds' }],
  ])('rejects a timestamp %s', (_, nextTimestamp, failure) => {
    expect(check(nextTimestamp)).toMatchObject(failure)
  })
})

describe('stored entries', () => {
  it('must not be replaced by older ones', () => {
    const older = { value: 1004, ts: 3, node: 'n9' }
    const run = runIsolatedLwwStore({ shouldReplace: () => true }, [
      write(50, 'n1', 1001),
      kvMerge(200, 'n1', older),
    ])
    expect(applyRule(neverRegresses, run)).toMatchObject({
      reason: 'winner-overwritten',
      at: 200,
      actual: older,
    })
  })

  it('must come from a client', () => {
    const run = runOverwrites({ readEntry: (entry) => entry && { value: [entry.value], ts: entry.ts } })
    expect(applyRule(storesOnlyWrittenValues, run)).toMatchObject({
      reason: 'phantom-value',
      at: 50,
      actual: [1001],
    })
  })
})

describe('converges', () => {
  it('blames the sender for a write that was never sent', () => {
    const run = runLwwStore({ everyMs: Number.POSITIVE_INFINITY }, [write(50, 'n1', 1001)])
    const failure = expectFailure(applyRule(converges, run))
    expect(failure).toMatchObject({ reason: 'not-converged', at: 5050, actual: undefined })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', node: 'n1', link })
  })

  it('shows the message that was sent instead', () => {
    const overrides: LwwStoreOverrides = {
      everyMs: Number.POSITIVE_INFINITY,
      onClientUpdate: (node, entries) => {
        const selected = Object.fromEntries([...entries].filter(([key]) => key === 'x'))
        if (Object.keys(selected).length > 0) node.send('n2', { type: 'gossip', entries: selected })
      },
    }
    const writes = [write(50, 'n1', 1001, 'y'), write(300, 'n1', 1002, 'x')]
    const { steps } = expectFailure(applyRule(converges, runLwwStore(overrides, writes)))
    expect(steps.slice(1)).toMatchObject([
      { kind: 'deliver', at: 310, link },
      { kind: 'missing', link, value: formatStoreEntry('y', 1001) },
    ])
  })

  it('points at a lost message', () => {
    const run = runLwwStore(sendsOnce, [write(50, 'n1', 1001)], { loss: 1 })
    const { steps } = expectFailure(applyRule(converges, run))
    expect(steps.slice(1)).toMatchObject([
      { kind: 'send', at: 50, link },
      { kind: 'missing', link },
    ])
  })

  it('rejects replicas that agree on the losing entry', () => {
    const run = runLwwStore({ shouldReplace: () => false }, [write(50, 'n1', 1001), write(800, 'n1', 1002)])
    expect(applyRule(converges, run)).toMatchObject({ expected: { value: 1002 }, actual: { value: 1001 } })
  })

  it('is skipped if the run ends before the deadline', () => {
    expect(applyRule(converges, runLwwStore({}, [write(50, 'n1', 1)], { until: 4000 })).kind).toBe('skipped')
  })
})

describe('replies', () => {
  it('must have a numeric timestamp', () => {
    const run = runOverwrites({ reportTimestamp: (ts) => String(ts) as unknown as number })
    expect(applyRule(hasNumericTimestamps, run)).toMatchObject({
      reason: 'non-numeric-field',
      actual: '1767225602.05',
    })
  })

  it('must report the same timestamp for a write and its reads', () => {
    const run = runOverwrites({ reportTimestamp: (ts) => ts - 0.001 })
    expect(applyRule(readsMatchStore, run)).toMatchObject({ reason: 'timestamp-changed', at: 6000 })
  })

  it.each([
    ['value-changed', { value: 'early', ts: 6 }, null],
    ['timestamp-changed', { value: null, ts: 5 }, 6],
  ])('report %s if only that field is left over from an older entry', (reason, mixed, expected) => {
    const requests = [
      kvMerge(20, 'n1', early),
      kvMerge(30, 'n1', { ...early, value: null, ts: 6 }),
      kvRead(40, 'n1'),
    ]
    const run = runIsolatedLwwStore({ readEntry: (entry) => (entry?.ts === 6 ? mixed : entry) }, requests)
    expect(applyRule(readsMatchStore, run)).toMatchObject({ reason, expected })
  })

  it('must match the state that the observer sees', () => {
    let readCount = 0
    const run = runOverwrites({ readEntry: (entry) => (readCount++ % 7 === 6 ? undefined : entry) })
    expect(applyRule(readsMatchStore, run).kind).toBe('fails')
  })
})

describe('a value that is written twice', () => {
  const requests = [write(20, 'n1', 'a'), write(30, 'n2', 'b'), write(1000, 'n1', 'a')]

  it('is visible and converges in a correct store', () => {
    const run = runLwwStore({}, requests)
    expect([writesWin, converges].map((rule) => applyRule(rule, run).kind)).toEqual(['holds', 'holds'])
  })

  it('is reported without a timestamp on a node that should have replaced it', () => {
    const run = runLwwStore({ everyMs: 60_000 }, [...requests, write(1500, 'n2', 'c')])
    expect(expectFailure(applyRule(converges, run)).actual).toEqual({ value: 'a' })
  })
})
