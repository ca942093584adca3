import { describe, expect, it } from 'vitest'
import { checkQuiescence } from '../../../../lib/rules/checks/network/quiescence.ts'
import { ringTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import noDedup from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram } from '../../../support/run.ts'

/** n1 resends its values to n2 every 500 ms. */
function gossipForever(node: Node): void {
  const seen = installBroadcastHandlers(node)
  if (node.id !== 'n1') return
  node.every(500, () => {
    for (const message of seen) node.send('n2', { type: 'gossip', message })
  })
}

const plan = { operations: [broadcast(100, 'n1', 42)], until: 4000 }

describe('checkQuiescence passes', () => {
  it('when a later request extends the deadline', () => {
    const late = { ...plan, operations: [...plan.operations, read(1900, 'n2', 'c2')] }
    expect(checkQuiescence(simulateProgram(gossipForever, { ...late, until: 3900 }), 2000)).toEqual({
      kind: 'holds',
    })
  })

  it('when the last message is sent exactly at the deadline', () => {
    // The request is at 100 ms and the last message at 3,500 ms.
    const run = simulateProgram(gossipForever, plan)
    expect(checkQuiescence(run, 3400)).toEqual({ kind: 'holds' })
    expect(checkQuiescence(run, 3399)).toMatchObject({ at: 3500, actual: 1 })
  })
})

it('checkQuiescence skips a run that finite traffic stopped early', () => {
  const run = simulateProgram(gossipForever, { ...plan, caps: { messages: 5 } })
  expect(checkQuiescence(run, 2000).kind).toBe('skipped')
})

describe('checkQuiescence fails', () => {
  it('when traffic continues, and points to the busiest link', () => {
    const main = (node: Node) => {
      gossipForever(node)
      if (node.id === 'n2') node.after(3600, () => node.send('n1', { type: 'gossip', message: 42 }))
    }
    const finding = expectFailure(checkQuiescence(simulateProgram(main, plan), 2000))
    expect(finding).toMatchObject({ reason: 'traffic-after-deadline', at: 2500, actual: 4 })
    expect(finding.steps.at(-1)).toMatchObject({ at: 3500, link: { from: 'n1', to: 'n2' } })
  })

  it('when a message storm hits the cap', () => {
    const storm = simulateProgram(noDedup, {
      topology: ringTopology(6),
      operations: [broadcast(100, 'n1', 42)],
      caps: { messages: 300 },
    })
    const finding = expectFailure(checkQuiescence(storm, 2000))
    expect(finding).toMatchObject({ reason: 'message-storm', at: storm.trace.end.at })
    expect(finding.steps.at(-1)?.link).toBeDefined()
  })
})
