import type { Rng } from '../../simulator/random.ts'
import type { Fault, Latency, Plan } from '../../simulator/trace/plan.ts'
import { type FaultModel, listOutageKinds, type OutageKind, type Range } from './fault-model.ts'
import { isolateNode, majoritiesRing, partitionBetween, partitionOneWay } from './partitions.ts'
import { drawLogUniform, pickRandom, randInt, scaleLogarithmically, times, toShuffled } from './sampling.ts'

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

/**
 * Which of the model's faults a run is sure to have. It gets the others at random, because one fault can mask the bug that
 * another exposes (Groce et al., "Swarm Testing", 2012).
 */
type FaultSelection =
  | 'random'
  /** A partition, pause or crash that lasts nearly as long as it may. */
  | 'outage'
  /** The same, or else the highest loss. */
  | 'outage-or-loss'
  /** The highest loss, and no outage. */
  | 'loss'
  | 'all'
  /** No faults at all, and the highest latency. */
  | 'none'

/** A shape's part in the schedule. The model's limits apply too. */
export type FaultTiming = {
  selection: FaultSelection
  maxPhases: number
  /** Limits each fault and each quiet period, unless the model's minimum is longer. */
  maxIntervalMs: number
  /** Adds a last phase of this length, without an outage. */
  recoveryMs?: number
  /** Some gaps between phases last 10 s or more. */
  hasLongGaps?: true
  /** The first phase starts as late as the model allows. */
  startsLate?: true
  /** Pauses and crashes prefer one of the first two nodes, which programs tend to make a root or a hub. */
  targetsHub?: true
  hasEqualClocks?: true
}

const quietPhaseMs: Range = { min: 200, max: 3000 }
const defaultGapMs: Range = { min: 20, max: 6000 }
/** Long enough for a program to back off, expire its state or stop its timers. */
const longGapMs: Range = { min: 10_000, max: 60_000 }

