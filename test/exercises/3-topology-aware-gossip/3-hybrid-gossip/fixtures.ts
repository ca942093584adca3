import { broadcastContract as contract } from '../../../../lib/rules/scenarios/broadcast.ts'
import { nodeIds } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** By default, broadcasts one value just after the warm-up. The run ends 5 s after the warm-up. */
export function simulateHybrid(main: ProgramMain, size: number, operations = [broadcast(2100, 'n1', 4242)]) {
  const latency = { kind: 'constant', ms: 25 } as const
  return simulateProgram(main, { nodes: nodeIds(size), contract, latency, operations, until: 7000 })
}

/** Forwards new values along a chain, in messages of the given type. The first hop may have another type. */
export function createChainProgram({
  type = 'tree_broadcast',
  firstType = type,
}: {
  type?: string
  firstType?: string
}): ProgramMain {
  return (node: Node) => {
    const known = new Set<Value>()
    const index = node.nodeIds.indexOf(node.id)
    const neighbors = [index - 1, index + 1].flatMap((other) => node.nodeIds[other] ?? [])
    const learn = (value: Value, from: string) => {
      if (known.has(value)) return
      known.add(value)
      const body = { type: neighbors.includes(from) ? type : firstType, message: value }
      for (const other of neighbors) if (other !== from) node.send(other, body)
    }
    node.on('broadcast', ({ message }, { src }) => {
      learn(message, src)
      return { type: 'broadcast_ok' }
    })
    for (const name of new Set([type, firstType]))
      node.on(name, ({ message }, { src }) => learn(message, src))
    node.on('read', () => ({ type: 'read_ok', messages: [...known] }))
  }
}
