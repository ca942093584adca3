import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'

/** Floods each value immediately, as a batch of one. */
export const noBatching: ProgramMain = (node) => {
  let neighbors: string[] = []
  const forward = (value: Value, src: string) => {
    for (const neighbor of neighbors)
      if (neighbor !== src) node.send(neighbor, { type: 'batch', messages: [value] })
  }
  const seen = installBroadcastHandlers(node, forward)
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('configure', () => ({ type: 'configure_ok' }))
  node.on('batch', ({ messages: [value] }, { src }) => {
    if (seen.has(value)) return
    seen.add(value)
    forward(value, src)
  })
}
