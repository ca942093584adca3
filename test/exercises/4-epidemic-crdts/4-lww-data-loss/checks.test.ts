import { describe, expect, it } from 'vitest'
import {
  assignsVectors,
  converges,
  dropsOnlyDominatedVersions,
  neverUndoesOverwrites,
  readsConsistently,
  readsLastWrite,
  readsSiblings,
  readsWrittenVersions,
  returnsContext,
} from '../../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/checks.ts'
import { findTransitions } from '../../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/model.ts'
import { getWrites } from '../../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/writes.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { isLwwMode } from '../../../../lib/rules/checks/store/write-order.ts'
import { definePlans } from '../../../../lib/rules/scenarios/define-plans.ts'
import { VersionedWorkload, versionsContract } from '../../../../lib/rules/scenarios/versions.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { formatStoreEntry } from '../../../../lib/simulator/trace/writes.ts'
import losesToSkew from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/mistakes/local-write-loses-to-skew.ts'
import overwrites from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/mistakes/overwrites-siblings.ts'
import reusesCounters from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/mistakes/reused-vector-counter.ts'
import correctStore from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/variants/push-to-all.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { rewriteReplies } from '../../../support/rewrite-replies.ts'
import { simulateProgram } from '../../../support/run.ts'

const plan = definePlans({ contract: versionsContract })

/** Two nodes accept concurrent writes to "x", and both are read after the convergence deadline. */
function runRace(
  main: ProgramMain,
  { mode = 'vv', ...overrides }: { mode?: 'vv' | 'lww' } & Partial<Plan> = {},
) {
  const workload = new VersionedWorkload(['n1', 'n2'])
  workload.setMode(mode)
  workload.write({ at: 100, client: 'c1', node: 'n1', key: 'x', value: 'a' })
  workload.write({ at: 102, client: 'c2', node: 'n2', key: 'x', value: 'b' })
  workload.readAll(5500)
  return simulateProgram(main, plan({ ...workload.setup, until: 6000, ...overrides }))
}

/** On one node, c1 writes a and b, c2 writes c, and c1 writes d with a context that includes only b. */
function runScript(main: ProgramMain) {
  const workload = new VersionedWorkload(['n1'])
  const writeAndRead = (at: number, client: string, value: string, context = {}) => {
    workload.write({ at, client, node: 'n1', key: 'x', value, context })
    workload.read(at + 50, 'n1', 'x')
  }
  workload.read(50, 'n1', 'x')
  writeAndRead(100, 'c1', 'a')
  writeAndRead(200, 'c1', 'b')
  writeAndRead(300, 'c2', 'c')
  writeAndRead(400, 'c1', 'd', { c1: 2 })
  return simulateProgram(main, plan({ ...workload.setup, until: 1000 }))
}

const withReadReplies = (rewrite: (reply: Body) => Body) => rewriteReplies(correctStore, 'vv_read', rewrite)

const holds = { kind: 'holds' }
const entryId = (value: string) => formatStoreEntry('x', value)

describe('assignsVectors', () => {
  it('expects one counter per client', () => {
    expect(getWrites(runScript(correctStore)).map(({ value, vc }) => [value, vc])).toEqual([
      ['a', { c1: 1 }],
      ['b', { c1: 2 }],
      ['c', { c2: 1 }],
      ['d', { c1: 3 }],
    ])
    expect(applyRule(assignsVectors, runScript(correctStore))).toEqual(holds)
  })

  it('rejects a reused counter, and includes the failing write in the steps', () => {
    expect(applyRule(assignsVectors, runScript(reusesCounters))).toMatchObject({
      reason: 'wrong-vector',
      expected: { c1: 2 },
      actual: { c1: 1 },
      steps: [{ at: 100 }, { at: 200, node: 'n1', value: entryId('b') }],
    })
  })

  it('rejects a malformed vector', () => {
    const run = runScript(rewriteReplies(correctStore, 'vv_write', (reply) => ({ ...reply, vc: [1] })))
    expect(applyRule(assignsVectors, run)).toMatchObject({ reason: 'malformed-vector', actual: [1] })
  })
})

