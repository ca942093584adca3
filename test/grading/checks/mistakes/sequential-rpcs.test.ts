import { expect, it } from 'vitest'
import { detectSequentialRpcs } from '../../../../lib/grading/checks/mistakes/sequential-rpcs.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { simulateProgram } from '../../../support/run.ts'

/** A round every 200 ms: the second peer is asked `atOnce`, or when the first has answered. */
const asking = (atOnce: boolean) => (node: Node) => {
  const [first = '', second = ''] = node.peers
  const ask = (peer: string) => void node.rpc(peer, { type: 'ask' })
  node.on('ask', () => ({ type: 'ask_ok' }))
  node.every(200, () => {
    ask(first)
    if (atOnce) ask(second)
  })
  // It sees answers, too, and before anybody who awaits them.
  node.filter(({ src, body }) => {
    if (!atOnce && src === first && body.type === 'ask_ok') ask(second)
    return true
  })
}

const plan = { nodes: ['n1', 'n2', 'n3'], until: 2000 }

it('a node that asks the next peer when the one before has answered is told so', () => {
  expect(detectSequentialRpcs(simulateProgram(asking(false), plan))).toBe(
    'n1 never sent to two nodes at once. At 220 ms the answer of n2 came, and only then n1 sent n3 an "ask"; so it went 9 times.',
  )
})

it('a node that asks all at once is not', () => {
  expect(detectSequentialRpcs(simulateProgram(asking(true), plan))).toBeUndefined()
})
