// `#stores`, an entry point for tasks that replicate a key-value store.

export { describeDeviation } from '../deviation.ts'
export { compareKey } from '../state-comparison.ts'
export {
  describeStoreChange,
  describeWrite,
  explainMissingWrite,
  findSearchToken,
  formatKeyValue,
} from '../store/explain.ts'
export {
  type EntrySpan,
  getStoreHistory,
  getWritesByEntry,
  type StoreEntry,
} from '../store/history.ts'
export { findUnreadableStore, isKeyNotFound } from '../store/replies.ts'
export { checkCausalPaths } from '../values/causal-paths.ts'
export {
  areVectorsEqual,
  dominates,
  findMaximalVersions,
  formatVector,
  getVectorEntry,
  isVersionVector,
  mergeVectors,
  type VersionVector,
} from '../versions/version-vector.ts'
export { type ConflictMode, parseReadVersions, type VersionedValue } from '../versions/versions.ts'