describe('read checks', () => {
  it('reject a missing sibling', () => {
    expect(applyRule(readsSiblings, runScript(overwrites))).toMatchObject({
      reason: 'missing-sibling',
      at: 350,
      value: entryId('b'),
    })
  })

  it('reject a dominated sibling, and siblings in lww mode', () => {
    const values = [
      { value: 'a', vc: { c1: 1 } },
      { value: 'b', vc: { c1: 2 } },
    ]
    const run = runScript(withReadReplies((reply) => ({ ...reply, values })))
    expect(applyRule(readsSiblings, run)).toMatchObject({ reason: 'dominated-sibling' })
    expect(applyRule(readsLastWrite, run)).toMatchObject({ reason: 'siblings-in-lww-mode' })
  })

  const version = { value: 'a', vc: { c1: 1 } }

  it.each([
    ['phantom-value', [{ ...version, value: 7 }]],
    ['vector-changed', [{ ...version, vc: { c1: 5 } }]],
    ['key-not-found', []],
    ['duplicate-version', [version, version]],
    ['malformed-versions', ['a']],
  ])('report %s for %j', (reason, values) => {
    const program = withReadReplies((reply) => ({ ...reply, values }))
    expect(applyRule(readsWrittenVersions, runScript(program))).toMatchObject({ reason })
  })

  it.each([
    ['value-changed', { value: 'a' }],
    ['vector-changed', { vc: { c1: 1 } }],
  ])('report %s if only that field is left over from an older version', (reason, leftover) => {
    const program = withReadReplies((reply) => ({
      ...reply,
      values: (reply.values as (typeof version)[]).map((other) => ({ ...other, ...leftover })),
    }))
    expect(applyRule(readsWrittenVersions, runScript(program))).toMatchObject({ reason, value: entryId('b') })
  })

  it('require the latest local write in lww mode, even with a slow clock', () => {
    const workload = new VersionedWorkload(['n1', 'n2'])
    workload.setMode('lww')
    workload.write({ at: 100, client: 'c1', node: 'n1', key: 'x', value: 'ahead' })
    workload.write({ at: 400, client: 'c2', node: 'n2', key: 'x', value: 'behind' })
    workload.read(400, 'n2', 'x')
    const run = (main: ProgramMain) =>
      simulateProgram(main, plan({ ...workload.setup, skew: { n1: 900 }, until: 450 }))
    // n2 acknowledges writes without storing them.
    const dropsWrites: ProgramMain = (node) => {
      correctStore(node)
      if (node.id === 'n2') node.on('vv_write', () => ({ type: 'vv_write_ok', vc: { c2: 1 } }))
    }
    expect(applyRule(readsLastWrite, run(correctStore))).toEqual(holds)
    expect(applyRule(readsLastWrite, run(dropsWrites))).toMatchObject({
      reason: 'stale-read',
      value: entryId('behind'),
    })
  })

  it('reject a read that differs from the observed state', () => {
    let readCount = 0
    const run = runScript(
      withReadReplies((reply) => (readCount++ % 2 === 1 ? { ...reply, values: [] } : reply)),
    )
    expect(applyRule(readsConsistently, run).kind).toBe('fails')
  })
})

describe('dropsOnlyDominatedVersions', () => {
  it('allows discarding only dominated versions', () => {
    expect(applyRule(dropsOnlyDominatedVersions, runScript(correctStore))).toEqual(holds)
    expect(applyRule(dropsOnlyDominatedVersions, runRace(correctStore))).toEqual(holds)
    expect(applyRule(dropsOnlyDominatedVersions, runScript(overwrites))).toMatchObject({
      reason: 'version-dropped',
      at: 300,
      value: entryId('b'),
    })
  })
})

describe('converges', () => {
  const loss = { kind: 'loss' as const, from: 0, to: 400, probability: 1 }

  it('expects both concurrent writes in vv mode', () => {
    expect(applyRule(converges, runRace(correctStore))).toEqual(holds)
  })

  it("expects the later write according to the nodes' clocks in lww mode", () => {
    expect(isLwwMode(runRace(correctStore, { mode: 'lww' }))).toBe(true)
    expect(applyRule(converges, runRace(correctStore, { mode: 'lww' }))).toEqual(holds)
    expect(applyRule(converges, runRace(correctStore, { mode: 'lww', skew: { n1: 500 } }))).toEqual(holds)
    const run = runRace(correctStore, { mode: 'lww', skew: { n1: 500 } })
    const results = run
      .requests()
      .map(({ reply }) => reply?.body.values)
      .filter(Boolean)
    expect(results).toEqual([[{ value: 'a', vc: { c1: 1 } }], [{ value: 'a', vc: { c1: 1 } }]])
  })

  it('rejects a node that lacks a version', () => {
    const ignoresGossip: ProgramMain = (node) => {
      correctStore(node)
      node.on('state', () => {})
    }
    const finding = expectFailure(applyRule(converges, runRace(ignoresGossip)))
    expect(finding).toMatchObject({ reason: 'missing-version', at: 5500, value: entryId('b') })
    expect(finding.steps).toContainEqual(expect.objectContaining({ kind: 'missing', node: 'n1' }))
  })

  it('is skipped if every read precedes the deadline', () => {
    expect(applyRule(converges, runRace(correctStore, { faults: [{ ...loss, to: 600 }] })).kind).toBe(
      'skipped',
    )
  })
})

