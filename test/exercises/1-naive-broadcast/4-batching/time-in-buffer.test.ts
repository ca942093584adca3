import { describe, expect, it } from 'vitest'
import { flushesInTime } from '../../../../exercises/1-naive-broadcast/4-batching/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { fullMeshTopology, lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import resetsTimer from '../../../../solutions/1-naive-broadcast/4-batching/mistakes/timer-reset-starvation.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/ticker.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const burst = (size: number, at = 100): PlannedOperation[] =>
  Array.from({ length: size }, (_, index) => broadcast(at, 'n1', index, `c${index + 1}`))

const simulate = (main: ProgramMain, operations: PlannedOperation[]) =>
  simulateProgram(main, { topology: lineTopology(2), operations, until: 5000 })

/** n1 flushes `ms` after its first value, and resends everything 900 ms later. */
const flushAfter = (ms: number): ProgramMain => {
  return (node) => {
    const seen = installBroadcastHandlers(node, () => {
      if (node.id !== 'n1' || seen.size > 1) return
      node.after(ms, () => node.send('n2', { type: 'batch', messages: [...seen] }))
      node.after(ms + 900, () => node.send('n2', { type: 'batch', messages: [...seen] }))
    })
    node.on('batch', ({ messages }) => {
      for (const value of messages) seen.add(value)
      // A late duplicate, which the check should ignore.
      node.after(400, () => node.send('n1', { type: 'batch', messages }))
    })
  }
}

describe('flushesInTime', () => {
  it.each([1, 50, 51])('accepts a flush after %i ms', (ms) => {
    expect(applyRule(flushesInTime, simulate(flushAfter(ms), burst(1)))).toEqual({ kind: 'holds' })
  })

  it('rejects a flush later than max_delay_ms plus the tolerance', () => {
    expect(applyRule(flushesInTime, simulate(flushAfter(52), burst(1)))).toMatchObject({
      reason: 'flush-too-late',
      at: 150,
      value: 0,
      expected: 50,
      actual: 52,
      steps: [{ at: 100 }, { at: 152, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it("uses the node's configured delay", () => {
    const body = { type: 'configure', max_batch: 10, max_delay_ms: 20 }
    const operations = [{ at: 50, client: 'c9', node: 'n1', body }, ...burst(1)]
    const main: ProgramMain = (node) => {
      flushAfter(50)(node)
      node.on('configure', () => ({ type: 'configure_ok' }))
    }
    expect(applyRule(flushesInTime, simulate(main, operations))).toMatchObject({ expected: 20, actual: 50 })
  })

  it('points to the last arrival during the delay', () => {
    const operations = [broadcast(100, 'n1', 1, 'c1'), broadcast(140, 'n1', 2, 'c2')]
    expect(applyRule(flushesInTime, simulate(resetsTimer, operations))).toMatchObject({
      steps: [{ kind: 'learn' }, { kind: 'deliver', at: 140 }, { kind: 'send', at: 190 }],
    })
  })

  it("doesn't require every node to relay a value", () => {
    const run = simulateProgram(correctProgram, {
      topology: fullMeshTopology(5),
      operations: burst(30),
      until: 5000,
    })
    expect(applyRule(flushesInTime, run)).toEqual({ kind: 'holds' })
  })
})
