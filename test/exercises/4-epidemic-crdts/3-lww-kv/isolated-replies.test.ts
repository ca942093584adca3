import { assert, describe, expect, it } from 'vitest'
import {
  findLosingWrite,
  findWrongEntry,
  findWrongKeyStatus,
  matchesModel,
} from '../../../../exercises/4-epidemic-crdts/3-lww-kv/checks.ts'
import { type Entry, runReferenceModel } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/model.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  kvMerge,
  kvRead,
  type LwwStoreOverrides,
  runIsolatedLwwStore,
  runLwwStore,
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
