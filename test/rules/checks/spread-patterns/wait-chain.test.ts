import { describe, expect, it } from 'vitest'
import { checkReplies } from '../../../../lib/rules/checks/requests/replies.ts'
import { findWaitChain } from '../../../../lib/rules/checks/spread-patterns/wait-chain.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { isClient } from '../../../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../../../support/finding.ts'
import { request, simulateProgram } from '../../../support/run.ts'

/** Each node calls its `next` node and replies after its delay, if it has one. The client gets a timeout after 1 s. */
function simulateWaits(next: { [node: string]: string }, delays: { [node: string]: number }) {
  const main = (node: Node) => {
    let hasForwarded = false
    node.on('go', (_body, message) => {
      const dest = next[node.id]
      if (dest !== undefined && !hasForwarded) node.rpc(dest, { type: 'go' }).catch(() => {})
      hasForwarded = true
      const delay = isClient(message.src) ? 1000 : delays[node.id]
      const reply = isClient(message.src) ? { type: 'error', code: 0 } : { type: 'go_ok' }
      if (delay !== undefined) node.after(delay, () => node.reply(message, reply))
    })
  }
  const run = simulateProgram(main, { nodes: ['n1', 'n2', 'n3'], operations: [request(100, 'n1', 'go')] })
  const [operation] = run.index.operations
  if (operation?.sent.reply === undefined) throw new Error('expected n1 to reply')
  return { run, waits: findWaitChain(run, operation, operation.sent.reply.event) }
}

describe('findWaitChain', () => {
  it('follows nested RPCs to explain a timeout', () => {
    const { run, waits } = simulateWaits({ n1: 'n2', n2: 'n3' }, { n2: 1500, n3: 1400 })
    expect(waits).toEqual({ nodes: ['n1', 'n2', 'n3'], end: 'open' })
    const { steps } = expectFailure(checkReplies(run, { go: { type: 'go_ok', fields: {} } }))
    expect(steps[1]).toMatchObject({ link: { from: 'n1', to: 'n2' }, isCause: true })
  })

  it('detects a circular wait', () => {
    const { waits } = simulateWaits({ n1: 'n2', n2: 'n3', n3: 'n1' }, { n1: 1200, n2: 1500, n3: 1400 })
    expect(waits).toEqual({ nodes: ['n1', 'n2', 'n3', 'n1'], end: 'cycle' })
  })

  it('detects that the last node never replied', () => {
    const { waits } = simulateWaits({ n1: 'n2', n2: 'n3' }, {})
    expect(waits).toEqual({ nodes: ['n1', 'n2', 'n3'], end: 'no-reply' })
  })

  it('ignores a single wait', () => {
    expect(simulateWaits({ n1: 'n2' }, {}).waits).toBeUndefined()
  })
})
