// `#stores`, an entry point for tasks that replicate a key-value store or a counter.

export { describeDeviation } from '../../rules/checks/deviation.ts'
export { omitUnseenFields } from '../../rules/checks/seen-fields.ts'
export { compareKey } from '../../rules/checks/state-comparison.ts'
export { getDelta, sumDeltas } from '../../rules/checks/store/counter.ts'
export {
  describeRejection,
  describeStoreChange,
  describeWrite,
  explainMissingWrite,
  findEntryToken,
  formatKeyValue,
} from '../../rules/checks/store/explain.ts'
export {
  type EntrySpan,
  getStoreHistory,
  getWritesByEntry,
  type StoreEntry,
} from '../../rules/checks/store/history.ts'
export { isKeyNotFound } from '../../rules/checks/store/replies.ts'
export { listSettledKeys, type SettledKey } from '../../rules/checks/store/settled-keys.ts'
export { checkSettledReads } from '../../rules/checks/store/settled-reads.ts'
export {
  type ConflictMode,
  parseReadVersions,
  type VersionedValue,
} from '../../rules/checks/store/versions.ts'
export {
  compareEntries,
  findVersionedWrites,
  hasSeenWrite,
  isLwwMode,
  type VersionedWrite,
} from '../../rules/checks/store/write-order.ts'
export { checkCausalPaths } from '../../rules/checks/values/causal-paths.ts'
export { findUnreadableStore } from '../../rules/checks/values/reads.ts'
export {
  areVectorsEqual,
  dominates,
  dominatesOrEquals,
  findMaximalVersions,
  formatVector,
  getVectorEntry,
  isVersionVector,
  mergeVectors,
  type VersionVector,
} from '../../simulator/protocol/version-vector.ts'
