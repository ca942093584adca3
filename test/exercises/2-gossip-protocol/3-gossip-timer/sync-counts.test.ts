import { describe, expect, it } from 'vitest'
import { roundsAsAnswered } from '../../../../exercises/2-gossip-protocol/3-gossip-timer/checks/round-answers.ts'
import { newCountsAreRight } from '../../../../exercises/2-gossip-protocol/3-gossip-timer/checks/sync-counts.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../../../support/finding.ts'
import { baseGossipPlan, createGossiper } from '../../../support/gossiper.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { request, simulateProgram } from '../../../support/run.ts'

const sync = (at: number, messages: (number | string)[]) => ({
  ...{ at, client: `c${at}`, node: 'n1' },
  body: { type: 'gossip_sync', messages },
})
const operations = [sync(10, [1, '1']), sync(20, [1, '1', 2, 2]), sync(30, [])]

describe('new_count', () => {
  it('holds where it counts each unknown value once', () => {
    expect(newCountsAreRight(simulateProgram(createGossiper(), { ...baseGossipPlan, operations }))).toEqual({
      kind: 'holds',
    })
  })

  it('fails where known values count', () => {
    const ran = simulateProgram(createGossiper({ reportNewCount: (_, all) => all }), {
      ...baseGossipPlan,
      operations,
    })
    expect(expectFailure(newCountsAreRight(ran)).message).toBe(
      'At 20 ms n1 got a "gossip_sync" with 4 values from c20, of which 1 was new to it. Its answer should say new_count 1, and said 4.',
    )
  })
})

describe('the new_count of a node that takes its time', () => {
  /** Looks only a moment later at what came. */
  const slow =
    (count: (fresh: number) => number): ProgramMain =>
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
  const judged = (main: ProgramMain, at: number) =>
    newCountsAreRight(
      simulateProgram(main, { ...baseGossipPlan, operations: [sync(10, [1, 2]), sync(at, [1, 2, 3])] }),
    )

  it('may leave out what another message brought meanwhile', () => {
    expect(
      judged(
        slow((fresh) => fresh),
        12,
      ),
    ).toEqual({ kind: 'holds' })
  })

  it('may not leave out more', () => {
    expect(
      judged(
        slow(() => 0),
        12,
      ).kind,
    ).toBe('fails')
    expect(
      judged(
        slow((fresh) => fresh - 1),
        30,
      ).kind,
    ).toBe('fails')
  })
})

describe('a round that a client asked for', () => {
  const asked = { ...baseGossipPlan, operations: [sync(10, [1, 2]), request(20, 'n1', 'gossip_round')] }
  const judged = (change: (answer: { [field: string]: number }, node: Node) => void) =>
    roundsAsAnswered(
      simulateProgram((node) => {
        createGossiper()(node)
        node.on('gossip_round', () => {
          for (const peer of node.peers) node.send(peer, { type: 'gossip_sync', messages: [1, 2, 3] })
          const answer = { peers_contacted: 2, messages_sent: 2 }
          change(answer, node)
          return { type: 'gossip_round_ok', ...answer }
        })
      }, asked),
    )

  it.each([
    ['the requests', 2],
    ['the values in each', 3],
    ['the values in all', 6],
  ])('holds where messages_sent counts %s', (_, messages_sent) => {
    expect(judged((answer) => Object.assign(answer, { messages_sent }))).toEqual({ kind: 'holds' })
  })

  it('fails where the peers are not those', () => {
    expect(expectFailure(judged((answer) => Object.assign(answer, { peers_contacted: 3 }))).message).toBe(
      'At 20 ms n1 was asked for a "gossip_round" and answered peers_contacted 3 and messages_sent 2. It sent 2 "gossip_sync" then, to n2 and n3.',
    )
  })

  it('fails where neither requests nor values are that many', () => {
    expect(expectFailure(judged((answer) => Object.assign(answer, { messages_sent: 4 }))).message).toMatch(
      /messages_sent 4\. It sent 2 "gossip_sync" then, with 6 values in all\.$/,
    )
  })

  it('fails where a peer is told twice', () => {
    const twice = judged((_, node) => node.send('n2', { type: 'gossip_sync', messages: [1, 2, 3] }))
    expect(expectFailure(twice).message).toMatch(/It sent 3 "gossip_sync" then, to n2, n3 and n2\.$/)
  })
})
