import { contract } from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/bounds.ts'
import { nodeIds } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, request, simulateProgram } from '../../../support/run.ts'

export function simulateHybrid(
  main: ProgramMain,
  size: number,
  operations = [broadcast(100, 'n1', 4242)],
  overrides: Partial<Plan> = {},
) {
  return simulateProgram(main, { nodes: nodeIds(size), contract, operations, until: 5000, ...overrides })
}

export function requestDeliveryInfo(at: number, node: string, value: Value, client = 'c8'): PlannedOperation {
  return { at, client, node, body: { type: 'delivery_info', value } }
}

/** Broadcasts one value per node. At 4 s, queries every node for its stats and each value's delivery info. */
export function buildFullWorkload(size: number): PlannedOperation[] {
  const nodes = nodeIds(size)
  const values = nodes.map((node, index) => broadcast(100 + 40 * index, node, 4000 + index, `c1${index}`))
  return [
    ...nodes.map((node, index) => request(50, node, 'hybrid_stats', `c2${index}`)),
    ...values,
    ...nodes.map((node, index) => request(4000, node, 'hybrid_stats', `c3${index}`)),
    ...nodes.flatMap((node, index) =>
      nodes.map((_, other) => requestDeliveryInfo(4000, node, 4000 + other, `c4${index}0${other}`)),
    ),
  ]
}

/** Forwards new values along a chain. `info` and `stats` supply the replies to `delivery_info` and `hybrid_stats`. */
export function createChainProgram(options: {
  /** The message type for forwarded values. */
  type?: string
  info?: (node: Node, value: Value) => { [field: string]: unknown } | undefined
  stats?: (node: Node, known: number) => { [field: string]: unknown }
}): ProgramMain {
  return (node: Node) => {
    const known = new Set<Value>()
    const { type = 'tree_broadcast', info, stats } = options
    const index = node.nodeIds.indexOf(node.id)
    const neighbors = [index - 1, index + 1].flatMap((other) => node.nodeIds[other] ?? [])
    const learn = (value: Value, from: string) => {
      if (known.has(value)) return
      known.add(value)
      for (const other of neighbors) if (other !== from) node.send(other, { type, message: value })
    }
    node.on('broadcast', ({ message }, { src }) => {
      learn(message, src)
      return { type: 'broadcast_ok' }
    })
    node.on(type, ({ message }, { src }) => learn(message, src))
    node.on('delivery_info', ({ value }) => {
      const fields = info?.(node, value)
      if (fields === undefined) throw node.error(20)
      return { type: 'delivery_info_ok', value, ...fields }
    })
    node.on('hybrid_stats', () => ({ type: 'hybrid_stats_ok', ...stats?.(node, known.size) }))
    node.on('read', () => ({ type: 'read_ok', messages: [...known] }))
  }
}
