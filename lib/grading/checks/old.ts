export { isAcknowledged } from '../../simulator/trace/trace-index.ts'
export type {
  Check,
  CoverageGoal,
  Grader,
  ScalingSpec,
  Scenario,
  ScheduleSpace,
} from '../grade/grader.ts'
export type { DebriefContext } from '../lesson/lesson.ts'
export { describeDeviation } from './deviation.ts'
export type { Evidence } from './evidence.ts'
export { type Finding, holds } from './finding.ts'
export {
  formatAllOf,
  formatBytes,
  formatDuration,
  formatList,
  formatMetric,
  formatNumber,
  formatOccurrences,
  formatPercent,
  formatTime,
  formatType,
  formatValue,
  pluralize,
} from './format.ts'
export {
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
  parseMembershipEntry,
} from './membership.ts'
export { checkNoEchoes } from './network/echoes.ts'
export { checkNeighborsOnly, countEdges } from './network/edges.ts'
export { distancesFrom, Forest, findCenters } from './network/graph.ts'
export { describeMessageTypes } from './network/message-types.ts'
export {
  activePartitionAt,
  findPartitionOnLink,
  lastHealTime,
  type PartitionInterval,
} from './network/partitions.ts'
export { checkQuiescence, describeBusiestLink } from './network/quiescence.ts'
export {
  checkAcyclic,
  checkBalancedTree,
  checkConnected,
  checkDiameter,
  checkMaxDegree,
  checkSpanningTree,
  checkSymmetric,
  maxTreeDiameter,
} from './overlay/overlay.ts'
export { findTreeInfos, getReportedNeighbors } from './overlay/tree-info.ts'
export { findEventualReply } from './requests/availability.ts'
export type { ReplySchemas } from './requests/replies.ts'
export type { ScriptStep } from './requests/script.ts'
export { findSettingsPeriods, type GossipSettings, type SettingsPeriod } from './rounds/gossip-settings.ts'
export { findIdleIntervals, type IdleInterval } from './rounds/idle-intervals.ts'
export { findGossipRounds, type GossipRound, getSelectedPeers } from './rounds/rounds.ts'
export {
  findBackgroundForwards,
  findRoundsByTrigger,
  findTimerRounds,
  getSendTrigger,
} from './rounds/triggers.ts'
export { findPartitions, getReplicaHistory, runEndTime } from './run.ts'
export { hadElement, type SetUpdate } from './sets/element-histories.ts'
export { checkSetConvergence, checkSetModel, checkSetReads } from './sets/set-checks.ts'
export { type ElementVerdict, judgeElements, type SetSpec } from './sets/set-model.ts'
export { describeReorderedRemoval, explainStall } from './spread-patterns/describe.ts'
export { findReorderedRemoval } from './spread-patterns/reordered-removal.ts'
export {
  describeStoreChange,
  describeWrite,
  explainMissingWrite,
  findMessagesContaining,
  findSearchToken,
  formatKeyValue,
} from './store/explain.ts'
export {
  type EntrySpan,
  findTriggeringSender,
  getStoreHistory,
  getWritesByEntry,
  hasDiverged,
  type StoreEntry,
} from './store/history.ts'
export { findUnreadableStore, isKeyNotFound } from './store/replies.ts'
export { type AckedWrite, checkAckedWritesVisible, findAckedWrites } from './values/acked-writes.ts'
export { checkCausalPaths, getHappensBefore } from './values/causal-paths.ts'
export { checkAckedValuesAfterHeal, checkConvergenceAfterHeal } from './values/convergence-after-heal.ts'
export { checkConvergenceDeadline } from './values/convergence-deadline.ts'
export { customEncodingNote, usesCustomEncoding } from './values/encoded-values.ts'
export {
  type FirstArrival,
  type FirstArrivals,
  findFirstArrivals,
  getPropagationPath,
  treeMessageType,
} from './values/first-arrivals.ts'
export { findValueForwards, getWrittenValues, type ValueForward } from './values/forwarded-values.ts'
export { checkMergeLaws, type MergeLawsSpec } from './values/merge-laws.ts'
export {
  describeArrival,
  describeOtherValues,
  explainMissingValue,
  findSendsTo,
  getLearnEvents,
} from './values/missing-values.ts'
export { checkReadYourWrites } from './values/read-your-writes.ts'
export { checkReads } from './values/reads.ts'
export { ReplicaHistory } from './values/replica-history.ts'
export {
  checkNoLostValues,
  checkNoPhantoms,
  findNodesMissingValue,
  getRemovalsByValue,
  getWritesByValue,
  parseValueKey,
  parseValueKeys,
  type SetWorkload,
} from './values/set-workload.ts'
export { findEmbeddedValues, findPayloadValues, findValuesInBody } from './values/values-in-message.ts'
export {
  areVectorsEqual,
  dominates,
  findMaximalVersions,
  formatVector,
  getVectorEntry,
  isVersionVector,
  mergeVectors,
  type VersionVector,
} from './versions/version-vector.ts'
export { type ConflictMode, parseReadVersions, type VersionedValue } from './versions/versions.ts'
