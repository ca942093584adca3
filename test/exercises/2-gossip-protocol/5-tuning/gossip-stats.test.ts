import { describe, expect, it } from 'vitest'
import { reportsStats } from '../../../../exercises/2-gossip-protocol/5-tuning/grader/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { sendOnceProgram } from '../../../support/programs.ts'
import { broadcast, request, simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'

type Stats = { [field: string]: unknown }

/** Sends each broadcast to all peers. `editStats` can alter the reported counters. */
function createProgram(
  editStats: (stats: Stats) => void = () => {},
  { sendsToSelf = false } = {},
): ProgramMain {
  return (node: Node) => {
    const seen = new Set()
    let [received, sent] = [0, 0]
    node.on('broadcast', ({ message }) => {
      received++
      seen.add(message)
      for (const peer of node.peers) {
        sent++
        node.send(peer, { type: 'gossip', message })
      }
      if (sendsToSelf) node.send(node.id, { type: 'tick' })
      return { type: 'broadcast_ok' }
    })
    node.on('tick', () => {})
    node.on('gossip', ({ message }) => void seen.add(message))
    node.on('gossip_stats', () => {
      const stats = {
        broadcasts_received: received,
        gossip_messages_sent: sent,
        messages_per_op: received === 0 ? 0 : sent / received,
        unique_messages: seen.size,
      }
      editStats(stats)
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

describe('reportsStats', () => {
  const roundRatio = (stats: Stats) => {
    stats.messages_per_op = Math.round(Number(stats.messages_per_op))
  }

  it.each([
    ['counters that match the trace', createProgram()],
    ['counters that exclude messages to the node itself', createProgram(undefined, { sendsToSelf: true })],
    ['a rounded ratio', createProgram(roundRatio)],
  ])('accepts %s', (_, program) => {
    expect(applyRule(reportsStats, simulateProgram(program, plan))).toEqual({ kind: 'holds' })
  })

  it.each([
    ['broadcasts_received', 2, 3],
    ['gossip_messages_sent', 4, 3],
    ['unique_messages', 2, 3],
    ['messages_per_op', 2, 2.02],
  ])('rejects a wrong %s', (field, expected, actual) => {
    const program = createProgram((stats) => {
      if (stats.broadcasts_received !== 0) stats[field] = actual
    })
    expect(applyRule(reportsStats, simulateProgram(program, plan))).toMatchObject({
      reason: 'wrong-stats',
      expected: { [field]: expected },
      actual: { [field]: actual },
    })
  })
})

describe('division-by-zero', () => {
  it('detects a NaN that crashes the program', () => {
    const program = createProgram((stats) => {
      stats.messages_per_op = Number(stats.gossip_messages_sent) / Number(stats.broadcasts_received)
    })
    expect(detectMistakes(grader, simulateProgram(program, plan))).toContain('division-by-zero')
  })

  it('detects a null ratio', () => {
    const program = createProgram((stats) => {
      if (stats.broadcasts_received === 0) stats.messages_per_op = null
    })
    expect(detectMistakes(grader, simulateProgram(program, plan))).toContain('division-by-zero')
  })

  it('ignores unrelated errors and correct programs', () => {
    const program = createProgram(() => {
      throw new Error('something else')
    })
    expect(detectMistakes(grader, simulateProgram(program, plan))).not.toContain('division-by-zero')
    expect(detectMistakes(grader, simulateProgram(createProgram(), plan))).not.toContain('division-by-zero')
  })
})

describe('fire-and-forget', () => {
  it('is detected when a dropped value is never resent', () => {
    expect(detectMistakes(grader, runPartitioned(sendOnceProgram))).toContain('fire-and-forget')
  })

  const sendsDigests: ProgramMain = (node) => {
    sendOnceProgram(node)
    node.on('digest', () => {})
    node.every(1000, () => {
      for (const peer of node.peers) node.send(peer, { type: 'digest', count: 1 })
    })
  }

  it.each([
    ['keeps retrying', createRetryingProgram(1000)],
    ['gives up after three attempts', createRetryingProgram(300, 3)],
    ['attempts anti-entropy', sendsDigests],
  ])('is not reported when the node %s', (_, program) => {
    expect(detectMistakes(grader, runPartitioned(program))).not.toContain('fire-and-forget')
  })
})
