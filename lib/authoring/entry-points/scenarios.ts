// `#scenarios`, an entry point for exercises: topologies, workloads, faults and seeded randomness.

export type { ReplySchemas } from '../../rules/checks/requests/replies.ts'
export type { ScriptedRequest } from '../../rules/checks/requests/script.ts'
export type { CoverageGoal, Scenario } from '../../rules/grader/grader.ts'
export {
  broadcastContract,
  broadcastDefaults,
  broadcastObserver,
  broadcastReplySchemas,
  buildStorageScript,
  scriptRead,
} from '../../rules/scenarios/broadcast.ts'
export { drawOverwrites, drawValues, edgeCaseValues, originalCount } from '../../rules/scenarios/data.ts'
export {
  type ClientRequest,
  definePlans,
  type PlanSetup,
  scriptSetup,
  sendToAll,
} from '../../rules/scenarios/define-plans.ts'
export type { FaultModel } from '../../rules/scenarios/fault-model.ts'
export type { FaultSchedule } from '../../rules/scenarios/fault-schedule.ts'
export type { Swarm } from '../../rules/scenarios/generated.ts'
export { generatedScenario, scaleCaps } from '../../rules/scenarios/generated.ts'
export {
  type HistoryRequest,
  isolatedSetup,
  permutations,
  withDuplicates,
} from '../../rules/scenarios/isolated.ts'
export { readEveryKey, sampleKeys } from '../../rules/scenarios/key-reads.ts'
export { type KeySlot, stepHotClock } from '../../rules/scenarios/key-scripts.ts'
export { drawKeySlots } from '../../rules/scenarios/key-slots.ts'
export {
  createLimitRuns,
  type LimitRuns,
  type LimitScript,
} from '../../rules/scenarios/limit-runs.ts'
export {
  isolateAll,
  isolateNode,
  partition,
  partitionBetween,
  partitionInHalf,
  partitionOneWay,
} from '../../rules/scenarios/partitions.ts'
export {
  broadcastRequest,
  configureRequest,
  evenlySpacedTimes,
  periodicContract,
  periodicDefaults,
  periodicReplySchemas,
  randomBroadcasts,
  readRequest,
} from '../../rules/scenarios/periodic.ts'
export { planSeeds } from '../../rules/scenarios/plan-seeds.ts'
export { randomGraph, randomTree } from '../../rules/scenarios/random-graph.ts'
export {
  convergeWithinMs,
  elementsObserver,
  replicaDefaults,
  replicaFaultModel,
  replicaIds,
  replicaLossRate,
  replyWithinMs,
} from '../../rules/scenarios/replicas.ts'
export { drawOperationMix, type RequestSlot } from '../../rules/scenarios/request-slots.ts'
export type { ScenarioRun } from '../../rules/scenarios/run-seeds.ts'
export { basicRuns, extraRuns, replaceShapes, standardRuns } from '../../rules/scenarios/run-shapes.ts'
export {
  drawLogUniform,
  pickInTurn,
  pickRandom,
  randInt,
  randomDistinctValues,
  times,
  toShuffled,
} from '../../rules/scenarios/sampling.ts'
export { generatedSetScenarios } from '../../rules/scenarios/sets.ts'
export {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  rectangularGridTopology,
  ringTopology,
  starTopology,
  treeTopology,
} from '../../rules/scenarios/topologies.ts'
export {
  observeVersions,
  repairContexts,
  VersionedWorkload,
  versionsContract,
  versionsReplySchemas,
} from '../../rules/scenarios/versions.ts'
export {
  backlogScenario,
  lookalikeSetsScenario,
  lostMessageScenario,
  midExchangeScenario,
  overtakenScenario,
  type ReplicaWrite,
  sameValueScenario,
  twoReplicaScenarios,
} from '../../rules/scenarios/writes.ts'
export { createRng, type Rng } from '../../simulator/random.ts'
