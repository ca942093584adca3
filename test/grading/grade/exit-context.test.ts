import { expect, it } from 'vitest'
import { describeExitContext } from '../../../lib/grading/grade/exit-context.ts'
import type { RunEnd } from '../../../lib/simulator/trace/event.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

/** As if the program had thrown at the end of a run. */
function thrownIn(plan: Partial<Plan>, during = 'the handler of "broadcast"') {
  const { trace } = simulateProgram(storeOnlyProgram, plan)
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

const pair = { nodes: ['n1', 'n2'], operations: [broadcast(100, 'n2', 7)] }

it.each<[string, Partial<Plan>, string]>([
  [
    'it has no neighbours',
    { ...pair, topology: { n1: [], n2: [] } },
    'The topology of this run gives n2 no neighbours.',
  ],
  [
    'it had come back',
    { ...pair, faults: [{ kind: 'crash', node: 'n2', at: 20, restartAt: 50 }] },
    'n2 had been down, and started at 50 ms with nothing remembered.',
  ],
])('a run that a node ended tells that %s', (_, plan, sentence) => {
  expect(thrownIn({ until: 150, ...plan })).toContain(sentence)
})

it('tells the message in hand of a handler, and of nothing else', () => {
  const inHand = 'It was handling {"type":"broadcast","message":7,"msg_id":1} from c1.'
  expect(thrownIn({ until: 150, ...pair })).toEqual([inHand])
  expect(thrownIn({ until: 150, ...pair }, 'node.every(100, …)')).toEqual([])
})
