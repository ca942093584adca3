import { expect, it } from 'vitest'
import { sequentialRpcs } from '../../../lib/rules/mistakes/sequential-rpcs.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { simulateProgram } from '../../support/run.ts'

/** Sends a request to two peers every 200 ms, either concurrently or one after the other. */
const createProgram = (isConcurrent: boolean) => (node: Node) => {
  const [first = '', second = ''] = node.peers
  const sendRequest = (peer: string) => void node.rpc(peer, { type: 'ping' })
  node.on('ping', () => ({ type: 'ping_ok' }))
  node.every(200, () => {
    sendRequest(first)
    if (isConcurrent) sendRequest(second)
  })
  // A filter sees replies synchronously, unlike a promise callback.
  node.filter(({ src, body }) => {
    if (!isConcurrent && src === first && body.type === 'ping_ok') sendRequest(second)
    return true
  })
}

const plan = { nodes: ['n1', 'n2', 'n3'], until: 2000 }

it('detects a node that waits for one peer before contacting the next', () => {
  expect([...sequentialRpcs.evidence(simulateProgram(createProgram(false), plan))]).not.toEqual([])
})

it('ignores a node that contacts its peers concurrently', () => {
  expect([...sequentialRpcs.evidence(simulateProgram(createProgram(true), plan))]).toEqual([])
})
