import { describe, expect, it } from 'vitest'
import {
  limitsAllMessages,
  limitsPayload,
  limitsTreeMessages,
  relaysValues,
  repairsLosses,
  spreadsAtTreeSpeed,
  treeBeatsGossip,
} from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader/checks.ts'
import grader from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import { findFirstArrivals } from '../../../../lib/rules/checks/values/first-arrivals.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/solution.ts'
import plumtree from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/variants/plumtree.ts'
import gossipsIds from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/variants/stars.ts'
import { crash } from '../../../simulator/fixtures.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { diagnoseProgram } from '../../../support/task-grading.ts'
import { createChainProgram, simulateHybrid } from './fixtures.ts'

describe('findFirstArrivals', () => {
  const arrivals = (main: ProgramMain) =>
    findFirstArrivals(simulateHybrid(main, 4, [broadcast(100, 'n4', 4242)]))

  it('counts 0 hops at the origin and one more at each node', () => {
    const path = [...arrivals(createChainProgram({})).values()]
    expect(path.map(({ node, from, via, hops }) => [node, from, via, hops])).toEqual([
      ['n4', undefined, 'tree', 0],
      ['n3', 'n4', 'tree', 1],
      ['n2', 'n3', 'tree', 2],
      ['n1', 'n2', 'tree', 3],
    ])
  })

  it('classifies other message types as gossip', () => {
    const others = [...arrivals(createChainProgram({ type: 'gossip' })).values()].filter(
      ({ from }) => from !== undefined,
    )
    expect(others.map(({ via }) => via)).toEqual(['gossip', 'gossip', 'gossip'])
  })

  it.each([
    ['n1', 1],
    ['n2', 2],
  ])('counts a repair from %s as hop %i', (repairer, hops) => {
    const program = (node: Node) => {
      const seen = installBroadcastHandlers(node, (message) =>
        node.send('n2', { type: 'tree_broadcast', message }),
      )
      node.on('tree_broadcast', ({ message }) => void seen.add(message))
      node.on('repair', ({ messages }) => void seen.add(messages[0]))
      if (node.id === repairer)
        node.after(2500, () => node.send('n3', { type: 'repair', messages: [...seen] }))
    }
    const run = simulateHybrid(program, 3)
    expect(findFirstArrivals(run).get('n3 4242')).toMatchObject({ from: repairer, via: 'gossip', hops })
  })

  it('uses the message that delivered the value, not an earlier announcement', () => {
    const announcesFirst = (node: Node) => {
      createChainProgram({})(node)
      node.on('announce', () => {})
      node.filter(({ src, body }) => {
        if (src.startsWith('c') && body.type === 'broadcast')
          for (const peer of node.peers) node.send(peer, { type: 'announce', message: body.message })
        return true
      })
    }
    const run = simulateHybrid(announcesFirst, 2)
    expect(run.messages()[0]?.event.body.type).toBe('announce')
    expect(findFirstArrivals(run).get('n2 4242')).toMatchObject({ via: 'tree', type: 'tree_broadcast' })
  })
})

describe.each([
  ['the reference solution', solution],
  ['Plumtree', plumtree],
])('%s', (_, main) => {
  it('shows no mistakes', () => {
    expect(diagnoseProgram(grader, ['line-3', 'fault-free-25', 'crash-7', 'generated'], main)).toEqual([])
  })
})

