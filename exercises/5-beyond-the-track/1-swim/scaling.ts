import { nodeIds, type Rng, type ScalingSpec, times, toShuffled } from '#scenarios'
import { findSuspicions } from './checks.ts'
import { observe, plan } from './scenarios.ts'

/** Several crashes per run save simulation time. The star's message size limit allows at most four updates. */
const crashesPerRun = (size: number) => Math.min(4, Math.ceil(size / 10))

/** Spaces the crashes evenly over the first second. */
function planCrashes(rng: Rng, size: number, until: number) {
  const crashed = toShuffled(rng, nodeIds(size)).slice(0, crashesPerRun(size))
  return plan({
    nodes: nodeIds(size),
    faults: crashed.map((node, i) => ({ kind: 'crash', node, at: (1000 * (i + 0.5)) / crashed.length })),
    until,
    // The reference program filters its reply by `only`. Reading all 200 entries per heartbeat would take minutes.
    observe: { ...observe, request: { ...observe.request, only: crashed } },
    caps: { messages: 200_000, bytes: 100_000_000 },
  })
}

export const scaling: ScalingSpec = {
  sizes: [10, 20, 50, 100, 200],
  // Small clusters are cheap to simulate, so they get more samples.
  plans: (rng, size) =>
    times((size <= 50 ? 32 : 16) / crashesPerRun(size), () => planCrashes(rng, size, 10_000)),
  reference: {
    program: 'heartbeats',
    title: 'All-to-all heartbeats',
    // Heartbeats are deterministic, so one short run is enough.
    plans: (rng, size) => [planCrashes(rng, size, 3000)],
  },
  detections: (run) =>
    run.events('crash').map((crash) => {
      const suspicions = findSuspicions(run, crash.node).filter(({ at }) => at >= crash.at)
      const suspectedAt = run.liveNodes.map(
        (node) => suspicions.find(({ observer }) => observer === node)?.at ?? Number.POSITIVE_INFINITY,
      )
      return { firstMs: Math.min(...suspectedAt) - crash.at, allMs: Math.max(...suspectedAt) - crash.at }
    }),
}
