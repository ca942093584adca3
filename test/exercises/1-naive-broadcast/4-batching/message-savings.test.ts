import { describe, expect, it } from 'vitest'
import { beatsFloodingBy } from '../../../../exercises/1-naive-broadcast/4-batching/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { fullMeshTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/ticker.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { noBatching } from './unbatched.ts'

const simulate = (main: ProgramMain, values: number) =>
  simulateProgram(main, {
    topology: fullMeshTopology(5),
    operations: Array.from({ length: values }, (_, index) =>
      broadcast(100 + index, `n${1 + (index % 5)}`, index + 1000, `c${index + 1}`),
    ),
    until: 3000,
  })

describe('beatsFloodingBy', () => {
  it('accepts a program that batches', () => {
    expect(applyRule(beatsFloodingBy(3), simulate(correctProgram, 100))).toEqual({ kind: 'holds' })
  })

  it('rejects one value per batch', () => {
    expect(applyRule(beatsFloodingBy(3), simulate(noBatching, 100))).toMatchObject({
      reason: 'too-many-forwards',
      expected: 533,
      actual: 1600,
    })
  })

  it('accepts exactly the cost of flooding if the factor is 1', () => {
    expect(applyRule(beatsFloodingBy(1), simulate(noBatching, 100))).toEqual({ kind: 'holds' })
  })

  it('applies only if there are enough values to fill a batch', () => {
    expect(applyRule(beatsFloodingBy(3), simulate(noBatching, 9))).toEqual({ kind: 'holds' })
    expect(applyRule(beatsFloodingBy(3), simulate(noBatching, 10)).kind).toBe('fails')
  })

  it('ignores replies', () => {
    const usesRpc: ProgramMain = (node) => {
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.rpc(peer, { type: 'batch', messages: [message] }).catch(() => {})
      })
      node.on('batch', () => ({ type: 'batch_ok' }))
    }
    expect(applyRule(beatsFloodingBy(4), simulate(usesRpc, 10))).toEqual({ kind: 'holds' })
    expect(applyRule(beatsFloodingBy(5), simulate(usesRpc, 10)).kind).toBe('fails')
  })
})
