// `#stores`, an entry point for tasks that replicate a key-value store or a counter.

export {
  areVectorsEqual,
  dominates,
  findMaximalVersions,
  formatVector,
  getVectorEntry,
  isVersionVector,
  mergeVectors,
  type VersionVector,
} from '../../simulator/protocol/version-vector.ts'
export { describeDeviation } from '../checks/deviation.ts'
export { compareKey } from '../checks/state-comparison.ts'
export {
  describeStoreChange,
  describeWrite,
  explainMissingWrite,
  findSearchToken,
  formatKeyValue,
} from '../checks/store/explain.ts'
export {
  type EntrySpan,
  getStoreHistory,
  getWritesByEntry,
  type StoreEntry,
} from '../checks/store/history.ts'
export { findUnreadableStore, isKeyNotFound } from '../checks/store/replies.ts'
export {
  compareEntries,
  findVersionedWrites,
  hasSeenWrite,
  isLwwMode,
  type VersionedWrite,
} from '../checks/store/write-order.ts'
export { checkCausalPaths } from '../checks/values/causal-paths.ts'
export { type ConflictMode, parseReadVersions, type VersionedValue } from '../checks/versions/versions.ts'
export { getDelta, sumDeltas } from '../replicas/counter.ts'
