import { expect, it } from 'vitest'
import { describeExitContext } from '../../lib/report/exit-context.ts'
import { getHandlerLabel, type RunEnd, timerLabel } from '../../lib/simulator/trace/event.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { storeOnlyProgram } from '../support/programs.ts'
import { broadcast, simulateProgram } from '../support/run.ts'

/** Describes a run as if n2 had thrown at the end of it. */
function describeThrow(plan: Partial<Plan>, during = timerLabel) {
  const { trace } = simulateProgram(storeOnlyProgram, {
    operations: [broadcast(100, 'n2', 7)],
    until: 150,
    ...plan,
  })
  const end: RunEnd = {
    kind: 'threw',
    at: trace.end.at,
    node: 'n2',
    while: during,
    error: 'Error',
    stack: '',
  }
  return describeExitContext({ ...trace, end })
}

it('notes that the node has no neighbors or peers only if it hangs', () => {
  for (const topology of [{ n1: [], n2: [] }, { n2: [] }]) {
    const { trace } = simulateProgram(storeOnlyProgram, { topology })
    const end = { kind: 'stuck', at: 0, node: 'n2', while: timerLabel } as RunEnd
    expect(describeExitContext({ ...trace, end })).toEqual([expect.stringContaining('n2')])
    expect(describeThrow({ topology })).toEqual([])
  }
})

it('says that an undefined destination may come from having no peers', () => {
  const mentionsPeers = (nodes: string[]) => {
    const { end } = simulateProgram((node) => node.send(node.peers[5] as string, { type: 'x' }), {
      nodes,
    }).trace
    return end.kind === 'threw' && end.error.includes('peers')
  }
  expect([['n1'], ['n1', 'n2']].map(mentionsPeers)).toEqual([true, false])
})

it('notes when the node restarted', () => {
  const notes = describeThrow({ faults: [{ kind: 'crash', node: 'n2', at: 20, restartAt: 50 }] })
  expect(notes).toEqual([expect.stringMatching(/n2.*50 ms/)])
})

it('quotes the message only if its handler threw', () => {
  expect(describeThrow({}, getHandlerLabel('broadcast'))).toEqual([expect.stringMatching(/"message":7.*c1/)])
  expect(describeThrow({})).toEqual([])
})
