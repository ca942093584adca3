import {
  broadcastRequest,
  type ClientRequest,
  drawRequestBursts,
  type FaultSchedule,
  type Rng,
  randomDistinctValues,
} from '#scenarios'
import type { Value } from '#trace'

/** Concurrent broadcasts around each fault. The last ones carry `edgeCases`, if any. */
export function drawBroadcasts(rng: Rng, schedule: FaultSchedule, edgeCases: Value[] = []): ClientRequest[] {
  const slots = drawRequestBursts(rng, schedule).flatMap(({ at, nodes }) =>
    nodes.map((node) => ({ at, node })),
  )
  const values: Value[] = randomDistinctValues(rng, slots.length)
  const unusual = edgeCases.slice(0, Math.floor(slots.length / 2))
  values.splice(-unusual.length, unusual.length, ...unusual)
  return slots.map(({ at, node }, index) => broadcastRequest(at, node, values[index] as Value))
}
