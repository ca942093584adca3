import { describe, expect, it } from 'vitest'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'
import { throwing } from '../fixtures.ts'

describe('node.filter', () => {
  it('drops a message before its handler runs, and reports the drop', () => {
    let calls = 0
    const harness = createNodeHarness((node) => {
      node.on('note', () => void calls++)
      node.filter(({ src }) => src !== 'n2')
    })
    harness.receive('n2', { type: 'note' })
    harness.receive('n3', { type: 'note' })
    expect([calls, harness.rejections]).toEqual([1, ['filter']])
  })

  it('drops RPC replies, so the calls time out', async () => {
    const outcomes: unknown[] = []
    const harness = createNodeHarness((node) => {
      node.filter(() => false)
      node.rpc('n2', { type: 'ping' }).catch(({ code }) => outcomes.push(code))
    })
    harness.receive('n2', { type: 'ping_ok', in_reply_to: 1 })
    harness.advanceTime(1000)
    await flushPromises()
    expect([outcomes, harness.rejections]).toEqual([[0], ['filter']])
  })

  it('drops a malformed request without replying', () => {
    const harness = createNodeHarness((node) => node.filter(() => false))
    harness.receive('c1', { type: 'echo' }, 1, 'echo needs the field "text"')
    expect(harness.sent).toEqual([])
  })

  it('replaces the previous filter', () => {
    const harness = createNodeHarness((node) => {
      node.on('ping', () => ({ type: 'ping_ok' }))
      node.filter(() => false)
      node.filter(() => true)
    })
    harness.receive('c1', { type: 'ping' }, 1)
    expect(harness.sent).toHaveLength(1)
  })

  it('does not apply to out-of-band queries', () => {
    const replies: object[] = []
    const harness = createNodeHarness((node) => {
      node.on('read', () => ({ type: 'read_ok' }))
      node.filter(() => false)
    })
    harness.query([{ type: 'read' }], (_, body) => replies.push(body))
    expect([replies, harness.rejections]).toEqual([[{ type: 'read_ok' }], []])
  })

  it('ends the run when it throws', () => {
    const harness = createNodeHarness((node) => node.filter(throwing(new Error('oops'))))
    harness.receive('n2', { type: 'note' })
    expect(harness.failures).toEqual([{ during: 'node.filter', error: 'Error: oops' }])
  })

  it('must be a function', () => {
    expect(() => createNodeHarness((node) => node.filter(true as never))).toThrow('node.filter(…)')
  })
})
