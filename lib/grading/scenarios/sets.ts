import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body, Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'
import { definePlans } from './define-plans.ts'
import type { FaultModel, Range } from './fault-model.ts'
import type { FaultSchedule } from './fault-schedule.ts'
import { drawRequestBursts, generatedScenario, type RequestBurst } from './generated.ts'
import { replicaCaps, replicaDefaults, replicaLossRate } from './replicas.ts'
import { drawLogUniform, pickRandom, randInt, randomDistinctValues, toShuffled } from './sampling.ts'

type UpdateKind = 'add' | 'remove'

type SetScenarioSpec = {
  contract: Contract
  clockSkewMs?: Range
  canRemove: boolean
  buildRequest(kind: UpdateKind, element: Value, rng: Rng): Body
}

const networkFaults = {
  latency: { kind: 'uniform', min: 5, max: 20 },
  startMs: { min: 600, max: 1500 },
  loss: replicaLossRate,
  duplicate: 0.1,
  reorder: { probability: 0.2, maxDelayMs: 200 },
} satisfies Partial<FaultModel>

const elementCount = 32

/** A correct set may gossip its whole history, with a long unique tag for each add. */
const caps = { ...replicaCaps, bytes: 64_000_000 }

/** Long partitions get their own fault model with small clusters, because a minute of gossip is slow to simulate. */
export function generatedSetScenarios(spec: SetScenarioSpec) {
  const { clockSkewMs } = spec
  const faults = { ...networkFaults, ...(clockSkewMs && { clockSkewMs }) }
  const workload = (rng: Rng, schedule: FaultSchedule) => drawSetWorkload(rng, schedule, spec)
  return [
    generatedScenario({
      seeds: 3,
      faultModel: {
        ...faults,
        nodes: { min: 3, max: 5 },
        maxPhases: 3,
        partitions: { durationMs: { min: 300, max: 10_000 } },
      },
      workload,
    }),
    generatedScenario({
      name: 'generated-long',
      seeds: 3,
      faultModel: {
        ...faults,
        nodes: { min: 2, max: 3 },
        maxPhases: 2,
        partitions: { durationMs: { min: 15_000, max: 60_000 } },
      },
      workload,
    }),
  ]
}

/** Each element has its own history, so one run tests many conflicts. */
function drawSetWorkload(
  rng: Rng,
  schedule: FaultSchedule,
  { contract, canRemove, buildRequest }: SetScenarioSpec,
): PlanDraft {
  const { nodes, endsAt } = schedule
  const bursts = drawRequestBursts(rng, schedule)
  const requests = randomDistinctValues(rng, elementCount)
    .flatMap((element) =>
      drawHistory(rng, bursts, nodes, canRemove).flatMap(({ at, kind, nodes: writers }) =>
        writers.map((node) => ({ at, node, body: buildRequest(kind, element, rng) })),
      ),
    )
    .sort((a, b) => a.at - b.at)
  const readAt = Math.max(endsAt, requests.at(-1)?.at ?? 0) + replicaDefaults.settleMs
  return definePlans({ ...replicaDefaults, contract })({ nodes, requests, caps, readAt })
}

/** From less than a network delay to a few rounds of gossip. */
const followUpMs = { min: 2, max: 600 }

const toNextSecond = (at: number) => Math.ceil(at / 1000) * 1000

/** One element's updates, in rounds of concurrent requests. Adds and removes usually alternate. */
function drawHistory(rng: Rng, bursts: RequestBurst[], nodes: string[], canRemove: boolean) {
  const drawWriters = (candidates: string[]) =>
    toShuffled(rng, candidates).slice(0, pickRandom(rng, [1, 2, 2, 3]))
  const startsEarly = rng() < 0.4
  // Most programs gossip on each whole second, so updates on both sides of a whole second race with messages in flight.
  const racesGossip = !startsEarly && rng() < 0.5
  const drawNextTime = (previous: number) => {
    if (racesGossip) return toNextSecond(previous) + randInt(rng, 1, 4)
    const upcoming = bursts.filter((burst) => burst.at > previous).slice(0, 3)
    if (upcoming.length > 0 && rng() < 0.8) return pickRandom(rng, upcoming).at
    return previous + drawLogUniform(rng, followUpMs)
  }
  let at = pickRandom(rng, startsEarly ? bursts.slice(0, 1) : bursts).at
  if (racesGossip) at = toNextSecond(at) - randInt(rng, 1, 40)
  let writers = drawWriters(nodes)
  let kind: UpdateKind = 'add'
  const rounds: (RequestBurst & { kind: UpdateKind })[] = [{ at, kind, nodes: writers }]
  const followUpCount = pickRandom(rng, canRemove ? [0, 1, 1, 1, 1, 1, 1, 2, 2, 3] : [0, 0, 1])
  for (let round = 0; round < followUpCount; round++) {
    at = drawNextTime(at)
    // A node has certainly observed its own updates, so reusing writers keeps the outcome decidable.
    writers = rng() < 0.2 ? drawWriters(nodes) : pickRandom(rng, [writers, writers.slice(0, 1)])
    if (canRemove && rng() < 0.85) kind = kind === 'add' ? 'remove' : 'add'
    rounds.push({ at, kind, nodes: writers })
  }
  return rounds
}
