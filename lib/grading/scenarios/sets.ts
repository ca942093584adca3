import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body, Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { Scenario } from '../grade/grader.ts'
import { edgeCaseValues } from './broadcast.ts'
import type { FaultModel } from './fault-model.ts'
import { drawRequestBursts, generatedScenario, type RequestBurst } from './generated.ts'
import { buildReplicaPlan, replicaCaps, replicaLossRate } from './replicas.ts'
import { drawLogUniform, pickRandom, randInt, randomDistinctValues, toShuffled } from './sampling.ts'

type UpdateKind = 'add' | 'remove'

type SetScenarioSpec = {
  contract: Contract
  seeds: number
  /** Overrides parts of the fault model that the replicated sets share. */
  faults?: Partial<FaultModel>
  elementCount: number
  canRemove: boolean
  buildRequest(kind: UpdateKind, element: Value, rng: Rng): Body
}

const setFaultModel: FaultModel = {
  nodes: { min: 2, max: 5 },
  latency: { kind: 'uniform', min: 5, max: 20 },
  startMs: { min: 300, max: 1500 },
  maxPhases: 3,
  partitions: { durationMs: { min: 1000, max: 60_000 } },
  loss: replicaLossRate,
  duplicate: 0.1,
  reorder: { probability: 0.2, maxDelayMs: 200 },
}

/** A correct set may gossip its whole history, with a long unique tag for each add. */
const caps = { ...replicaCaps, bytes: 64_000_000 }

/** Generated runs for a replicated set. Each element has its own history, so one run tests many conflicts. */
export function generatedSetScenario(spec: SetScenarioSpec): Scenario {
  const { contract, seeds, faults, elementCount, canRemove, buildRequest } = spec
  return generatedScenario({
    seeds,
    faultModel: { ...setFaultModel, ...faults },
    workload(rng, schedule) {
      const { nodes, endsAt } = schedule
      const bursts = drawRequestBursts(rng, schedule)
      const elements = [...edgeCaseValues, ...randomDistinctValues(rng, elementCount - edgeCaseValues.length)]
      const requests = elements
        .flatMap((element) =>
          drawHistory(rng, bursts, nodes, canRemove).flatMap(({ at, kind, nodes: writers }) =>
            writers.map((node) => ({ at, node, body: buildRequest(kind, element, rng) })),
          ),
        )
        .sort((a, b) => a.at - b.at)
      const lastUpdateAt = Math.max(endsAt, requests.at(-1)?.at ?? 0)
      return buildReplicaPlan(contract, { nodes, requests, lastUpdateAt, caps })
    },
  })
}

/** From less than a network delay to a few rounds of gossip. */
const followUpMs = { min: 2, max: 600 }

/** One element's updates, in rounds of concurrent requests. Adds and removes usually alternate. */
function drawHistory(rng: Rng, bursts: RequestBurst[], nodes: string[], canRemove: boolean) {
  const drawWriters = (candidates: string[]) => toShuffled(rng, candidates).slice(0, randInt(rng, 1, 3))
  let at = pickRandom(rng, rng() < 0.25 ? bursts.slice(0, 1) : bursts).at
  let writers = drawWriters(nodes)
  let kind: UpdateKind = 'add'
  const rounds: (RequestBurst & { kind: UpdateKind })[] = [{ at, kind, nodes: writers }]
  const followUpCount = pickRandom(rng, canRemove ? [0, 1, 1, 1, 1, 2, 2, 3] : [0, 0, 1])
  for (let round = 0; round < followUpCount; round++) {
    const upcoming = bursts.filter((burst) => burst.at > at).slice(0, 4)
    at =
      upcoming.length > 0 && rng() < 0.75
        ? pickRandom(rng, upcoming).at
        : at + drawLogUniform(rng, followUpMs)
    // A node has certainly observed its own updates, so reusing writers keeps the outcome decidable.
    writers = pickRandom(rng, [writers, writers, writers.slice(0, 1), drawWriters(nodes)])
    if (canRemove && rng() < 0.85) kind = kind === 'add' ? 'remove' : 'add'
    rounds.push({ at, kind, nodes: writers })
  }
  return rounds
}
