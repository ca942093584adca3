import { describe, expect, it } from 'vitest'
import { statsAgree } from '../../../../exercises/2-gossip-protocol/5-tuning/checks/gossip-stats.ts'
import { lossyUnderPartition } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/lossy-under-partition.ts'
import { detectDivisionByZero } from '../../../../lib/grading/checks/mistakes/division-by-zero.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { sendOnceProgram } from '../../../support/programs.ts'
import { broadcast, request, simulateProgram } from '../../../support/run.ts'

type Stats = { [field: string]: unknown }

/** Tells all others, and counts; `change` may falsify what it says. */
function counter(change: (stats: Stats) => void = () => {}, { ticks = false } = {}): ProgramMain {
  return (node: Node) => {
    const seen = new Set()
    let [received, sent] = [0, 0]
    node.on('broadcast', ({ message }) => {
      received++
      seen.add(message)
      for (const peer of node.peers) {
        sent++
        node.send(peer, { type: 'tell', message })
      }
      if (ticks) node.send(node.id, { type: 'tick' })
      return { type: 'broadcast_ok' }
    })
    node.on('tick', () => {})
    node.on('tell', ({ message }) => void seen.add(message))
    node.on('gossip_stats', () => {
      const stats = {
        broadcasts_received: received,
        gossip_messages_sent: sent,
        messages_per_op: received === 0 ? 0 : sent / received,
        unique_messages: seen.size,
      }
      change(stats)
      return { type: 'gossip_stats_ok', ...stats }
    })
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  }
}

const plan = {
  nodes: ['n1', 'n2', 'n3'],
  operations: [
    request(5, 'n1', 'gossip_stats'),
    broadcast(10, 'n1', 1, 'c2'),
    broadcast(20, 'n1', 1, 'c3'),
    broadcast(30, 'n2', 2, 'c4'),
    request(100, 'n1', 'gossip_stats', 'c5'),
  ],
  until: 1000,
}

describe('statistics', () => {
  it('agree with what was counted', () => {
    expect(statsAgree(simulateProgram(counter(), plan))).toEqual({ kind: 'holds' })
  })

  it('leave out what a node sends to itself', () => {
    expect(statsAgree(simulateProgram(counter(undefined, { ticks: true }), plan))).toEqual({ kind: 'holds' })
  })

  it('may round the ratio', () => {
    const rounded = counter((stats) =>
      Object.assign(stats, { messages_per_op: Math.round(Number(stats.messages_per_op)) }),
    )
    expect(statsAgree(simulateProgram(rounded, plan))).toEqual({ kind: 'holds' })
  })

  it.each<[string, number, string]>([
    [
      'broadcasts_received',
      1,
      'the number of broadcasts that clients had sent it was 2; its broadcasts_received was 3.',
    ],
    [
      'gossip_messages_sent',
      -1,
      'messages it had sent to other nodes, answers left out, was 4; its gossip_messages_sent was 3.',
    ],
    ['unique_messages', 1, 'the number of values it knew was 2; its unique_messages was 3.'],
    [
      'messages_per_op',
      0.02,
      'messages sent for each broadcast received were 2; its messages_per_op was 2.02.',
    ],
  ])('fail with another %s', (field, more, message) => {
    const lying = counter((stats) => {
      if (stats.broadcasts_received !== 0) stats[field] = Number(stats[field]) + more
    })
    expect(expectFailure(statsAgree(simulateProgram(lying, plan))).message).toContain(message)
  })
})

const ratio = { report: 'gossip_stats', ratio: 'messages_per_op', by: 'broadcast' }

describe('a division by zero', () => {
  it('is seen in the throw that ends the run', () => {
    const divider = counter((stats) => {
      stats.messages_per_op = Number(stats.gossip_messages_sent) / Number(stats.broadcasts_received)
    })
    expect(detectDivisionByZero(simulateProgram(divider, plan), ratio)).toMatch(
      /^At 5 ms n1 was asked for its "gossip_stats", before any client had sent it a "broadcast"\. It could not answer: .*NaN/,
    )
  })

  it('is seen in an answer without a number', () => {
    const nothing = counter((stats) => {
      if (stats.broadcasts_received === 0) stats.messages_per_op = null
    })
    expect(detectDivisionByZero(simulateProgram(nothing, plan), ratio)).toMatch(
      /Its messages_per_op was null\.$/,
    )
  })

  it('is not what another throw means', () => {
    const thrower = counter(() => {
      throw new Error('something else')
    })
    expect(detectDivisionByZero(simulateProgram(thrower, plan), ratio)).toBeUndefined()
    expect(detectDivisionByZero(simulateProgram(counter(), plan), ratio)).toBeUndefined()
  })
})

describe('a loss in a cut', () => {
  it('is seen where nobody sends again', () => {
    expect(lossyUnderPartition.evidence(runPartitioned(sendOnceProgram))).toBe(
      'n1 sent 4711 to n2 at 2 s, and the partition "halves" dropped it. The last partition healed at 6 s; after that nobody sent it to anybody. So it went with 1 value.',
    )
  })

  it('is none where somebody does', () => {
    expect(lossyUnderPartition.evidence(runPartitioned(createRetryingProgram(1000)))).toBeUndefined()
  })

  it('is not what is wrong where it was sent three times', () => {
    expect(lossyUnderPartition.evidence(runPartitioned(createRetryingProgram(300, 3)))).toBeUndefined()
  })

  it('is not what is wrong where nodes compare and find no difference', () => {
    const comparer: ProgramMain = (node) => {
      sendOnceProgram(node)
      node.on('have', () => {})
      node.every(1000, () => {
        for (const peer of node.peers) node.send(peer, { type: 'have', amount: 1 })
      })
    }
    expect(lossyUnderPartition.evidence(runPartitioned(comparer))).toBeUndefined()
  })
})
