import { describe, expect, it } from 'vitest'
import { checkRoundReplies } from '../../../../exercises/2-gossip-protocol/3-gossip-timer/checks/round-replies.ts'
import { checkNewCounts } from '../../../../exercises/2-gossip-protocol/3-gossip-timer/checks/sync-counts.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { baseGossipPlan, createGossiper } from '../../../support/gossiper.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { request, simulateProgram } from '../../../support/run.ts'

const sync = (at: number, messages: (number | string)[]) => ({
  at,
  client: `c${at}`,
  node: 'n1',
  body: { type: 'gossip_sync', messages },
})
const checkSyncs = (
  main: ProgramMain,
  operations = [sync(10, [1, '1']), sync(20, [1, '1', 2, 2]), sync(30, [])],
) => checkNewCounts(simulateProgram(main, { ...baseGossipPlan, operations }))

describe('checkNewCounts', () => {
  it('accepts counting each new value once', () => {
    expect(checkSyncs(createGossiper())).toEqual({ kind: 'holds' })
  })

  it('rejects counting known values', () => {
    const finding = checkSyncs(createGossiper({ reportNewCount: (_, total) => total }))
    expect(finding).toMatchObject({ reason: 'wrong-new-count', at: 20, expected: 1, actual: 4 })
  })
})

describe('checkNewCounts with delayed processing', () => {
  const createSlowNode =
    (count: (newValues: number) => number): ProgramMain =>
    (node) => {
      const seen = new Set<Value>()
      createGossiper()(node)
      node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
      node.on('gossip_sync', ({ messages }: { messages: Value[] }, request) => {
        node.after(5, () => {
          const before = seen.size
          for (const message of messages) seen.add(message)
          node.reply(request, { type: 'gossip_sync_ok', new_count: count(seen.size - before) })
        })
      })
    }
  const check = (count: (newValues: number) => number, at: number) =>
    checkSyncs(createSlowNode(count), [sync(10, [1, 2]), sync(at, [1, 2, 3])])

  it('allows omitting values that another message delivered in the meantime', () => {
    expect(check((newValues) => newValues, 12)).toEqual({ kind: 'holds' })
  })

  it('rejects omitting other values', () => {
    expect(check(() => 0, 12).kind).toBe('fails')
    expect(check((newValues) => newValues - 1, 30).kind).toBe('fails')
  })
})

describe('checkRoundReplies', () => {
  const plan = { ...baseGossipPlan, operations: [sync(10, [1, 2]), request(20, 'n1', 'gossip_round')] }
  const check = (change: (reply: { [field: string]: number }, node: Node) => void) =>
    checkRoundReplies(
      simulateProgram((node) => {
        createGossiper()(node)
        node.on('gossip_round', () => {
          for (const peer of node.peers) node.send(peer, { type: 'gossip_sync', messages: [1, 2, 3] })
          const reply = { peers_contacted: 2, messages_sent: 2 }
          change(reply, node)
          return { type: 'gossip_round_ok', ...reply }
        })
      }, plan),
    )

  it.each([
    ['the requests', 2],
    ['the values per request', 3],
    ['the values in total', 6],
  ])('accepts a messages_sent that counts %s', (_, messages_sent) => {
    expect(check((reply) => Object.assign(reply, { messages_sent }))).toEqual({ kind: 'holds' })
  })

  it.each([
    [{ peers_contacted: 3 }, { reason: 'wrong-peers-contacted', expected: 2, actual: 3 }],
    [{ messages_sent: 4 }, { reason: 'wrong-messages-sent', expected: [2, 6, 3], actual: 4 }],
  ])('rejects %o', (fields, failure) => {
    expect(check((reply) => Object.assign(reply, fields))).toMatchObject(failure)
  })

  it('rejects contacting a peer twice', () => {
    const finding = check((_, node) => node.send('n2', { type: 'gossip_sync', messages: [1, 2, 3] }))
    expect(finding).toMatchObject({ reason: 'duplicate-target' })
  })
})
