import type { Json } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import { listPlanValues, mapRequestValues } from '../../simulator/trace/integer-values.ts'
import { defaultCaps, type Fault, type PlanDraft, type ResourceCaps } from '../../simulator/trace/plan.ts'
import { drawValues } from './data.ts'
import { type FaultModel, getMaxRequests, validateFaultModel } from './fault-model.ts'
import { drawFaultSchedule, type FaultSchedule } from './fault-schedule.ts'
import type { RequestSlot } from './request-slots.ts'
import type { ScenarioRun } from './run-seeds.ts'
import type { ShapeSettings } from './run-shape.ts'
import { runShapes, type ShapeName, selectShapes, standardRuns } from './run-shapes.ts'
import { drawLogUniform, pickInTurn, randInt, toShuffled } from './sampling.ts'
import { chooseStartDate } from './start-date.ts'
import { nodeIds } from './topologies.ts'

/** One run's configuration. A task turns the slots into its own requests. */
export type Swarm = FaultSchedule &
  Pick<ShapeSettings, 'purpose' | 'data'> & { slots: RequestSlot[]; epochMs: number }

type GeneratedScenarioSpec = {
  /** Defaults to "generated". Set it if the task has more than one fault model. */
  name?: string
  /** The shape of each run in a grading, from run-shapes.ts. Defaults to `standardRuns`. Appending one changes no earlier run. */
  runs?: ShapeName[]
  faultModel: FaultModel
  /** Set if the program simulates the faults itself. The workload must then turn the phases into requests. */
  faultsAreRequests?: boolean
  /** Builds the client requests and the rest of the plan. The schedule's network settings are applied afterward. */
  workload(rng: Rng, swarm: Swarm): PlanDraft
  /** Task-specific faults that a fault model can't express. They are added to the schedule's. */
  extraFaults?(rng: Rng, swarm: Swarm): Fault[]
}

/**
 * Swarm testing (Groce et al., 2012): each run first draws its own configuration within the task's limits, and then a plan
 * from that configuration. Most runs are small.
 */
export function generatedScenario(spec: GeneratedScenarioSpec) {
  const { name = 'generated', runs = standardRuns, faultModel, workload } = spec
  validateFaultModel(faultModel)
  const graded = selectShapes(runs, faultModel)
  // `fuzz` continues with the shapes that a grading leaves out.
  const allowed = new Set(selectShapes(Object.keys(runShapes) as ShapeName[], faultModel))
  const shapes = [...graded, ...[...allowed].filter((shape) => !graded.includes(shape))]
  return {
    name,
    title: "The cluster size, faults and requests are drawn at random from the task's fault model.",
    seeds: graded.length,
    faultModel,
    plan(rng: Rng, run: ScenarioRun): PlanDraft {
      const shape = pickInTurn(run.index, shapes)
      const settings = runShapes[shape](faultModel, rng)
      const swarm = drawSwarm(faultModel, rng, settings)
      swarm.network.faults.push(...(spec.extraFaults?.(rng, swarm) ?? []))
      const draft = {
        ...varyValues(rng, workload(rng, swarm), swarm),
        epochMs: swarm.epochMs,
        ...(settings.isLockstep && { startSpreadMs: 0 }),
      }
      const faults = spec.faultsAreRequests ? [] : swarm.network.faults
      return shuffleIds(rng, { ...draft, ...swarm.network, shape, faults, caps: scaleCaps(draft) })
    },
  }
}

function drawSwarm(model: FaultModel, rng: Rng, settings: ShapeSettings): Swarm {
  const { nodes, requests = { min: 1, max: 1 }, drawSlots, purpose, data, faults, rollover } = settings
  const clamp = (count: number) => Math.max(model.nodes.min, Math.min(model.nodes.max, count))
  const nodeCount = randInt(rng, clamp(nodes.min), clamp(nodes.max))
  const requestCount = Math.min(getMaxRequests(model), drawLogUniform(rng, requests))
  const schedule = drawFaultSchedule(model, rng, nodeIds(nodeCount), faults)
  const slots = drawSlots(rng, schedule, requestCount, model).sort((a, b) => a.at - b.at)
  return { ...schedule, purpose, data, slots, epochMs: chooseStartDate(rollover, slots) }
}

/** A workload writes its slots' numbers. Replacing those afterward gives every broadcast and set task the same data. */
function varyValues(rng: Rng, draft: PlanDraft, { slots, data }: Swarm): PlanDraft {
  if (data === 'plain') return draft
  const written = new Set(listPlanValues(draft))
  const numbers = new Set(
    slots.flatMap(({ item, value }) => [item, value]).filter((number) => written.has(number)),
  )
  const values = drawValues(rng, data)
  const replacements = new Map<Json, Json | undefined>(
    [...numbers].map((number, index) => [number, values[index]]),
  )
  const operations = draft.operations.map((operation) => ({
    ...operation,
    body: mapRequestValues(draft.contract, operation.body, (value) => replacements.get(value) ?? value),
  }))
  return { ...draft, operations }
}

/** No task promises an order for `node_ids`, the topology's keys or a node's neighbors. */
function shuffleIds(rng: Rng, draft: PlanDraft): PlanDraft {
  const links = toShuffled(rng, Object.entries(draft.topology ?? {}))
  const topology = Object.fromEntries(links.map(([node, neighbors]) => [node, toShuffled(rng, neighbors)]))
  return { ...draft, nodes: toShuffled(rng, draft.nodes), ...(draft.topology && { topology }) }
}

/** Caps are sized for hand-written runs of about this length. */
const typicalRunMs = 15_000

/** A longer run gets a larger budget, so that steady gossip that fits a short run also fits a long one. */
export function scaleCaps({ caps, until }: PlanDraft): Partial<ResourceCaps> {
  const { messages, events, bytes } = { ...defaultCaps, ...caps }
  const factor = Math.ceil(until / typicalRunMs)
  return { ...caps, messages: messages * factor, events: events * factor, bytes: bytes * factor }
}
