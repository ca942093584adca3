import { getMemberHistory, type Run, type ScalingSpec } from '#checks'
import { nodeIds, type Rng, toShuffled } from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { observe } from './bounds.ts'
import { group } from './scenarios.ts'

/** Several crashes in a run save runs. More than four would compete for the room in a small message. */
const crashesAmong = (size: number) => Math.min(4, Math.ceil(size / 10))

/** Nodes crash at moments that are spread evenly over the first second. */
function crashRun(random: Rng, size: number, until: number): PlanDraft {
  const crashed = toShuffled(random, nodeIds(size)).slice(0, crashesAmong(size))
  const faults = crashed.map(
    (node, place): Fault => ({ kind: 'crash', node, at: (1000 * (place + 0.5)) / crashed.length }),
  )
  return {
    ...group(size, until, faults),
    until,
    operations: [],
    // Only the reference heeds `only`: reading 200 entries after each of its heartbeats would take minutes.
    observe: { ...observe, request: { ...observe.request, only: crashed } },
    caps: { messages: 200_000, bytes: 100_000_000 },
  }
}

function detections(run: Run) {
  return run.trace.plan.faults
    .filter((fault) => fault.kind === 'crash')
    .map((crash) => {
      const doubts = getMemberHistory(run, crash.node).filter(
        ({ state, at }) => state !== 'alive' && at >= crash.at,
      )
      const delays = [...run.index.liveNodes].map(
        (node) =>
          (doubts.find(({ observer }) => observer === node)?.at ?? Number.POSITIVE_INFINITY) - crash.at,
      )
      return { firstMs: Math.min(...delays), allMs: Math.max(...delays) }
    })
}

export const scaling: ScalingSpec = {
  sizes: [10, 20, 50, 100, 200],
  // Small groups are cheap, so they get more crashes.
  plans: (random, size) =>
    Array.from({ length: (size <= 50 ? 32 : 16) / crashesAmong(size) }, () => crashRun(random, size, 10_000)),
  // Heartbeats leave nothing to chance, so one short run will do.
  reference: {
    program: 'heartbeats',
    title: 'Heartbeats to everybody',
    plans: (random, size) => [crashRun(random, size, 3000)],
  },
  detections,
}
