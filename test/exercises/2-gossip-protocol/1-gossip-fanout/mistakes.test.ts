import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/grader.ts'
import { toShuffled } from '../../../../lib/rules/scenarios/sampling.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes, diagnoseProgram } from '../../../support/task-grading.ts'
import {
  buildMeshPlan,
  configure,
  createForwarder,
  type PeerSelector,
  roundRobinBroadcasts,
  selectByRandomSort,
  selectFirst,
  selectRandom,
} from './forwarder.ts'

const evidence = createEvidenceFinder(grader)

const uniform = selectRandom(2)
const singlePlan = buildMeshPlan(4, [broadcast(100, 'n1', 42)])
const broadcasts = roundRobinBroadcasts(16, 1)
const runWith = (select: PeerSelector, operations = broadcasts, nodes = 5) =>
  simulateProgram(createForwarder(select), { ...buildMeshPlan(nodes, operations), caps: { messages: 400 } })

describe('mistake detection', () => {
  it('detects nothing with uniform sampling', () => {
    expect(detectMistakes(grader, runWith(uniform))).toEqual([])
  })

  it('detects the first K peers as fixed-peers given enough waves', () => {
    expect(evidence('fixed-peers', runWith(selectFirst(2)))).toBeDefined()
    expect(evidence('fixed-peers', runWith(selectFirst(2), broadcasts.slice(0, 2)))).toBeUndefined()
  })

  it('does not report fixed-peers when there is nothing to choose', () => {
    expect(evidence('fixed-peers', runWith(selectFirst(2), broadcasts, 3))).toBeUndefined()
  })

  it('detects biased-shuffle when some list positions are favored', () => {
    const operations = roundRobinBroadcasts(400, 10, 10)
    const caps = { messages: 20_000, events: 80_000 }
    const runLarge = (select: PeerSelector) =>
      simulateProgram(createForwarder(select), { ...buildMeshPlan(10, operations), caps })
    expect(evidence('biased-shuffle', runLarge(selectByRandomSort))).toBeDefined()
    expect(evidence('biased-shuffle', runLarge(uniform))).toBeUndefined()
    expect(evidence('biased-shuffle', runLarge(selectFirst(2)))).toBeUndefined()
  })

  it('detects no-dedup when duplicates are forwarded', () => {
    const main = createForwarder(selectFirst(1), { forwardsDuplicates: true })
    const run = simulateProgram(main, { ...singlePlan, caps: { messages: 100 } })
    expect(evidence('no-dedup', run)).toBeDefined()
  })

  it('does not report no-dedup for sends triggered by an ack or a client', () => {
    const forwardsOnAck = (node: Node) => {
      const remaining = [...node.peers]
      const next = (message: unknown) => {
        const peer = remaining.shift()
        if (peer !== undefined) node.send(peer, { type: 'gossip', message })
      }
      const seen = installBroadcastHandlers(node, next)
      node.on('ack', ({ message }) => next(message))
      node.on('gossip', ({ message }, { src }) => {
        node.send(src, { type: 'ack', message })
        if (!seen.has(message)) next(message)
        seen.add(message)
      })
    }
    expect(evidence('no-dedup', simulateProgram(forwardsOnAck, singlePlan))).toBeUndefined()
    const forwardsClientDuplicates = (node: Node) => {
      const seen = new Set<number>()
      const forward = (message: number) => {
        seen.add(message)
        for (const peer of node.peers) node.send(peer, { type: 'gossip', message })
      }
      node.on('broadcast', ({ message }) => {
        forward(message)
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', ({ message }) => {
        if (!seen.has(message)) forward(message)
      })
    }
    const twice = buildMeshPlan(4, [broadcast(100, 'n1', 42), broadcast(900, 'n1', 42, 'c2')])
    const run = simulateProgram(forwardsClientDuplicates, twice)
    expect(evidence('no-dedup', run)).toBeUndefined()
  })

  it('detects samples-with-replacement when a wave repeats a peer', () => {
    const twice: PeerSelector = (node) => ({ peers: node.id === 'n1' ? ['n2', 'n2'] : [] })
    expect(evidence('samples-with-replacement', runWith(twice, broadcasts.slice(0, 3)))).toBeDefined()
  })

  it('does not report fixed-peers when senders are permanently removed from the peer list', () => {
    const remaining = new Map<string, string[]>()
    const shrinking: PeerSelector = (node, src) => {
      const peers = (remaining.get(node.id) ?? [...node.peers]).filter((peer) => peer !== src)
      remaining.set(node.id, peers)
      return { peers: toShuffled(() => node.random(), peers).slice(0, 2) }
    }
    expect(diagnoseProgram(grader, ['mesh-5'], createForwarder(shrinking))).toEqual([])
  })

  it('detects excludes-sender-after-sampling only if short waves occur at the predicted rate', () => {
    const removeSourceLast: PeerSelector = (node, src) => ({
      peers: toShuffled(() => node.random(), [...node.peers])
        .slice(0, 2)
        .filter((peer) => peer !== src),
    })
    const operations = roundRobinBroadcasts(32, 1)
    expect(evidence('excludes-sender-after-sampling', runWith(removeSourceLast, operations))).toBeDefined()
    const alwaysShort: PeerSelector = (node, src) => selectRandom(src.startsWith('c') ? 2 : 1)(node, src, 0)
    expect(evidence('excludes-sender-after-sampling', runWith(alwaysShort, operations))).toBeUndefined()
  })

  it.each([
    ['reports a crash only after the fanout exceeds the peer count', 43, true],
    ['ignores a crash with enough peers', 42, false],
  ])('fanout-exceeds-peers %s', (_, fatalValue, isDetected) => {
    const throwing: PeerSelector = (node, src, value) => {
      if (value === fatalValue) throw new Error('oops')
      return selectFirst(1)(node, src, value)
    }
    const operations = [
      ...['n1', 'n2', 'n3'].map((node) => configure(50, node, 1)),
      broadcast(100, 'n1', 42),
      configure(500, 'n1', 5),
      broadcast(600, 'n1', 43),
    ]
    const run = runWith(throwing, operations, 3)
    expect(run.trace.end.kind).toBe('threw')
    expect(evidence('fanout-exceeds-peers', run) !== undefined).toBe(isDetected)
  })
})