it('accepts a tree that is grown by flooding the whole cluster with the first value', () => {
  const prunesFlood = (node: Node) => {
    const eager = new Set(node.peers)
    const forward = (message: Value, src?: string) => {
      for (const peer of eager) if (peer !== src) node.send(peer, { type: 'tree_broadcast', message })
    }
    const seen = installBroadcastHandlers(node, (message) => forward(message))
    node.on('prune', (_, { src }) => void eager.delete(src))
    node.on('tree_broadcast', ({ message }, { src }) => {
      if (!seen.has(message)) forward(message, src)
      else if (eager.delete(src)) node.send(src, { type: 'prune' })
      seen.add(message)
    })
  }
  const floodAt = (at: number) =>
    simulateHybrid(prunesFlood, 10, [
      broadcast(at, 'n1', 4242),
      broadcast(at + 1000, 'n5', 'x'.repeat(30_000), 'c2'),
    ])
  expect(applyRule(limitsTreeMessages, floodAt(1000))).toEqual({ kind: 'holds' })
  expect(applyRule(limitsPayload, floodAt(1000))).toEqual({ kind: 'holds' })
  expect(applyRule(relaysValues, floodAt(1000))).toEqual({ kind: 'holds' })
  // After the warm-up, the flood counts.
  expect(applyRule(limitsTreeMessages, floodAt(2000)).kind).toBe('fails')
})

describe('latency and cost checks', () => {
  it('reject gossip without a tree', () => {
    const gossipOnly: ProgramMain = (node) => {
      const send: Node['send'] = (dest, body) => {
        if (body.type !== 'tree_broadcast') node.send(dest, body)
      }
      solution({ ...node, send })
    }
    const run = simulateHybrid(gossipOnly, 4)
    expect(applyRule(spreadsAtTreeSpeed, run)).toMatchObject({
      reason: 'slower-than-tree',
      at: 2300,
      expected: 200,
    })
    expect(applyRule(treeBeatsGossip, run)).toMatchObject({ reason: 'low-tree-share', actual: 0 })
  })

  it('point to where the tree stopped, not to the gossip that repaired it', () => {
    const stopsAtRoot = (node: Node) => {
      const send: Node['send'] = (dest, body) => {
        if (body.type !== 'tree_broadcast' || node.id !== 'n1') node.send(dest, body)
      }
      gossipsIds({ ...node, send })
    }
    const run = simulateHybrid(stopsAtRoot, 3, [broadcast(2100, 'n2', 4242)])
    const { steps } = expectFailure(applyRule(spreadsAtTreeSpeed, run))
    expect(steps.at(-1)?.link?.to).toBe('n3')
    expect(findCauseStep(steps)).toMatchObject({ kind: 'deliver', node: 'n1', at: 2125 })
    expect(findCauseStep(steps)?.text).toContain('went from n2 to n1.')
  })

  it('blame the send of a tree message that a node addressed to itself', () => {
    const sendsToItself = (node: Node) => {
      const send: Node['send'] = (dest, body) =>
        node.send(body.type === 'tree_broadcast' ? node.id : dest, body)
      gossipsIds({ ...node, send })
    }
    const run = simulateHybrid(sendsToItself, 2, [broadcast(2100, 'n2', 4242)])
    const cause = findCauseStep(expectFailure(applyRule(spreadsAtTreeSpeed, run)).steps)
    expect(cause).toMatchObject({ kind: 'send', node: 'n2', at: 2100 })
    expect(cause?.text).toContain('went from n2 to itself. None went to n1.')
  })

  it('reject a path one hop over the limit', () => {
    const simulateChain = (size: number) => simulateHybrid(createChainProgram({}), size)
    // A chain of 13 nodes takes 12 hops, and the limit is 4 × ⌈log₂ 13⌉ = 16.
    expect(applyRule(spreadsAtTreeSpeed, simulateChain(13))).toEqual({ kind: 'holds' })
    expect(applyRule(spreadsAtTreeSpeed, simulateChain(16))).toEqual({ kind: 'holds' })
    // A chain of 22 nodes takes 21 hops, and the limit is 20.
    expect(applyRule(spreadsAtTreeSpeed, simulateChain(22))).toMatchObject({ expected: 500, actual: 525 })
  })

  it('reject flooding with the tree message type', () => {
    const flood = (node: Node) => {
      const forward = (message: Value) => {
        for (const peer of node.peers) node.send(peer, { type: 'tree_broadcast', message })
      }
      const seen = installBroadcastHandlers(node, forward)
      node.on('tree_broadcast', ({ message }) => {
        if (!seen.has(message)) forward(message)
        seen.add(message)
      })
    }
    const run = simulateHybrid(flood, 4)
    expect(applyRule(limitsTreeMessages, run)).toMatchObject({
      reason: 'too-many-tree-messages',
      expected: 4,
      actual: 12,
    })
  })

  it('accept forwards up to the budget and reject more', () => {
    const chatty = (perRound: number) => (node: Node) => {
      createChainProgram({})(node)
      node.on('noise', () => {})
      node.every(200, () => {
        for (let index = 0; index < perRound; index++) node.send(node.peers[0] ?? '', { type: 'noise' })
      })
    }
    const checkRate = (perRound: number) => applyRule(limitsAllMessages, simulateHybrid(chatty(perRound), 2))
    expect(checkRate(2)).toEqual({ kind: 'holds' })
    expect(checkRate(3)).toMatchObject({ reason: 'over-budget', expected: 101 })
  })

  it("don't count replies", () => {
    const usesRpc = (node: Node) => {
      createChainProgram({})(node)
      node.on('ping', () => ({ type: 'ping_ok' }))
      node.every(100, () => void node.rpc(node.peers[0] ?? '', { type: 'ping' }).catch(() => {}))
    }
    const run = simulateHybrid(usesRpc, 2)
    expect(run.messages().length).toBeGreaterThan(150)
    expect(applyRule(limitsAllMessages, run)).toEqual({ kind: 'holds' })
  })

  it('count every byte of every body', () => {
    const eager = (node: Node) => {
      createChainProgram({})(node)
      node.on('sync', () => {})
      node.after(3000, () => node.send(node.peers[0] ?? '', { type: 'sync', messages: ['abcdefgh', 'ü'] }))
    }
    const operations = [broadcast(2100, 'n1', 'abcdefgh'), broadcast(2150, 'n1', 'ü', 'c2')]
    // The values take 10 + 4 bytes. The tree's two bodies take 46 + 40, and each node's sync takes 44.
    expect(expectFailure(applyRule(limitsPayload, simulateHybrid(eager, 2, operations)))).toMatchObject({
      reason: 'payload-over-budget',
      expected: 1.5 * 14,
      actual: 174,
      steps: [{ at: 2100, link: { from: 'n1', to: 'n2' } }],
    })
  })
})

