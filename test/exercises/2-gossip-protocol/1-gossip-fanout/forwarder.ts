import { contract } from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/scenarios.ts'
import { toShuffled } from '../../../../lib/rules/scenarios/sampling.ts'
import { fullMeshTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** Chooses the peers to forward a value to, and an optional delay. */
export type PeerSelector = (
  node: Node,
  src: string,
  value: Value,
) => { peers: readonly string[]; afterMs?: number }

/** A gossip node that forwards each new value once. `forwardsDuplicates` injects a bug. */
export const createForwarder =
  (select: PeerSelector, { forwardsDuplicates = false } = {}) =>
  (node: Node) => {
    const forward = (message: Value, src: string) => {
      const { peers, afterMs } = select(node, src, message)
      const send = () => {
        for (const peer of peers) node.send(peer, { type: 'gossip', message })
      }
      if (afterMs === undefined) send()
      else node.after(afterMs, send)
    }
    const seen = installBroadcastHandlers(node, forward)
    node.on('configure', () => ({ type: 'configure_ok' }))
    node.on('gossip', ({ message }, { src }) => {
      const isNew = !seen.has(message)
      seen.add(message)
      if (isNew || forwardsDuplicates) forward(message, src)
    })
  }

export const peersExcept = (node: Node, src: string) => node.peers.filter((peer) => peer !== src)

export const selectFirst =
  (count: number): PeerSelector =>
  (node, src) => ({ peers: peersExcept(node, src).slice(0, count) })

export const selectRandom =
  (count: number): PeerSelector =>
  (node, src) => ({ peers: toShuffled(() => node.random(), peersExcept(node, src)).slice(0, count) })

/** Sorting with a random comparator is a biased shuffle. */
export const selectByRandomSort: PeerSelector = (node, src) => ({
  peers: peersExcept(node, src)
    .sort(() => node.random() - 0.5)
    .slice(0, 2),
})

export function roundRobinBroadcasts(count: number, nodes: number, everyMs = 100): PlannedOperation[] {
  return Array.from({ length: count }, (_, index) =>
    broadcast(everyMs * (index + 1), `n${1 + (index % nodes)}`, 1000 + index, `c${index + 1}`),
  )
}

export function buildMeshPlan(size: number, operations: PlannedOperation[]): Partial<Plan> {
  return { topology: fullMeshTopology(size), operations, contract }
}

/** Broadcasts `valueCount` values round-robin on a full mesh, leaving time for the last one to spread. */
export function runLoad(select: PeerSelector, nodes: number, valueCount: number, everyMs = 100) {
  const plan = buildMeshPlan(nodes, roundRobinBroadcasts(valueCount, nodes, everyMs))
  return simulateProgram(createForwarder(select), { ...plan, until: everyMs * valueCount + 2000 })
}

export function configure(at: number, node: string, fanout: number, client = 'c9'): PlannedOperation {
  return { at, client, node, body: { type: 'configure', fanout } }
}