export function drawFaultSchedule(
  model: FaultModel,
  rng: Rng,
  nodes: string[],
  timing: FaultTiming,
): FaultSchedule {
  const { selection, recoveryMs = 0 } = timing
  const drawIsEnabled = () => selection === 'all' || (selection !== 'none' && rng() < 0.5)
  const phases = drawPhases(model, rng, nodes, timing)
  const endsAt = Math.max(...phases.map(({ to }) => to))
  const network: FaultSchedule['network'] = {
    latency: drawLatency(rng, model.latency, selection),
    faults: phases.flatMap(({ fault }) => fault ?? []),
  }
  const { loss, duplicate, reorder, clockSkewMs } = model
  let faultFreeAt = phases.findLast(({ fault }) => fault)?.to ?? 0
  const needsLoss =
    selection === 'all' ||
    selection === 'loss' ||
    (selection === 'outage-or-loss' && network.faults.length === 0)
  if (loss !== undefined && (drawIsEnabled() || needsLoss)) {
    // Loss during the recovery would postpone the deadline until the load has stopped.
    faultFreeAt = model.valueDeadlineMs === undefined ? endsAt : endsAt - recoveryMs
    const probability = rng() < 0.5 || needsLoss ? loss : loss * rng()
    network.faults.push({ kind: 'loss', from: 0, to: faultFreeAt, probability })
  }
  if (duplicate !== undefined && drawIsEnabled()) network.duplicate = duplicate
  if (reorder !== undefined && drawIsEnabled()) {
    network.reorder = reorder.probability
    network.reorderMs = reorder.maxDelayMs
  }
  const drawHasClockFault = () => !timing.hasEqualClocks && drawIsEnabled()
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

function drawLatency(rng: Rng, latency: Latency, selection: FaultSelection): Latency {
  if (latency.kind !== 'uniform') return latency
  if (selection === 'none') return { kind: 'constant', ms: latency.max }
  if (rng() < 0.5) return latency
  return { kind: 'constant', ms: randInt(rng, latency.min, latency.max) }
}

/** Draws each phase's kind, length and node, and then the gap after it. Reordering the draws would change every seed's run. */
function drawPhases(model: FaultModel, rng: Rng, nodes: string[], timing: FaultTiming): FaultPhase[] {
  const { selection, recoveryMs } = timing
  const kinds = drawOutageKinds(model, rng, selection)
  const maxPhases = Math.min(model.maxPhases ?? 4, timing.maxPhases)
  const count = selection === 'all' ? Math.max(1, kinds.length) : randInt(rng, 1, maxPhases)
  // Most faults hit the same node, because many bugs appear only when a node fails a second time.
  const preferredNode = pickRandom(rng, timing.targetsHub ? nodes.slice(0, 2) : nodes)
  const phases: FaultPhase[] = []
  const listCrashes = () => phases.flatMap(({ fault }) => (fault?.kind === 'crash' ? fault : []))
  const listUpNodes = () =>
    nodes.filter(
      (node) => !listCrashes().some((crash) => crash.node === node && crash.restartAt === undefined),
    )

  /** Returns undefined for a fault-free phase, which tests what the program does once it has recovered. */
  function drawKind(isAfterLongGap: boolean): OutageKind | undefined {
    const canCrash = listCrashes().length < (model.crashes?.maxCount ?? 0) && listUpNodes().length > 2
    const available = kinds.filter((kind) => kind !== 'crashes' || canCrash)
    const faultFreeProbability = isAfterLongGap ? 0.7 : 0.15
    const isFaultFree = available.length === 0 || (phases.length > 0 && rng() < faultFreeProbability)
    // This ignores the draw above, but skipping that draw would change the rest of the run.
    if (selection === 'all') return kinds[phases.length]
    return isFaultFree ? undefined : pickRandom(rng, available)
  }

  function drawPhase(kind: OutageKind | undefined, from: number): FaultPhase {
    // A brief fault is over before a program's first retry, and so wouldn't test its repair.
    const isLong = phases.length === 0 && selection !== 'random'
    const quantile = isLong ? 1 - rng() / 10 : rng()
    const to = from + scaleLogarithmically(limitRange(getDurationRange(model, kind), timing), quantile)
    const upNodes = listUpNodes()
    const node = upNodes.includes(preferredNode) && rng() < 0.75 ? preferredNode : pickRandom(rng, upNodes)
    const others = upNodes.filter((other) => other !== node)
    switch (kind) {
      case undefined:
        return { from, to, fault: undefined, liveNodes: upNodes }
      case 'partitions': {
        const links = drawPartitionLinks(rng, nodes, model.partitions?.oneWay === true, selection)
        const fault: Fault = { kind: 'partition', name: `split ${phases.length + 1}`, from, to, links }
        return { from, to, fault, liveNodes: upNodes }
      }
      case 'pauses':
        return { from, to, fault: { kind: 'pause', node, from, to }, liveNodes: others }
      case 'crashes': {
        const restarts = model.crashes?.downMs !== undefined
        const fault: Fault = { kind: 'crash', node, at: from, ...(restarts && { restartAt: to }) }
        return { from, to, fault, liveNodes: others }
      }
    }
  }

  const startMs = timing.startsLate ? model.startMs.max : randInt(rng, model.startMs.min, model.startMs.max)
  let gap: Gap = { ms: startMs, isLong: false }
  let end = 0
  while (phases.length < count) {
    const phase = drawPhase(drawKind(gap.isLong), end + gap.ms)
    phases.push(phase)
    end = phase.to
    gap = drawGap(model, rng, timing)
  }
  if (recoveryMs !== undefined)
    phases.push({ from: end, to: end + recoveryMs, fault: undefined, liveNodes: listUpNodes() })
  return phases
}

/** The quiet period before a phase. */
type Gap = { ms: number; isLong: boolean }

function drawGap({ gapMs }: FaultModel, rng: Rng, timing: FaultTiming): Gap {
  const drawMs = (range: Range) => drawLogUniform(rng, limitRange(range, timing))
  if (gapMs !== undefined) return { ms: drawMs(gapMs), isLong: false }
  if (timing.hasLongGaps && rng() < 0.2) return { ms: drawMs(longGapMs), isLong: true }
  return { ms: rng() < 0.5 ? 0 : drawMs(defaultGapMs), isLong: false }
}

function limitRange({ min, max }: Range, { maxIntervalMs }: FaultTiming): Range {
  return { min, max: Math.max(min, Math.min(max, maxIntervalMs)) }
}

function drawOutageKinds(model: FaultModel, rng: Rng, selection: FaultSelection): OutageKind[] {
  const allowed = listOutageKinds(model)
  const drawSubset = () => toShuffled(rng, allowed).slice(0, randInt(rng, 1, allowed.length))
  switch (selection) {
    case 'random':
      // Some runs have no outage, so that loss, duplication and skew are also tested on their own.
      return rng() < 1 / 8 ? [] : drawSubset()
    case 'outage':
    case 'outage-or-loss':
      return drawSubset()
    case 'all':
      return allowed
    case 'loss':
    case 'none':
      return []
  }
}

function getDurationRange(model: FaultModel, kind: OutageKind | undefined): Range {
  if (kind === undefined) return quietPhaseMs
  return (kind === 'crashes' ? model.crashes?.downMs : model[kind]?.durationMs) ?? quietPhaseMs
}

function drawPartitionLinks(rng: Rng, nodes: string[], allowOneWay: boolean, selection: FaultSelection) {
  const order = toShuffled(rng, nodes)
  const size = randInt(rng, 1, nodes.length - 1)
  const left = order.slice(0, size)
  const right = order.slice(size)
  // Most of the other runs' partitions block both directions.
  if (allowOneWay && selection === 'all') return partitionOneWay(left, right)
  const split = partitionBetween(left, right)
  const shapes = [split, split, split]
  if (nodes.length > 2) shapes.push(left.flatMap((node) => isolateNode(nodes, node)))
  // A ring stays connected, so it holds nothing back.
  if (nodes.length > 3 && selection === 'random') shapes.push(majoritiesRing(order))
  if (allowOneWay) shapes.push(partitionOneWay(left, right))
  return pickRandom(rng, shapes)
}
