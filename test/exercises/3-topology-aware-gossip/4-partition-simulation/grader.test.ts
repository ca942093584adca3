import { expect, it } from 'vitest'
import {
  sendsGivenUp,
  stretchesOf,
} from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/block-counts.ts'
import { cameFromBlocked } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/blocked-messages.ts'
import { Blocks } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/blocks.ts'
import { groupsOf } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/reachable-groups.ts'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader.ts'
import { equalWithinMs } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/scenarios/orders.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, testScenarios } from '../../../support/task-grading.ts'
import { cutOff } from './cut-off.ts'

/** Slow, and right: it tells nothing when a value comes, and only one peer each time, all of them within 2.8 s. */
const slow = (node: Node) => {
  cutOff({
    isQuiet: () => true,
    more(self) {
      let turn = 0
      node.on('topology', () => ({ type: 'topology_ok' }))
      node.every(700, () => {
        const peer = node.peers[turn++ % node.peers.length]
        if (peer === undefined) return
        if (self.blocked.has(peer)) self.dropped++
        else node.send(peer, { type: 'state', messages: [...self.seen] })
      })
    },
  })(node)
}

const quick = (node: Node) => {
  cutOff({ more: () => node.on('topology', () => ({ type: 'topology_ok' })) })(node)
}

testScenarios(
  grader,
  {
    'a program that tells everybody at once': quick,
    'a program that tells one peer every 700 ms': slow,
  },
  { seeds: [1, 2] },
)

it('orders fall between a message and its arrival', () => {
  const refused = cameFromBlocked(simulateProgram(quick, buildScenarioPlan(grader, 'under-way')))
  expect(refused.some(({ sent, order }) => sent.event.id < order.came)).toBe(true)
})

it('shows how many sends were given up, at a moment at which nothing else happens', () => {
  const one = simulateProgram(quick, buildScenarioPlan(grader, 'one-blocks-one'))
  const given = stretchesOf(one).flatMap((stretch) => sendsGivenUp(one, new Blocks(one), stretch) ?? [])
  expect(given).toMatchObject([{ each: 1, most: 1 }])
})

it.each(['two-groups', 'replaced'])('%s leaves each group time to agree', (name) => {
  const groups = groupsOf(simulateProgram(quick, buildScenarioPlan(grader, name))).filter(
    ({ isWhole, from, to }) => !isWhole && to - from > equalWithinMs,
  )
  expect(groups.map(({ nodes }) => nodes.length).sort()).toEqual([2, 3])
})
