import { describe, expect, it } from 'vitest'
import { checkPropagationTime } from '../../../../exercises/1-naive-broadcast/4-batching/checks/propagation-time.ts'
import { lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const plan: Partial<Plan> = {
  topology: lineTopology(3),
  operations: [broadcast(100, 'n1', 42)],
  until: 5000,
}

/** Each node forwards a value to the next one after `ms`. */
const forwardAfter = (ms: number): ProgramMain => {
  return (node) => {
    const forward = (message: unknown) => {
      const next = node.nodeIds[node.nodeIds.indexOf(node.id) + 1]
      if (next !== undefined) node.after(ms, () => node.send(next, { type: 'batch', messages: [message] }))
    }
    const seen = installBroadcastHandlers(node, forward)
    node.on('batch', ({ messages: [value] }) => {
      seen.add(value)
      forward(value)
    })
  }
}

describe('checkPropagationTime', () => {
  it('accepts a value that arrives exactly at the deadline', () => {
    expect(checkPropagationTime(simulateProgram(forwardAfter(200), plan), 420)).toEqual({ kind: 'holds' })
  })

  it('rejects a late value and points to the last node', () => {
    expect(checkPropagationTime(simulateProgram(forwardAfter(200), plan), 419)).toMatchObject({
      reason: 'slow-propagation',
      at: 519,
      value: 42,
      steps: [
        { at: 100, node: 'n1' },
        { at: 520, node: 'n3' },
      ],
    })
  })
})
