// `#scenarios`, an entry point for exercises: topologies, workloads, faults and seeded randomness.

export { createRng, type Rng } from '../../simulator/random.ts'
export type { ReplySchemas } from '../checks/requests/replies.ts'
export type { ScriptStep } from '../checks/requests/script.ts'
export type { CoverageGoal, ScalingSpec, Scenario, ScheduleSpace } from '../grade/grader.ts'
export {
  broadcastContract,
  broadcastDefaults,
  broadcastObserver,
  broadcastReplySchemas,
  broadcastStep,
  buildStorageScript,
  edgeCaseValues,
  readStep,
} from './broadcast.ts'
export { type ClientRequest, definePlans, type PlanSetup, scriptSetup, sendToAll } from './define-plans.ts'
export type { FaultModel } from './fault-model.ts'
export type { FaultSchedule } from './fault-schedule.ts'
export { drawRequestBursts, generatedScenario } from './generated.ts'
export { type HistoryRequest, isolatedSetup, permutations, withDuplicates } from './isolated.ts'
export {
  isolateAll,
  isolateNode,
  majoritiesRing,
  partition,
  partitionBetween,
  partitionInHalf,
  partitionOneWay,
} from './partitions.ts'
export {
  broadcastRequest,
  configureRequest,
  evenlySpacedTimes,
  periodicContract,
  periodicDefaults,
  periodicReplySchemas,
  randomBroadcasts,
  readRequest,
} from './periodic.ts'
export { randomGraph, randomTree } from './random-graph.ts'
export {
  convergeWithinMs,
  elementsObserver,
  replicaCaps,
  replicaDefaults,
  replicaIds,
  replicaLossRate,
  replyWithinMs,
} from './replicas.ts'
export { drawLogUniform, pickRandom, randInt, randomDistinctValues, times, toShuffled } from './sampling.ts'
export { generatedSetScenarios } from './sets.ts'
export {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  ringTopology,
  starTopology,
} from './topologies.ts'
export {
  observeVersions,
  repairContexts,
  VersionedWorkload,
  versionsContract,
  versionsReplySchemas,
} from './versions.ts'
export { backlogScenario, type ReplicaWrite, twoReplicaScenarios } from './writes.ts'
