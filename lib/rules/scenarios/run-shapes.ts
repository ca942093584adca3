// Every kind of generated run, and which of them a grading has. A shape is large in one dimension at most, because a run's
// cost is the product of all of them.
import { completeCount } from './data.ts'
import { type FaultModel, getMaxRequests, hasFaults } from './fault-model.ts'
import {
  drawBacklogSlots,
  drawBusyNodeSlots,
  drawDenseSlots,
  drawHeldBackSlots,
  drawHotSlots,
  drawInterleavedSlots,
  drawScatteredSlots,
  drawSlotsAroundFaults,
  drawSlotsOnAnyNode,
  drawSteadySlots,
  drawSteadySlotsOnAllNodes,
} from './request-slots.ts'
import type { RunShape } from './run-shape.ts'

/** The main shapes. Learners watch the first runs, and most bugs fail there, so those are small and plain. */
export const basicRuns: ShapeName[] = [
  'small',
  'small',
  'allValues',
  'longFault',
  'large',
  'unusualValues',
  'steady',
  'medium',
  'ambiguousValues',
  'backlog',
]

/** The runs of a `generatedScenario` that doesn't list its own. */
export const standardRuns: ShapeName[] = [
  ...basicRuns,
  'lossy',
  'small',
  'allValues',
  'long',
  'wide',
  'unusualValues',
  'allSteady',
  'medium',
  'ambiguousValues',
  'shortBacklog',
  'dense',
]

/** More draws of the cheaper shapes, for a task whose bugs need a rare race. */
export const extraRuns: ShapeName[] = [
  'small',
  'allValues',
  'long',
  'wide',
  'unusualValues',
  'steady',
  'medium',
  'ambiguousValues',
  'shortBacklog',
]

/** A scenario's runs, in order: the listed ones and then `everyFault`. One that the model can't support is replaced or dropped. */
export function selectShapes(listed: ShapeName[], model: FaultModel): ShapeName[] {
  const hasDeadline = model.valueDeadlineMs !== undefined
  return [...listed, 'everyFault' as const].flatMap((name): ShapeName[] => {
    if (name === 'longFault' && !model.partitions) return ['long']
    if (name === 'lossy' && (!model.loss || model.nodes.min > 2)) return ['small']
    if (name === 'allSteady' && !hasDeadline) return ['steady']
    if (name === 'dense' && (!hasDeadline || model.nodes.min > 3)) return []
    if (name === 'everyFault' && !hasFaults(model)) return []
    return [name]
  })
}

/** For example, `replaceShapes(basicRuns, { large: 'largest' })`. */
export function replaceShapes(
  runs: ShapeName[],
  replacements: { [Name in ShapeName]?: ShapeName },
): ShapeName[] {
  return runs.map((name) => replacements[name] ?? name)
}

const range = (min: number, max = min) => ({ min, max })

/** A few nodes and requests, under any mix of faults. */
const small: RunShape = ({ nodes, crashes }) => ({
  nodes: range(nodes.min, nodes.min + 2),
  requests: range(1, 12),
  drawSlots: drawScatteredSlots,
  purpose: 'races',
  data: 'plain',
  // Other runs cover long partitions and idle time, but what a restart tests depends on the downtime.
  faults: {
    selection: 'random',
    maxPhases: Infinity,
    maxIntervalMs: crashes ? Infinity : 12_000,
    hasLongGaps: true,
  },
})

/** A small run with Unicode, separators and near-duplicates, in lockstep. */
const unusualValues: RunShape = (model, rng) => ({
  ...small(model, rng),
  data: 'unusual',
  rollover: 'year',
  isLockstep: true,
})

/** A small run with values such as 0 and "". */
const ambiguousValues: RunShape = (model, rng) => ({
  ...small(model, rng),
  data: 'ambiguous',
  rollover: 'year',
})

/** A fault holds back one value of every kind. It starts late, so that the originals of near-duplicates have spread. */
const allValues: RunShape = ({ nodes }) => ({
  nodes: range(nodes.min + 1, nodes.min + 2),
  requests: range(completeCount),
  drawSlots: drawHeldBackSlots,
  purpose: 'races',
  data: 'complete',
  faults: {
    selection: 'outage-or-loss',
    maxPhases: 1,
    maxIntervalMs: 4000,
    hasLongGaps: true,
    startsLate: true,
  },
  rollover: 'year',
})

/** A small run whose first outage (a partition, pause or crash), if the model has any, lasts nearly as long as it may. */
const long: RunShape = (model, rng) => ({
  ...small(model, rng),
  nodes: range(model.nodes.min, model.nodes.min + 1),
  faults: { selection: 'outage', maxPhases: 2, maxIntervalMs: Infinity, hasLongGaps: true },
  rollover: 'int32',
})

/** One long fault among five nodes, because a program may give up on a silent peer only if it has several others. */
const longFault: RunShape = (model, rng) => {
  const settings = long(model, rng)
  return {
    ...settings,
    nodes: range(5),
    requests: range(6, 12),
    faults: { ...settings.faults, maxPhases: 1 },
  }
}

