import { describe, expect, it } from 'vitest'
import { checkMessageSavings } from '../../../../exercises/1-naive-broadcast/4-batching/checks/message-savings.ts'
import { fullMeshTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import noBatching from '../../../../solutions/1-naive-broadcast/4-batching/mistakes/no-batching.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/ticker.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

const simulate = (main: ProgramMain, values: number) =>
  simulateProgram(main, {
    topology: fullMeshTopology(5),
    operations: Array.from({ length: values }, (_, index) =>
      broadcast(100 + index, `n${1 + (index % 5)}`, index + 1000, `c${index + 1}`),
    ),
    until: 3000,
  })

describe('checkMessageSavings', () => {
  it('accepts a program that batches', () => {
    expect(checkMessageSavings(simulate(correctProgram, 100), workload, 3)).toEqual({ kind: 'holds' })
  })

  it('rejects one value per batch', () => {
    expect(checkMessageSavings(simulate(noBatching, 100), workload, 3)).toMatchObject({
      reason: 'too-many-forwards',
      expected: 533,
      actual: 1600,
    })
  })

  it('accepts exactly the cost of flooding if the factor is 1', () => {
    expect(checkMessageSavings(simulate(noBatching, 100), workload, 1)).toEqual({ kind: 'holds' })
  })

  it('applies only if there are enough values to fill a batch', () => {
    expect(checkMessageSavings(simulate(noBatching, 9), workload, 3)).toEqual({ kind: 'holds' })
    expect(checkMessageSavings(simulate(noBatching, 10), workload, 3).kind).toBe('fails')
  })

  it('ignores replies', () => {
    const usesRpc: ProgramMain = (node) => {
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.rpc(peer, { type: 'batch', messages: [message] }).catch(() => {})
      })
      node.on('batch', () => ({ type: 'batch_ok' }))
    }
    expect(checkMessageSavings(simulate(usesRpc, 10), workload, 4)).toEqual({ kind: 'holds' })
    expect(checkMessageSavings(simulate(usesRpc, 10), workload, 5).kind).toBe('fails')
  })
})
