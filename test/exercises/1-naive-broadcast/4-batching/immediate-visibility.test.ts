import { describe, expect, it } from 'vitest'
import { checkImmediateVisibility } from '../../../../exercises/1-naive-broadcast/4-batching/checks/immediate-visibility.ts'
import readMissesBuffer from '../../../../solutions/1-naive-broadcast/4-batching/mistakes/read-misses-buffer.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/ticker.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

const plan = { topology: { n1: ['n2'], n2: ['n1'] }, operations: [broadcast(100, 'n1', 42)], until: 1000 }

describe('checkImmediateVisibility', () => {
  it('accepts reads that include buffered values', () => {
    expect(checkImmediateVisibility(simulateProgram(correctProgram, plan), workload)).toEqual({
      kind: 'holds',
    })
  })

  it("rejects a client's value that becomes readable late", () => {
    expect(checkImmediateVisibility(simulateProgram(readMissesBuffer, plan), workload)).toMatchObject({
      reason: 'value-visible-late',
      value: 42,
      steps: [{ at: 100 }, { at: 150, node: 'n1' }],
    })
  })

  it('rejects a batched value that becomes readable late', () => {
    const main: ProgramMain = (node) => {
      const seen = installBroadcastHandlers(node, (message) =>
        node.send('n2', { type: 'batch', messages: [message] }),
      )
      node.on('batch', ({ messages }) => void node.after(5, () => seen.add(messages[0]) && undefined))
    }
    expect(checkImmediateVisibility(simulateProgram(main, plan), workload)).toMatchObject({
      steps: [{ at: 110 }, { at: 115, node: 'n2' }],
    })
  })

  it('ignores a value that never becomes readable', () => {
    const main: ProgramMain = (node) => {
      storeOnlyProgram(node)
      node.on('broadcast', () => ({ type: 'broadcast_ok' }))
    }
    expect(checkImmediateVisibility(simulateProgram(main, plan), workload)).toEqual({ kind: 'holds' })
  })
})
