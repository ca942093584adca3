// `#sets`, an entry point for tasks that replicate a set of values, as broadcast and the set CRDTs do.

export {
  checkSetConvergence,
  checkSetModel,
  checkSetReads,
  explainReappearance,
} from '../../rules/checks/sets/set-checks.ts'
export { type ElementVerdict, judgeElements } from '../../rules/checks/sets/set-model.ts'
export { describeReorderedRemoval } from '../../rules/checks/spread-patterns/describe.ts'
export { findReorderedRemoval, senderHadValue } from '../../rules/checks/spread-patterns/reordered-removal.ts'
export { checkAckedWritesVisible, findAckedWrites } from '../../rules/checks/values/acked-writes.ts'
export { getHappensBefore } from '../../rules/checks/values/causal-paths.ts'
export {
  checkAckedValuesAfterHeal,
  checkConvergenceAfterHeal,
} from '../../rules/checks/values/convergence-after-heal.ts'
export {
  checkConvergenceBeforePartition,
  checkConvergenceDeadline,
} from '../../rules/checks/values/convergence-deadline.ts'
export { customEncodingNote, usesCustomEncoding } from '../../rules/checks/values/encoded-values.ts'
export { explainByExchanges } from '../../rules/checks/values/exchanges.ts'
export { explainLateReplies } from '../../rules/checks/values/late-replies.ts'
export { checkMergeLaws, type MergeLawsSpec } from '../../rules/checks/values/merge-laws.ts'
export {
  describeArrival,
  describeOtherValues,
  explainMissingValue,
  findStalledLink,
} from '../../rules/checks/values/missing-values.ts'
export { checkReadYourWrites } from '../../rules/checks/values/read-your-writes.ts'
export { checkReads } from '../../rules/checks/values/reads.ts'
export {
  broadcastWorkload,
  checkNoLostValues,
  checkNoPhantoms,
  findRemovals,
  findWrites,
} from '../../rules/checks/values/set-workload.ts'
export { explainStalledLink } from '../../rules/checks/values/stalled-link.ts'
export {
  findPayloadValues,
  findValuesInBody,
} from '../../rules/checks/values-in-message.ts'
export type { RemovableSetSpec, SetWorkload } from '../../simulator/trace/replica-spec.ts'
