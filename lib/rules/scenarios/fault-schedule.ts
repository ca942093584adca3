import type { Rng } from '../../simulator/random.ts'
import type { Fault, Latency, Plan } from '../../simulator/trace/plan.ts'
import type { FaultModel, Range } from './fault-model.ts'
import { isolateNode, majoritiesRing, partitionBetween, partitionOneWay } from './partitions.ts'
import { drawLogUniform, pickRandom, randInt, scaleLogarithmically, times, toShuffled } from './sampling.ts'
import type { SwarmSize } from './swarm-size.ts'
import { nodeIds } from './topologies.ts'

/** A half-open interval with at most one fault. `liveNodes` are neither paused nor down during it. */
export type FaultPhase = { from: number; to: number; fault: Fault | undefined; liveNodes: string[] }

/** One run's cluster and faults. Phases are in order and don't overlap. */
export type FaultSchedule = {
  nodes: string[]
  phases: FaultPhase[]
  requestsFrom: number
  /** The end of the last phase. By then partitions have healed, loss has stopped and no more nodes crash. */
  endsAt: number
  /** The end of the last fault, including loss. Requests may continue until `endsAt`. */
  faultFreeAt: number
  network: Pick<Plan, 'latency' | 'faults' | 'duplicate' | 'reorder' | 'reorderMs' | 'skew'>
}

type PhaseKind = 'partitions' | 'pauses' | 'crashes'

const quietPhaseMs: Range = { min: 200, max: 3000 }
const defaultGapMs: Range = { min: 20, max: 6000 }
/** Long enough for a program to back off, expire its state or stop its timers. */
const longGapMs: Range = { min: 10_000, max: 60_000 }

/** How long a steady run's load continues after its fault. */
const getRecoveryMs = ({ valueDeadlineMs }: FaultModel) =>
  valueDeadlineMs === undefined ? 2500 : valueDeadlineMs + 200

/** A grading has few of these runs, so their load must not miss the fault by chance. */
const isUnderLoad = ({ kind, data }: SwarmSize) =>
  ['deep', 'steady', 'lossy'].includes(kind) || data === 'complete'

/**
 * Draws a schedule from a fault model. Each run enables a random subset of the fault types, because one fault can mask
 * the bug that another exposes (Groce et al., "Swarm Testing", 2012).
 */
export function drawFaultSchedule(model: FaultModel, rng: Rng, size: SwarmSize): FaultSchedule {
  const nodes = nodeIds(size.nodes)
  const phases = drawPhases(model, rng, size)
  const endsAt = Math.max(...phases.map(({ to }) => to))
  const network: FaultSchedule['network'] = {
    latency: drawLatency(rng, model.latency),
    faults: phases.flatMap(({ fault }) => fault ?? []),
  }
  const { loss, duplicate, reorder, clockSkewMs } = model
  let faultFreeAt = phases.findLast(({ fault }) => fault)?.to ?? 0
  const needsLoss = isUnderLoad(size) && network.faults.length === 0
  if (loss !== undefined && (rng() < 0.5 || needsLoss)) {
    // Loss during the recovery would postpone the deadline until the load has stopped.
    const sparesRecovery = size.kind === 'steady' && model.valueDeadlineMs !== undefined
    faultFreeAt = sparesRecovery ? endsAt - getRecoveryMs(model) : endsAt
    const probability = rng() < 0.5 || needsLoss ? loss : loss * rng()
    network.faults.push({ kind: 'loss', from: 0, to: faultFreeAt, probability })
  }
  if (duplicate !== undefined && rng() < 0.5) network.duplicate = duplicate
  if (reorder !== undefined && rng() < 0.5) {
    network.reorder = reorder.probability
    network.reorderMs = reorder.maxDelayMs
  }
  // A grading has few wide runs, and ties among many nodes need equal clocks, so every other one has those.
  const drawHasClockFault = () => !size.hasBusyNode && rng() < 0.5
  if (clockSkewMs !== undefined && drawHasClockFault()) network.skew = drawSkew(rng, nodes, clockSkewMs)
  if (model.clockStepMs !== undefined && drawHasClockFault()) {
    const stepMs = randInt(rng, model.clockStepMs.min, model.clockStepMs.max)
    const at = randInt(rng, model.startMs.min, endsAt)
    network.faults.push({ kind: 'clock-step', node: pickRandom(rng, nodes), at, stepMs })
  }
  return { nodes, phases, requestsFrom: model.requestsFromMs ?? 20, endsAt, faultFreeAt, network }
}

/** Nodes share at most three clocks, because timestamps can't tie if every node has its own. */
function drawSkew(rng: Rng, nodes: string[], { min, max }: Range): Record<string, number> {
  const offsets = times(pickRandom(rng, [2, 2, 3]), () => randInt(rng, min, max))
  return Object.fromEntries(nodes.map((node, index) => [node, offsets[index % offsets.length] as number]))
}

function drawLatency(rng: Rng, latency: Latency): Latency {
  if (latency.kind !== 'uniform' || rng() < 0.5) return latency
  return { kind: 'constant', ms: randInt(rng, latency.min, latency.max) }
}