describe('lww mode with skewed clocks', () => {
  /** n1's clock is 900 ms ahead. Every write is to the same key. */
  function runWrites(main: ProgramMain, writes: [at: number, node: string][], overrides: Partial<Plan> = {}) {
    const workload = new VersionedWorkload(['n1', 'n2', 'n3'])
    workload.setMode('lww')
    for (const [index, [at, node]] of writes.entries())
      workload.write({ at, client: `c${index + 1}`, node, key: 'x', value: `item ${index + 1}` })
    workload.readAll(7000)
    return simulateProgram(main, plan({ ...workload.setup, skew: { n1: 900 }, until: 7100, ...overrides }))
  }

  const overwrite: [number, string][] = [
    [100, 'n1'],
    [500, 'n2'],
  ]

  it('accepts an overwrite that wins although its clock is behind', () => {
    const run = runWrites(correctStore, overwrite)
    expect([applyRule(converges, run), applyRule(neverUndoesOverwrites, run)]).toEqual([holds, holds])
  })

  it('rejects an overwritten value that wins by its clock', () => {
    const finding = expectFailure(applyRule(converges, runWrites(losesToSkew, overwrite)))
    expect(finding.message).toContain('"item 2" overwrote "item 1" on n2')
    expect(finding.winners).toBeUndefined()
  })

  it('rejects replicas that pick different winners, although either could win', () => {
    const ignoresLateGossip: ProgramMain = (node) => {
      correctStore(node)
      if (node.id !== 'n1') node.after(490, () => node.on('state', () => {}))
    }
    const run = runWrites(ignoresLateGossip, [...overwrite, [500, 'n3']], { skew: { n1: 900, n3: 1 } })
    const finding = expectFailure(applyRule(converges, run))
    expect(finding.message).toContain('Either write may win, but every node must pick the same one')
    // Both overwrote "item 1", so it can't win.
    expect(finding).toMatchObject({
      reason: 'missing-version',
      winners: [entryId('item 2'), entryId('item 3')],
      isUndecided: true,
    })
    const reads = finding.steps.filter(({ text }) => text.includes(' read "x" from '))
    expect(reads.map(({ text }) => text.match(/item \d/)?.[0]).sort()).toEqual(['item 2', 'item 3'])
  })

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])('accepts a correct store on random writes (seed %i)', (seed) => {
    const rng = createRng(seed, 'writes')
    const times = Array.from({ length: 8 }, () => 100 + Math.floor(rng() * 12) * 100).sort((a, b) => a - b)
    const writes = times.map((at): [number, string] => [at, `n${1 + Math.floor(rng() * 3)}`])
    const run = runWrites(correctStore, writes, { seed })
    expect([applyRule(converges, run), applyRule(neverUndoesOverwrites, run)]).toEqual([holds, holds])
  })
})

describe('the reference model', () => {
  const findDeviations = (main: ProgramMain) =>
    findTransitions(runScript(main), 'x', 'n1').filter(({ wrong }) => wrong.length > 0)

  it('finds no deviation in a correct store', () => {
    expect(findDeviations(correctStore)).toEqual([])
  })

  it('finds the write that overwrote a sibling', () => {
    expect(findDeviations(overwrites)[0]).toMatchObject({
      trigger: { at: 300, src: 'c2' },
      before: [{ value: 'b' }],
      after: [{ value: 'c' }],
      expected: [{ value: 'b' }, { value: 'c' }],
    })
  })
})

describe('returnsContext', () => {
  it('requires the element-wise maximum of the returned vectors', () => {
    const expected = { c1: 1, c2: 1 }
    expect(applyRule(returnsContext, runRace(correctStore))).toEqual(holds)
    expect(applyRule(returnsContext, runRace(overwrites))).toMatchObject({
      reason: 'missing-context',
      expected,
    })
    const staleContext = withReadReplies((reply) => ({ ...reply, context: { c1: 1 } }))
    expect(applyRule(returnsContext, runRace(staleContext))).toMatchObject({
      reason: 'wrong-context',
      expected,
      actual: { c1: 1 },
    })
  })
})
