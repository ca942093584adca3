import type { Rng } from '../../simulator/random.ts'
import { defaultCaps, type Fault, type PlanDraft, type ResourceCaps } from '../../simulator/trace/plan.ts'
import type { FaultModel } from './fault-model.ts'
import { drawFaultSchedule, type FaultSchedule } from './fault-schedule.ts'
import { drawLogUniform, pickRandom, randInt, toShuffled } from './sampling.ts'

type GeneratedScenarioSpec = {
  /** Defaults to "generated". Set it if the task has more than one fault model. */
  name?: string
  /** How many runs each grading includes. `workbench fuzz` draws more. */
  seeds: number
  faultModel: FaultModel
  /** Set if the program simulates the faults itself. The workload must then turn the phases into requests. */
  faultsAreRequests?: boolean
  /** Builds the client requests and the rest of the plan. The schedule's network settings are applied afterward. */
  workload(rng: Rng, schedule: FaultSchedule): PlanDraft
  /** Task-specific faults that a fault model can't express. They are added to the schedule's. */
  extraFaults?(rng: Rng, schedule: FaultSchedule): Fault[]
}

/** A scenario whose cluster size and faults are drawn from a fault model, differently for every seed. */
export function generatedScenario(spec: GeneratedScenarioSpec) {
  const { name = 'generated', seeds, faultModel, workload } = spec
  return {
    name,
    title: "The cluster size, faults and requests are drawn at random from the task's fault model.",
    seeds,
    faultModel,
    plan(rng: Rng, seed: number): PlanDraft {
      const schedule = drawFaultSchedule(faultModel, rng, seed)
      schedule.network.faults.push(...(spec.extraFaults?.(rng, schedule) ?? []))
      const draft = workload(rng, schedule)
      const faults = spec.faultsAreRequests ? [] : schedule.network.faults
      return { ...draft, ...schedule.network, faults, caps: scaleCaps(draft) }
    },
  }
}

/** The nodes that receive requests at the same instant, before any of them can hear from the others. */
export type RequestBurst = { at: number; nodes: string[] }

/**
 * Draws the moments at which clients send requests, in time order: before the first fault, and at the start, middle and
 * end of each phase. Bursts avoid nodes that are paused or down.
 */
export function drawRequestBursts(rng: Rng, { nodes, phases }: FaultSchedule): RequestBurst[] {
  const drawBurst = (at: number, candidates: string[]): RequestBurst => {
    const size = pickRandom(rng, [1, 2, 3, candidates.length])
    return { at, nodes: toShuffled(rng, candidates).slice(0, size) }
  }
  const firstFaultAt = phases[0]?.from ?? 0
  const early = firstFaultAt > 100 ? [drawBurst(randInt(rng, 20, firstFaultAt / 2), nodes)] : []
  const during = phases.flatMap(({ from, to, liveNodes }) => {
    const nearEdge = { min: 1, max: Math.max(1, Math.min(300, (to - from) / 3)) }
    const times = [
      from + drawLogUniform(rng, nearEdge),
      randInt(rng, from + 1, to - 1),
      to - drawLogUniform(rng, nearEdge),
    ]
    return times.map((at) => drawBurst(at, liveNodes))
  })
  return [...early, ...during].sort((a, b) => a.at - b.at)
}

/** Caps are sized for hand-written runs of about this length. */
const typicalRunMs = 15_000

/** A longer run gets a larger budget, so that steady gossip that fits a short run also fits a long one. */
function scaleCaps({ caps, until }: PlanDraft): Partial<ResourceCaps> {
  const { messages, events, bytes } = { ...defaultCaps, ...caps }
  const factor = Math.ceil(until / typicalRunMs)
  return { ...caps, messages: messages * factor, events: events * factor, bytes: bytes * factor }
}
