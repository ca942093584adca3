import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { getHandlerLabel } from '../../../lib/simulator/trace/event.ts'
import { eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'
import { throwing } from '../fixtures.ts'

describe('a message on the simulated network', () => {
  it('has any user-supplied msg_id removed', () => {
    const run = runOnN1((node) => node.send('n2', { type: 'note', n: 1, msg_id: 77 }))
    expect(getSentBodies(run)).toEqual([{ type: 'note', n: 1 }])
  })

  it('carries the msg_id assigned by rpc', () => {
    const run = runOnN1((node) => void node.rpc('n2', { type: 'note', msg_id: 77 }).catch(() => {}))
    expect(getSentBodies(run)).toEqual([{ type: 'note', msg_id: 1 }])
  })

  it('is copied at send time', () => {
    const run = runOnN1((node) => {
      const body = { type: 'note', list: [1] }
      node.send('n2', body)
      body.list.push(2)
    })
    expect(getSentBodies(run)).toEqual([{ type: 'note', list: [1] }])
  })

  it('is dropped if the destination does not exist', () => {
    const run = runOnN1((node) => node.send('n9', { type: 'note' }))
    expect(eventsOfKind(run, 'drop')).toMatchObject([{ src: 'n1', dest: 'n9', reason: 'no-such-node' }])
  })

  it('has normal latency when a node sends it to itself', () => {
    const run = runOnN1((node) => node.send('n1', { type: 'note' }))
    expect(getLogs(run)).toEqual(['note at 110'])
  })

  it('has no latency or loss when sent to a client', () => {
    const run = runOnN1((node) => node.send('c1', { type: 'note' }), { loss: 1 })
    expect(eventsOfKind(run, 'deliver').at(-1)).toMatchObject({ at: 100, dest: 'c1' })
  })

  const sendTo = (dest: unknown) => (node: Node) => node.send(dest as string, { type: 'note' })
  const sendSet = (node: Node) => node.send('n2', { type: 'note', when: { start: new Set() } })

  it.each<[string, (node: Node) => void, RegExp]>([
    ['its destination is undefined', sendTo(undefined), /^Error: .*undefined/],
    ['its destination is null', sendTo(null), /^Error: .*null/],
    ['its destination is an array', sendTo(['n2']), /^Error: .*object/],
    ['its destination is a number', sendTo(2), /^Error: .*number/],
    ['it has a non-JSON value', sendSet, /^TypeError: .*when\.start.*Set/],
    ['its error code is NaN', (node) => throwing(node.error(Number.NaN))(), /^TypeError: .*code.*NaN/],
  ])('ends the run if %s', (_, action, pattern) => {
    const { end } = runOnN1(action).trace
    expect(end).toMatchObject({ kind: 'threw', at: 100, node: 'n1', while: getHandlerLabel('go') })
    expect(end).toHaveProperty('error', expect.stringMatching(pattern))
  })
})

describe('a client’s request', () => {
  it('gets error 12 if it violates the contract', () => {
    const run = simulateProgram((node) => node.on('broadcast', () => ({ type: 'broadcast_ok' })), {
      operations: [{ at: 0, client: 'c1', node: 'n1', body: { type: 'broadcast', message: null } }],
    })
    expect(run.index.operations[0]?.reply?.body).toEqual({
      type: 'error',
      code: 12,
      text: expect.stringContaining('broadcast.message'),
      in_reply_to: 1,
    })
  })
})

it('the client contract does not apply to requests between nodes', () => {
  const main = (node: Node) => {
    node.on('go', () => void node.rpc('n2', { type: 'broadcast' }).catch(() => {}))
    node.on('broadcast', () => ({ type: 'ok' }))
  }
  const run = simulateProgram(main, { operations: [request(0, 'n1', 'go')] })
  expect(getSentBodies(run, 'n2')).toMatchObject([{ type: 'ok' }])
})

/** Runs `action` on n1 at 100 ms. Every node logs the notes that it receives. */
function runOnN1(action: (node: Node) => void, plan: Parameters<typeof simulateProgram>[1] = {}) {
  const main = (node: Node) => {
    node.on('go', () => action(node))
    const start = node.now()
    node.on('note', () => node.log(`note at ${node.now() - start}`))
  }
  return simulateProgram(main, { operations: [request(100, 'n1', 'go')], ...plan })
}

function getSentBodies(run: ReturnType<typeof simulateProgram>, src = 'n1') {
  return eventsOfKind(run, 'send')
    .filter((event) => event.src === src)
    .map(({ body }) => body)
}
