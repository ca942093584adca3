import { describe, expect, it } from 'vitest'
import { reachesAllWithin } from '../../../../exercises/1-naive-broadcast/4-batching/checks/spread-time.ts'
import { lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const single: Partial<Plan> = {
  topology: lineTopology(3),
  operations: [broadcast(100, 'n1', 42)],
  until: 5000,
}

/** Every node tells the next one, so many milliseconds after it learned a value. */
const passingOnAfter = (ms: number): ProgramMain => {
  return (node) => {
    const tellNext = (message: unknown) => {
      const next = node.nodeIds[node.nodeIds.indexOf(node.id) + 1]
      if (next !== undefined) node.after(ms, () => node.send(next, { type: 'batch', messages: [message] }))
    }
    const seen = installBroadcastHandlers(node, tellNext)
    node.on('batch', ({ messages: [value] }) => {
      seen.add(value)
      tellNext(value)
    })
  }
}

describe('everybody', () => {
  it('knows a value in time', () => {
    expect(reachesAllWithin(simulateProgram(passingOnAfter(200), single), 420)).toEqual({ kind: 'holds' })
  })

  it('knows it too late, and the last one is named', () => {
    expect(expectFailure(reachesAllWithin(simulateProgram(passingOnAfter(200), single), 419))).toEqual({
      kind: 'fails',
      at: 519,
      message:
        'n1 learned 42 at 100 ms. Everybody should know it within 419 ms, by 519 ms; n3 learned it at 520 ms.',
    })
  })
})