it("counts an origin's direct sends even if they encode the value", () => {
  const sendsJson = (node: Node) => {
    const seen = installBroadcastHandlers(node, (message) => {
      for (const peer of node.peers)
        node.send(peer, { type: 'tree_broadcast', json: JSON.stringify([message]) })
    })
    node.on('tree_broadcast', ({ json }) => void seen.add(JSON.parse(json)[0]))
  }
  expect(applyRule(relaysValues, simulateHybrid(sendsJson, 5))).toMatchObject({ expected: 2, actual: 4 })
})

it("requires a crashed origin's value only if it reached a surviving node", () => {
  const checkRepair = (reached: string[]) => {
    const program = (node: Node) => {
      const seen = installBroadcastHandlers(node, (message) => {
        for (const peer of reached) node.send(peer, { type: 'tree_broadcast', message })
      })
      node.on('tree_broadcast', ({ message }) => void seen.add(message))
    }
    const plan = {
      nodes: ['n1', 'n2', 'n3'],
      operations: [broadcast(100, 'n1', 4242)],
      faults: [crash('n1', 500)],
      until: 16_000,
    }
    return applyRule(repairsLosses, simulateProgram(program, plan))
  }
  expect(checkRepair([])).toEqual({ kind: 'holds' })
  expect(checkRepair(['n2'])).toMatchObject({ kind: 'fails', nodes: ['n3'] })
})
