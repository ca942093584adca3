import { expect, it } from 'vitest'
import { partitionBetween } from '../../../lib/rules/scenarios/partitions.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { installBroadcastHandlers } from '../../support/programs.ts'
import { broadcast, eventsOfKind, getLogs, simulateProgram } from '../../support/run.ts'

/** Gossips to random peers, to exercise the node RNGs as well as the link RNGs. */
function gossip(node: Node): void {
  const seen = installBroadcastHandlers(node)
  node.every(50, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)] as string
    for (const message of seen) node.send(peer, { type: 'broadcast', message })
  })
}

const faultyPlan: Partial<Plan> = {
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
  latency: { kind: 'exponential', mean: 20 },
  loss: 0.1,
  duplicate: 0.1,
  reorder: 0.1,
  reorderMs: 30,
  faults: [
    { kind: 'partition', name: 'split', from: 200, to: 600, links: [{ from: ['n1'], to: ['n2', 'n3'] }] },
    { kind: 'crash', node: 'n4', at: 300, restartAt: 700 },
    { kind: 'pause', node: 'n5', from: 100, to: 400 },
    { kind: 'loss', from: 500, to: 800, probability: 0.5 },
    { kind: 'clock-step', node: 'n1', at: 250, stepMs: -100 },
  ],
  operations: [broadcast(0, 'n1', 1), broadcast(150, 'n4', 'two')],
  until: 1000,
}

const serializeTrace = (seed: number) =>
  JSON.stringify(simulateProgram(gossip, { ...faultyPlan, seed }).trace)

it('the same program, plan and seed produce an identical trace', () => {
  expect(serializeTrace(1)).toBe(serializeTrace(1))
})

it('a different seed produces a different trace', () => {
  expect(serializeTrace(1)).not.toBe(serializeTrace(2))
})

it('a node’s RNG is independent of other nodes', () => {
  const sampleRng = (nodes: string[]) => {
    const run = simulateProgram((node) => node.log(node.random(), node.random()), { nodes })
    return getLogs(run)[0]
  }
  expect(sampleRng(['n1', 'n2', 'n3'])).toBe(sampleRng(['n1']))
})

it('a restarted node gets a new RNG stream', () => {
  const run = simulateProgram((node) => node.log(node.random()), {
    nodes: ['n1'],
    faults: [{ kind: 'crash', node: 'n1', at: 100, restartAt: 200 }],
  })
  expect(new Set(getLogs(run)).size).toBe(2)
})

it('a partition does not change latencies on other links', () => {
  const main = (node: Node) => {
    node.every(10, () => {
      for (const peer of node.peers) node.send(peer, { type: 'note' })
    })
  }
  const listDeliveries = (faults: Plan['faults']) => {
    const plan: Partial<Plan> = { nodes: ['n1', 'n2', 'n3'], latency: { kind: 'uniform', min: 1, max: 9 } }
    return eventsOfKind(simulateProgram(main, { ...plan, faults, until: 300 }), 'deliver')
      .filter(({ src, dest }) => src !== 'n3' && dest !== 'n3')
      .map(({ at, src, dest }) => `${src}>${dest} ${at}`)
  }
  const links = partitionBetween(['n3'], ['n1', 'n2'])
  const partitioned = listDeliveries([{ kind: 'partition', name: 'split', from: 0, to: 300, links }])
  expect(partitioned).toEqual(listDeliveries([]))
})
