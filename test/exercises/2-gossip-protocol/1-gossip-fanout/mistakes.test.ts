import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader.ts'
import { toShuffled } from '../../../../lib/grading/scenarios/sampling.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'
import {
  buildMeshPlan,
  configure,
  createForwarder,
  type PeerSelector,
  peersExcept,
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

  it('detects the first K peers as fixed-targets given enough waves', () => {
    expect(evidence('fixed-targets', runWith(selectFirst(2)))).toBeDefined()
    expect(evidence('fixed-targets', runWith(selectFirst(2), broadcasts.slice(0, 2)))).toBeUndefined()
  })

  it('detects fixed-targets when client values always go to the same peers', () => {
    const fixed: PeerSelector = (node, src) =>
      src.startsWith('c') ? { peers: ['n4', 'n2'] } : uniform(node, src, 0)
    expect(evidence('fixed-targets', runWith(fixed))).toBeDefined()
    expect(evidence('fixed-targets', runWith(fixed, broadcasts.slice(0, 3)))).toBeUndefined()
    // With two peers there is nothing to choose.
    expect(evidence('fixed-targets', runWith(selectFirst(2), broadcasts, 3))).toBeUndefined()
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

  it('detects forwards-every-receipt when duplicates are forwarded', () => {
    const main = createForwarder(selectFirst(1), { forwardsDuplicates: true })
    const run = simulateProgram(main, { ...singlePlan, caps: { messages: 100 } })
    expect(evidence('forwards-every-receipt', run)).toBeDefined()
  })

  it('does not report forwards-every-receipt for sends triggered by an ack or a client', () => {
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
    expect(evidence('forwards-every-receipt', simulateProgram(forwardsOnAck, singlePlan))).toBeUndefined()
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
    expect(evidence('forwards-every-receipt', run)).toBeUndefined()
  })

  it('detects with-replacement when a wave repeats a peer', () => {
    const twice: PeerSelector = (node) => ({ peers: node.id === 'n1' ? ['n2', 'n2'] : [] })
    expect(evidence('with-replacement', runWith(twice, broadcasts.slice(0, 3)))).toBeDefined()
  })

  it('detects echoes-to-source when a value is sent back', () => {
    const echo: PeerSelector = (node, src) => ({ peers: node.id === 'n1' ? ['n2'] : [src] })
    expect(evidence('echoes-to-source', runWith(echo, broadcasts.slice(0, 1)))).toBeDefined()
  })

  it('does not report echoes-to-source for an echo in a second wave', () => {
    const known = new Set<string>()
    const deduplicatesLate = (node: Node) => {
      node.on('broadcast', ({ message }) => {
        for (const peer of node.peers) node.send(peer, { type: 'gossip', message })
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', ({ message }, { src }) => {
        const key = `${node.id} ${message}`
        if (known.has(key)) return
        node.after(15, () => {
          known.add(key)
          for (const peer of peersExcept(node, src)) node.send(peer, { type: 'gossip', message })
        })
      })
    }
    const plan = buildMeshPlan(3, [broadcast(100, 'n1', 42), broadcast(100, 'n2', 42, 'c2')])
    const run = simulateProgram(deduplicatesLate, plan)
    expect(run.index.serverMessages.length).toBeGreaterThan(6)
    expect(evidence('echoes-to-source', run)).toBeUndefined()
  })

  it('does not report fixed-targets when senders are permanently removed from the peer list', () => {
    const remaining = new Map<string, string[]>()
    const shrinking: PeerSelector = (node, src) => {
      const peers = (remaining.get(node.id) ?? [...node.peers]).filter((peer) => peer !== src)
      remaining.set(node.id, peers)
      return { peers: toShuffled(() => node.random(), peers).slice(0, 2) }
    }
    const plan = { ...buildMeshPlan(5, roundRobinBroadcasts(80, 5)), until: 10_000 }
    expect(evidence('fixed-targets', simulateProgram(createForwarder(shrinking), plan))).toBeUndefined()
  })

  it('detects strikes-out-source only if short waves occur at the predicted rate', () => {
    const removeSourceLast: PeerSelector = (node, src) => ({
      peers: toShuffled(() => node.random(), [...node.peers])
        .slice(0, 2)
        .filter((peer) => peer !== src),
    })
    const operations = roundRobinBroadcasts(32, 1)
    expect(evidence('strikes-out-source', runWith(removeSourceLast, operations))).toBeDefined()
    const alwaysShort: PeerSelector = (node, src) => selectRandom(src.startsWith('c') ? 2 : 1)(node, src, 0)
    expect(evidence('strikes-out-source', runWith(alwaysShort, operations))).toBeUndefined()
  })

  it.each([
    ['reports a crash only after the fanout exceeds the peer count', 43, true],
    ['ignores a crash with enough peers', 42, false],
  ])('crashes-when-k-exceeds-peers %s', (_, fatalValue, isDetected) => {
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
    expect(evidence('crashes-when-k-exceeds-peers', run) !== undefined).toBe(isDetected)
  })
})
