// `#scenarios`, an entry point for exercises: topologies, workloads, faults and seeded randomness.

export { createRng, type Rng } from '../../simulator/random.ts'
export type { ReplySchemas } from '../checks/requests/replies.ts'
export type { ScriptStep } from '../checks/requests/script.ts'
export type { CoverageGoal, Scenario, ScheduleSpace } from '../grader/grader.ts'
export {
  broadcastContract,
  broadcastDefaults,
  broadcastObserver,
  broadcastReplySchemas,
  broadcastStep,
  buildStorageScript,
  edgeCaseValues,
  readStep,
} from '../scenarios/broadcast.ts'
export {
  type ClientRequest,
  definePlans,
  type PlanSetup,
  scriptSetup,
  sendToAll,
} from '../scenarios/define-plans.ts'
export type { FaultModel } from '../scenarios/fault-model.ts'
export type { FaultSchedule } from '../scenarios/fault-schedule.ts'
export type { Swarm } from '../scenarios/generated.ts'
export { generatedScenario } from '../scenarios/generated.ts'
export { type HistoryRequest, isolatedSetup, permutations, withDuplicates } from '../scenarios/isolated.ts'
export { drawKeySlots } from '../scenarios/key-slots.ts'
export { createLimitRuns, type LimitRuns, type LimitScript, sampleKeys } from '../scenarios/limit-runs.ts'
export {
  isolateAll,
  isolateNode,
  majoritiesRing,
  partition,
  partitionBetween,
  partitionInHalf,
  partitionOneWay,
} from '../scenarios/partitions.ts'
export {
  broadcastRequest,
  configureRequest,
  evenlySpacedTimes,
  periodicContract,
  periodicDefaults,
  periodicReplySchemas,
  randomBroadcasts,
  readRequest,
} from '../scenarios/periodic.ts'
export { randomGraph, randomTree } from '../scenarios/random-graph.ts'
export {
  convergeWithinMs,
  elementsObserver,
  replicaCaps,
  replicaDefaults,
  replicaFaultModel,
  replicaIds,
  replicaLossRate,
  replyWithinMs,
} from '../scenarios/replicas.ts'
export { drawOperationMix, type RequestSlot } from '../scenarios/request-slots.ts'
export {
  drawLogUniform,
  pickRandom,
  randInt,
  randomDistinctValues,
  times,
  toShuffled,
} from '../scenarios/sampling.ts'
export { generatedSetScenarios } from '../scenarios/sets.ts'
export {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  rectangularGridTopology,
  ringTopology,
  starTopology,
} from '../scenarios/topologies.ts'
export {
  observeVersions,
  repairContexts,
  VersionedWorkload,
  versionsContract,
  versionsReplySchemas,
} from '../scenarios/versions.ts'
export { backlogScenario, type ReplicaWrite, twoReplicaScenarios } from '../scenarios/writes.ts'
