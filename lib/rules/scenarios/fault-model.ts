import { isEqual, pick } from 'es-toolkit'
import type { Fault, Latency, Plan } from '../../simulator/trace/plan.ts'
import { distancesFrom } from '../checks/graph.ts'

/** Both bounds are inclusive. */
export type Range = { min: number; max: number }

/**
 * The faults that a task's description says a program must tolerate. Omit a field to rule that fault out.
 * Durations are in simulated ms, and are drawn on a log scale, so `min` must be positive.
 */
export type FaultModel = {
  nodes: Range
  /** Half of the runs replace a range with one constant from it, so that a burst arrives in a single millisecond. */
  latency: Latency
  /** The most request slots in one run. Defaults to 600. `dense` and `everyFault` runs have as many as they need. */
  maxRequests?: number
  /**
   * The convergence deadline, if later writes don't extend it. Steady and dense runs then keep writing until it has passed. Omit it if
   * the task's deadline starts at the last write, and judge the pauses before that write with `findSettledIntervals`.
   */
  valueDeadlineMs?: number
  /** The earliest request. Defaults to 20 ms. */
  requestsFromMs?: number
  /** When the first phase may start. Leave time for any setup requests. */
  startMs: Range
  /** The maximum number of phases. Each phase has at most one partition, pause or crash. Defaults to 4. */
  maxPhases?: number
  /** The fault-free time between phases. Without it, half of the phases follow each other immediately, and some wait up to a minute. */
  gapMs?: Range
  partitions?: { durationMs: Range; oneWay?: boolean }
  pauses?: { durationMs: Range }
  /** Without `downMs`, a crashed node never restarts. At least two nodes stay up, so this needs three. */
  crashes?: { maxCount: number; downMs?: Range }
  /** The highest probability of losing a message. Loss stops by the end of the last phase. */
  loss?: number
  duplicate?: number
  reorder?: { probability: number; maxDelayMs: number }
  /** Clock offsets are drawn uniformly from this range. Several nodes may share one. */
  clockSkewMs?: Range
  /** How far one node's clock jumps, once per run. Drawn uniformly; a negative step is a jump back. */
  clockStepMs?: Range
}

export const getMaxRequests = ({ maxRequests = 600 }: FaultModel) => maxRequests

/** The faults that take a phase of their own. */
export type OutageKind = 'partitions' | 'pauses' | 'crashes'

export const listOutageKinds = (model: FaultModel): OutageKind[] =>
  (['partitions', 'pauses', 'crashes'] as const).filter((kind) => model[kind] !== undefined)

export function hasFaults(model: FaultModel): boolean {
  const { loss, duplicate, reorder, clockSkewMs, clockStepMs } = model
  return [...listOutageKinds(model), loss, duplicate, reorder, clockSkewMs, clockStepMs].some(Boolean)
}

/** Returns a fault of the plan that none of the models allows, or the crash that leaves too few nodes up. */
export function findExcludedFault(models: FaultModel[], plan: Plan): Fault | undefined {
  const steadyLoss: Fault = { kind: 'loss', from: 0, to: plan.until, probability: plan.loss ?? 0 }
  const faults = [steadyLoss, ...plan.faults].filter(
    (fault) => ('at' in fault ? fault.at : fault.from) < plan.until,
  )
  const excluded = faults.find((fault) => !models.some((model) => allowsFault(model, fault, plan)))
  if (excluded) return excluded
  const crashes = faults
    .filter((fault) => fault.kind === 'crash' || fault.kind === 'crash-after-sending')
    .filter((crash) => crash.kind !== 'crash' || crash.restartAt === undefined)
  const down = crashes.map(({ node }) => node)
  const isAllowed = (nodes: string[]) => models.some((model) => allowsSurvivors(model, plan, nodes))
  return isAllowed(down) ? undefined : crashes.find((_, index) => !isAllowed(down.slice(0, index + 1)))
}

/** Whether the model has this kind of fault, and as much loss, as long a pause or as slow a network. */
function allowsFault(model: FaultModel, fault: Fault, plan: Plan): boolean {
  const { crashes, pauses, loss = 0 } = model
  switch (fault.kind) {
    case 'partition':
      return model.partitions !== undefined
    case 'crash':
      return (fault.restartAt === undefined ? crashes : crashes?.downMs) !== undefined
    case 'crash-after-sending':
      return crashes !== undefined
    case 'pause':
      return fault.to - fault.from <= (pauses?.durationMs.max ?? 0)
    case 'loss':
      return fault.probability <= loss
    case 'drop-message':
      return loss > 0
    case 'duplicate-message':
      return model.duplicate !== undefined
    case 'clock-step':
      return model.clockStepMs !== undefined
    case 'latency':
      // A playground's usual latency may be higher than its task's.
      return isNoSlower(fault.latency, model.latency) || isNoSlower(fault.latency, plan.latency)
  }
}

function isNoSlower(latency: Latency, limit: Latency): boolean {
  if (latency.kind === 'exponential' || limit.kind === 'exponential') return isEqual(latency, limit)
  const maxMs = latency.kind === 'constant' ? latency.ms : latency.max
  return maxMs <= (limit.kind === 'constant' ? limit.ms : limit.max)
}

/** No task requires a value to get past a node that stays down, if no other path is allowed. */
function allowsSurvivors({ crashes }: FaultModel, plan: Plan, down: string[]): boolean {
  const { nodes, topology, allowsAnyLink } = plan
  if (down.length > (crashes?.maxCount ?? 0)) return false
  if (down.length === 0 || topology === undefined || allowsAnyLink) return true
  const survivors = nodes.filter((node) => !down.includes(node))
  const reachable = distancesFrom(pick(topology, survivors), survivors[0] as string)
  return survivors.every((node) => reachable.has(node))
}

/** Throws if no run could have all of the model's faults. */
export function validateFaultModel(model: FaultModel): void {
  const kinds = listOutageKinds(model)
  if (model.crashes && model.nodes.max < 3)
    throw new Error('A fault model with crashes must allow three nodes.')
  if (kinds.length > (model.maxPhases ?? Infinity))
    throw new Error(`A fault model with ${kinds.join(' and ')} must allow ${kinds.length} phases.`)
}