function drawPhases(model: FaultModel, rng: Rng, size: SwarmSize): FaultPhase[] {
  const nodes = nodeIds(size.nodes)
  const kinds = drawPhaseKinds(model, rng, size)
  const count = randInt(rng, 1, size.maxPhases)
  const limit = ({ min, max }: Range) => ({ min, max: Math.max(min, Math.min(max, size.maxIntervalMs)) })
  // Most faults hit the same node, because many bugs appear only when a node fails a second time.
  // A steady run picks one of the first nodes, which programs tend to make a root or a hub.
  const preferredNode = pickRandom(rng, size.kind === 'steady' ? nodes.slice(0, 2) : nodes)
  const phases: FaultPhase[] = []
  let upNodes = nodes
  let isAfterLongGap = false
  // The values that precede their near-duplicates need time to spread.
  let from = size.data === 'complete' ? model.startMs.max : randInt(rng, model.startMs.min, model.startMs.max)
  for (let index = 0; index < count; index++) {
    const crashCount = phases.filter(({ fault }) => fault?.kind === 'crash').length
    const canCrash = crashCount < (model.crashes?.maxCount ?? 0) && upNodes.length > 2
    const available = kinds.filter((kind) => kind !== 'crashes' || canCrash)
    // A fault-free phase after a fault tests what the program does once it has recovered.
    const isFaultFree = available.length === 0 || (index > 0 && rng() < (isAfterLongGap ? 0.7 : 0.15))
    const kind = isFaultFree ? undefined : pickRandom(rng, available)
    // A brief fault is over before a program's first retry, and so wouldn't test its repair.
    const isLong = size.hasLongFault || isUnderLoad(size)
    const quantile = index === 0 && isLong ? 1 - rng() / 10 : rng()
    const to = from + scaleLogarithmically(limit(getDurationRange(model, kind)), quantile)
    const node = upNodes.includes(preferredNode) && rng() < 0.75 ? preferredNode : pickRandom(rng, upNodes)
    const others = upNodes.filter((other) => other !== node)
    switch (kind) {
      case undefined:
        phases.push({ from, to, fault: undefined, liveNodes: upNodes })
        break
      case 'partitions': {
        const links = drawPartitionLinks(rng, nodes, model.partitions?.oneWay === true, !isLong)
        const fault: Fault = { kind: 'partition', name: `split ${index + 1}`, from, to, links }
        phases.push({ from, to, fault, liveNodes: upNodes })
        break
      }
      case 'pauses':
        phases.push({ from, to, fault: { kind: 'pause', node, from, to }, liveNodes: others })
        break
      case 'crashes': {
        const restarts = model.crashes?.downMs !== undefined
        const fault: Fault = { kind: 'crash', node, at: from, ...(restarts && { restartAt: to }) }
        phases.push({ from, to, fault, liveNodes: others })
        if (!restarts) upNodes = others
        break
      }
    }
    isAfterLongGap = model.gapMs === undefined && size.kind === 'tiny' && rng() < 0.2
    const isBackToBack = model.gapMs === undefined && !isAfterLongGap && rng() < 0.5
    const gapMs = model.gapMs ?? (isAfterLongGap ? longGapMs : defaultGapMs)
    from = isBackToBack ? to : to + drawLogUniform(rng, limit(gapMs))
  }
  if (size.kind === 'steady') {
    const { to } = phases.at(-1) as FaultPhase
    phases.push({ from: to, to: to + getRecoveryMs(model), fault: undefined, liveNodes: upNodes })
  }
  return phases
}

/** Some runs have no phase faults, so that loss, duplication and skew are also tested on their own. */
function drawPhaseKinds(model: FaultModel, rng: Rng, size: SwarmSize): PhaseKind[] {
  if (size.kind === 'lossy') return []
  const allowed = (['partitions', 'pauses', 'crashes'] as const).filter((kind) => model[kind] !== undefined)
  const needsFault = isUnderLoad(size) || size.hasLongFault
  return !needsFault && rng() < 1 / 8
    ? []
    : toShuffled(rng, allowed).slice(0, randInt(rng, 1, allowed.length))
}

function getDurationRange(model: FaultModel, kind: PhaseKind | undefined): Range {
  if (kind === undefined) return quietPhaseMs
  return (kind === 'crashes' ? model.crashes?.downMs : model[kind]?.durationMs) ?? quietPhaseMs
}

function drawPartitionLinks(rng: Rng, nodes: string[], allowOneWay: boolean, allowRing: boolean) {
  const order = toShuffled(rng, nodes)
  const size = randInt(rng, 1, nodes.length - 1)
  const [left, right] = [order.slice(0, size), order.slice(size)]
  const split = partitionBetween(left, right)
  const shapes = [split, split, split]
  if (nodes.length > 2) shapes.push(left.flatMap((node) => isolateNode(nodes, node)))
  // A ring stays connected, so it holds nothing back.
  if (nodes.length > 3 && allowRing) shapes.push(majoritiesRing(order))
  if (allowOneWay) shapes.push(partitionOneWay(left, right))
  return pickRandom(rng, shapes)
}