/** Moderate in every dimension, with unusual values, in lockstep. */
const medium: RunShape = () => ({
  nodes: range(4, 9),
  requests: range(12, 120),
  drawSlots: drawScatteredSlots,
  purpose: 'conflicts',
  data: 'unusual',
  faults: { selection: 'random', maxPhases: Infinity, maxIntervalMs: 5000 },
  rollover: 'uint32',
  isLockstep: true,
})

/** From 10 nodes, IDs sort differently as strings and as numbers. From 11, "n1" + "11" equals "n11" + "1". */
const wide: RunShape = () => ({
  nodes: range(11, 14),
  requests: range(8, 40),
  drawSlots: drawSlotsOnAnyNode,
  purpose: 'ties',
  data: 'plain',
  faults: { selection: 'random', maxPhases: 2, maxIntervalMs: 2000 },
  rollover: 'uint32',
})

/** At least 11 nodes, with requests spread over the live ones. Their clocks and timers agree, so that timestamps can tie. */
const large: RunShape = ({ nodes }) => ({
  nodes: range(11, nodes.max),
  drawSlots: drawBusyNodeSlots,
  purpose: 'ties',
  data: 'plain',
  faults: { selection: 'random', maxPhases: 2, maxIntervalMs: 2000, hasEqualClocks: true },
  rollover: 'uint32',
  isLockstep: true,
})

/** Use it instead of `large` if no other scenario reaches the task's limit on nodes. */
const largest: RunShape = (model, rng) => ({ ...large(model, rng), nodes: range(model.nodes.max) })

/** How long a load must continue to outlast the model's deadline. */
const outlastDeadline = ({ valueDeadlineMs }: FaultModel) =>
  valueDeadlineMs === undefined ? 2500 : valueDeadlineMs + 200

/** One node gets requests at a constant rate, through a fault and its recovery. */
const steady: RunShape = (model) => ({
  nodes: range(6, 8),
  requests: range(35, 50),
  drawSlots: drawSteadySlots,
  purpose: 'recovery',
  data: 'plain',
  faults: {
    selection: 'outage-or-loss',
    maxPhases: 1,
    maxIntervalMs: 4000,
    targetsHub: true,
    recoveryMs: outlastDeadline(model),
  },
  rollover: 'int32',
})

/** Every node of the smallest cluster gets a steady load, so that no idle peer can make up for a starved one. */
const allSteady: RunShape = (model, rng) => ({
  ...steady(model, rng),
  nodes: range(model.nodes.min),
  drawSlots: drawSteadySlotsOnAllNodes,
})

/** Two or three nodes all write faster than a round trip, for longer than the deadline, so no state outlives an exchange. */
const dense: RunShape = (model) => ({
  nodes: range(model.nodes.min),
  drawSlots: drawDenseSlots,
  purpose: 'stream',
  data: 'plain',
  faults: { selection: 'none', maxPhases: 1, maxIntervalMs: 200, recoveryMs: outlastDeadline(model) },
})

/** Two nodes keep writing under message loss. In a larger cluster, other peers would repair a value that one link skips. */
const lossy: RunShape = (model) => ({
  nodes: range(2),
  requests: range(getMaxRequests(model)),
  drawSlots: drawInterleavedSlots,
  purpose: 'stream',
  data: 'plain',
  faults: { selection: 'loss', maxPhases: 1, maxIntervalMs: 3000 },
})

/** A moderate backlog during a fault. A large one can set off a full sync, which hides what this exposes. */
const shortBacklog: RunShape = ({ nodes }) => ({
  nodes: range(nodes.min, nodes.min + 1),
  requests: range(100, 150),
  drawSlots: drawBacklogSlots,
  purpose: 'backlog',
  data: 'plain',
  faults: { selection: 'outage-or-loss', maxPhases: 1, maxIntervalMs: 6000 },
  rollover: 'year',
})

/** Hundreds of requests during a fault. Bounded buffers and slow drains fail first at the limit, so half of these reach it. */
const backlog: RunShape = (model, rng) => {
  const max = getMaxRequests(model)
  return {
    ...shortBacklog(model, rng),
    requests: range(rng() < 0.5 ? max : Math.ceil(0.55 * max), max),
    faults: { selection: 'outage-or-loss', maxPhases: 1, maxIntervalMs: 4000 },
  }
}

/** All requests go to two items. Use it if a task's writes replace each other. */
const hotItems: RunShape = (model, rng) => ({
  ...shortBacklog(model, rng),
  drawSlots: drawHotSlots,
  purpose: 'hot-items',
})

/** Every kind of fault in the model. Each live node gets slots before the first outage, during each, and after the last. */
const everyFault: RunShape = () => ({
  nodes: range(3),
  drawSlots: drawSlotsAroundFaults,
  purpose: 'conflicts',
  data: 'plain',
  faults: { selection: 'all', maxPhases: Infinity, maxIntervalMs: 2000, startsLate: true, recoveryMs: 500 },
})

export const runShapes = {
  small,
  unusualValues,
  ambiguousValues,
  allValues,
  long,
  longFault,
  medium,
  wide,
  large,
  largest,
  steady,
  allSteady,
  dense,
  lossy,
  shortBacklog,
  backlog,
  hotItems,
  everyFault,
}

export type ShapeName = keyof typeof runShapes
