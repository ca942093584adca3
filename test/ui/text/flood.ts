import { nodeIds } from '../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Value } from '../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation, Topology } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { simulateProgram } from '../../support/run.ts'

export { lineTopology as line } from '../../../lib/grading/scenarios/topologies.ts'
export { broadcast } from '../../support/run.ts'

/** Simulates a flooding broadcast, to give renderer tests a real trace. */
export function floodTrace(
  topology: Topology,
  operations: PlannedOperation[],
  overrides: Partial<Plan> = {},
): Trace {
  return simulateProgram(flood, { scenario: 'drawing', topology, operations, ...overrides }).trace
}

export function ring(length: number): Topology {
  return Object.fromEntries(
    nodeIds(length).map((id, index) => [
      id,
      [`n${((index + length - 1) % length) + 1}`, `n${((index + 1) % length) + 1}`],
    ]),
  )
}

export function grid(side: number): Topology {
  const adjacent = (index: number) => {
    const [x, y] = [index % side, Math.floor(index / side)]
    return [
      x > 0 && index - 1,
      x < side - 1 && index + 1,
      y > 0 && index - side,
      y < side - 1 && index + side,
    ]
  }
  return Object.fromEntries(
    nodeIds(side * side).map((id, index) => [
      id,
      adjacent(index)
        .filter((neighbor) => neighbor !== false)
        .map((neighbor) => `n${neighbor + 1}`),
    ]),
  )
}

function flood(node: Node): void {
  const seen = new Set<Value>()
  let neighbors: string[] = []
  node.on('topology', (body) => {
    neighbors = body.topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of neighbors)
        if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
    }
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
