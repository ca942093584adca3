import { describe, expect, it } from 'vitest'
import { checkConvergenceDeadline } from '../../../../lib/rules/checks/values/convergence-deadline.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

/** n1 sends all its values to n2 at the given times. */
const gossipAt =
  (...times: number[]) =>
  (node: Node) => {
    const seen = installBroadcastHandlers(node)
    if (node.id !== 'n1') return
    for (const at of times) {
      node.after(at, () => {
        for (const message of seen) node.send('n2', { type: 'broadcast', message })
      })
    }
  }

const plan: Partial<Plan> = {
  operations: [broadcast(100, 'n1', 42, 'c1'), broadcast(600, 'n1', 43, 'c2')],
  until: 10_000,
}
const check = (main: ProgramMain, overrides: Partial<Plan> = {}) =>
  checkConvergenceDeadline(simulateProgram(main, { ...plan, ...overrides }), workload, 1000)

describe('checkConvergenceDeadline', () => {
  it.each<[string, ProgramMain, Plan['faults']]>([
    ['measures the deadline from the last acknowledged write', gossipAt(1500), []],
    ['passes when values are forwarded immediately', sendOnceProgram, []],
    ['ignores a node that is down', storeOnlyProgram, [{ kind: 'crash', node: 'n2', at: 900 }]],
  ])('%s', (_, main, faults) => {
    expect(check(main, { faults })).toEqual({ kind: 'holds' })
  })

  it('fails when a value arrives after the deadline', () => {
    expect(check(gossipAt(1700))).toMatchObject({
      reason: 'not-converged-after-write',
      at: 1600,
      value: 42,
      nodes: ['n2'],
      message: expect.stringContaining('1 other value had'),
      steps: [{ at: 100 }, { kind: 'missing', node: 'n1' }, { kind: 'deliver', node: 'n2', at: 1710 }],
    })
  })

  it.each([
    [1000, 'fails'],
    [1600, 'fails'],
    [1601, 'holds'],
  ])('counts only values that a node still has at the deadline: cleared at %i ms, it %s', (at, kind) => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.after(at, () => seen.clear())
    }
    expect(check(main, { nodes: ['n1'] }).kind).toBe(kind)
  })

  it("doesn't mistake floating-point error for a restart", () => {
    const operations = [broadcast(100.1, 'n1', 42, 'c1')]
    expect(check(storeOnlyProgram, { operations })).toMatchObject({ reason: 'not-converged-after-write' })
  })

  it('points to the last dropped attempt to send a late value', () => {
    const faults = [{ kind: 'loss' as const, from: 0, to: 1600, probability: 1 }]
    const { steps } = expectFailure(check(gossipAt(650, 850, 1700), { faults }))
    expect(steps[1]).toMatchObject({ kind: 'send', at: 850, value: 42 })
  })

  it('points to the missing send when a value never arrives', () => {
    const { steps } = expectFailure(check(storeOnlyProgram))
    expect(steps[1]).toMatchObject({ kind: 'missing', link: { from: 'n1', to: 'n2' }, value: 42 })
  })

  it('extends the deadline for a node that restarts', () => {
    const faults = [{ kind: 'crash' as const, node: 'n2', at: 900, restartAt: 4000 }]
    expect(check(gossipAt(4900), { faults })).toEqual({ kind: 'holds' })
    expect(check(gossipAt(5100), { faults })).toMatchObject({
      reason: 'not-converged-after-restart',
      at: 5000,
    })
  })

  describe('with writes that continue after a restart', () => {
    const crash = { kind: 'crash' as const, node: 'n2', at: 900, restartAt: 4000 }
    const operations = [100, 3500, 4300, 5100].map((at) => broadcast(at, 'n1', at, `c${at}`))

    it('requires only the old values at the deadline of the restart', () => {
      expect(check(gossipAt(4100, 6000), { operations, faults: [crash] }).kind).toBe('holds')
      expect(check(gossipAt(6000), { operations, faults: [crash] })).toMatchObject({
        reason: 'not-converged-after-restart',
        at: 5000,
        value: 100,
        message: expect.not.stringContaining('other value'),
      })
    })

    it('excuses a node that crashes again before that deadline', () => {
      const faults = [crash, { ...crash, at: 4900, restartAt: 5500 }]
      expect(check(gossipAt(6000), { operations, faults }).kind).toBe('holds')
    })
  })

  it('extends the deadline for a node that joins late', () => {
    const faults = [{ kind: 'crash' as const, node: 'n2', at: 1, restartAt: 4000 }]
    expect(check(gossipAt(5100), { faults })).toMatchObject({ reason: 'not-converged-after-join', at: 5000 })
  })
})
