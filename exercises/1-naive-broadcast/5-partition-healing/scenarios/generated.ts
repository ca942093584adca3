import {
  buildBroadcastPlan,
  drawLogUniform,
  drawRequestBursts,
  fullMeshTopology,
  generatedScenario,
  lineTopology,
  pickRandom,
  ringTopology,
} from '#scenarios'
import { aroundHealMs, finalReadsMs, largeNumbers } from './partition-plan.ts'

/** No path is longer than four hops, so a program that retries once a second converges 4.04 s after the last fault. */
export const generated = generatedScenario({
  seeds: 12,
  faultModel: {
    nodes: { min: 2, max: 5 },
    latency: { kind: 'constant', ms: 10 },
    startMs: { min: 100, max: 3000 },
    gapMs: { min: 1, max: 30_000 },
    partitions: { durationMs: { min: 1000, max: 60_000 }, oneWay: true },
    loss: 0.2,
  },
  workload(rng, schedule) {
    const { nodes, phases, endsAt } = schedule
    const shapes = [lineTopology, lineTopology, fullMeshTopology, ...(nodes.length > 3 ? [ringTopology] : [])]
    const writes = drawRequestBursts(rng, schedule).flatMap(({ at, nodes }) =>
      nodes.map((node) => ({ at, node })),
    )
    // A write after the heal can expose a premature ack, but it can also hide a missing retry.
    if (rng() < 0.5)
      for (const { to } of phases) {
        const node = pickRandom(rng, nodes)
        for (const sign of [-1, 1]) writes.push({ at: to + sign * drawLogUniform(rng, aroundHealMs), node })
      }
    const values = largeNumbers(rng, writes.length)
    const requests = writes.map((write, index) => ({ ...write, message: values[index] as number }))
    const reads = phases.map(({ to }) => ({ at: to - 100, node: pickRandom(rng, nodes) }))
    return buildBroadcastPlan(
      pickRandom(rng, shapes)(nodes.length),
      [...requests, ...reads].sort((a, b) => a.at - b.at),
      { settleMs: finalReadsMs, faultFreeAt: endsAt, until: endsAt + finalReadsMs + 2000 },
    )
  },
})
