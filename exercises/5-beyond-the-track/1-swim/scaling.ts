import { getMemberHistory, type Run, type ScalingSpec } from '#checks'
import { nodeIds, type Rng, toShuffled } from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { observe } from './bounds.ts'
import { buildClusterPlan } from './scenarios.ts'

/** Several crashes per run save simulation time. The star's message size limit allows at most four updates. */
const crashesPerRun = (size: number) => Math.min(4, Math.ceil(size / 10))

/** Spaces the crashes evenly over the first second. */
function buildCrashPlan(rng: Rng, size: number, until: number): PlanDraft {
  const crashed = toShuffled(rng, nodeIds(size)).slice(0, crashesPerRun(size))
  const faults = crashed.map(
    (node, index): Fault => ({ kind: 'crash', node, at: (1000 * (index + 0.5)) / crashed.length }),
  )
  return {
    ...buildClusterPlan(size, until, faults),
    until,
    operations: [],
    // The reference program filters its reply by `only`. Reading all 200 entries per heartbeat would take minutes.
    observe: { ...observe, request: { ...observe.request, only: crashed } },
    caps: { messages: 200_000, bytes: 100_000_000 },
  }
}

function measureDetectionTimes(run: Run) {
  return run.trace.plan.faults
    .filter((fault) => fault.kind === 'crash')
    .map((crash) => {
      const suspicions = getMemberHistory(run, crash.node).filter(
        ({ state, at }) => state !== 'alive' && at >= crash.at,
      )
      const delays = [...run.index.liveNodes].map(
        (node) =>
          (suspicions.find(({ observer }) => observer === node)?.at ?? Number.POSITIVE_INFINITY) - crash.at,
      )
      return { firstMs: Math.min(...delays), allMs: Math.max(...delays) }
    })
}

export const scaling: ScalingSpec = {
  sizes: [10, 20, 50, 100, 200],
  // Small clusters are cheap to simulate, so they get more samples.
  plans: (rng, size) =>
    Array.from({ length: (size <= 50 ? 32 : 16) / crashesPerRun(size) }, () =>
      buildCrashPlan(rng, size, 10_000),
    ),
  // Heartbeats are deterministic, so one short run is enough.
  reference: {
    program: 'heartbeats',
    title: 'All-to-all heartbeats',
    plans: (rng, size) => [buildCrashPlan(rng, size, 3000)],
  },
  detections: measureDetectionTimes,
}
