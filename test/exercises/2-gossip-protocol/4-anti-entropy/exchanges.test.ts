import { describe, expect, it } from 'vitest'
import {
  keepsInterval,
  repairsBothSides,
  repairsBothSidesEveryTime,
} from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { isolateAll } from '../../../../lib/grading/scenarios/partitions.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createSyncer, type SyncerOptions } from './syncer.ts'

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8']
const plan: Partial<Plan> = {
  nodes,
  operations: nodes.map((node, index) => broadcast(10 + index, node, 100 + index, `c${index + 1}`)),
  until: 6000,
}
const runWith = (options: SyncerOptions) => simulateProgram(createSyncer(options), plan)

describe('repairsBothSides', () => {
  it.each([{}, { delayMs: 5 }])('passes when both sides learn: %o', (options) => {
    const run = runWith(options)
    expect(applyRule(repairsBothSides, run)).toEqual({ kind: 'holds' })
  })

  it('fails when the initiator never learns', () => {
    const run = runWith({ pushOnly: true })
    expect(applyRule(repairsBothSides, run)).toMatchObject({
      reason: 'push-only',
      steps: [
        { node: 'n1', isCause: true },
        { kind: 'learn', node: 'n2', at: 430 },
      ],
    })
  })

  it('fails when the responder never learns', () => {
    const run = runWith({ pullOnly: true })
    expect(applyRule(repairsBothSides, run)).toMatchObject({ reason: 'pull-only' })
  })

  it('passes when there are too few exchanges', () => {
    const run = simulateProgram(createSyncer({ pushOnly: true }), { operations: [broadcast(10, 'n1', 1)] })
    expect(applyRule(repairsBothSides, run)).toEqual({ kind: 'holds' })
  })
})

describe('repairsBothSidesEveryTime', () => {
  const check = (main: ProgramMain, overrides: Partial<Plan> = {}) =>
    applyRule(repairsBothSidesEveryTime, simulateProgram(main, { ...plan, ...overrides }))

  it.each([{}, { delayMs: 5 }, { delayMs: 300 }])('passes when both sides learn: %o', (options) => {
    expect(check(createSyncer(options))).toEqual({ kind: 'holds' })
  })

  it.each([{ pushOnly: true }, { pullOnly: true }])('fails when one node skips its half: %o', (options) => {
    expect(check((node) => createSyncer(node.id === 'n5' ? options : {})(node))).toMatchObject({
      reason: 'one-sided-exchange',
    })
  })

  it('ignores values that a timer forwards', () => {
    const forwards: ProgramMain = (node) => {
      createSyncer({ everyMs: 1000 })(node)
      if (node.id === 'n1') node.after(20, () => node.send('n2', { type: 'chunk', values: [100] }))
    }
    expect(check(forwards)).toEqual({ kind: 'holds' })
  })

  it('ignores an exchange that a partition or the end of the run interrupts', () => {
    expect(check(createSyncer(), { faults: [isolateAll(nodes, 425, 3000)] })).toEqual({ kind: 'holds' })
    expect(check(createSyncer(), { until: 425 })).toEqual({ kind: 'holds' })
  })
})

describe('keepsInterval', () => {
  it('accepts an exchange every 400 ms', () => {
    expect(applyRule(keepsInterval, runWith({}))).toEqual({ kind: 'holds' })
  })

  it.each([
    [600, { reason: 'late-exchange', at: 500, actual: 600 }],
    [10_000, { reason: 'missing-exchange' }],
  ])('rejects an exchange every %i ms', (everyMs, failure) => {
    expect(applyRule(keepsInterval, runWith({ everyMs }))).toMatchObject(failure)
  })
})
