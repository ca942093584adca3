// `#sets`, an entry point for tasks that replicate a set of values, as broadcast and the set CRDTs do.

export { checkSetConvergence, checkSetModel, checkSetReads, explainReappearance } from '../sets/set-checks.ts'
export { type ElementVerdict, judgeElements, type SetSpec } from '../sets/set-model.ts'
export { describeReorderedRemoval } from '../spread-patterns/describe.ts'
export { findReorderedRemoval } from '../spread-patterns/reordered-removal.ts'
export { checkAckedWritesVisible, findAckedWrites } from '../values/acked-writes.ts'
export { getHappensBefore } from '../values/causal-paths.ts'
export { checkAckedValuesAfterHeal, checkConvergenceAfterHeal } from '../values/convergence-after-heal.ts'
export { checkConvergenceDeadline } from '../values/convergence-deadline.ts'
export { customEncodingNote, usesCustomEncoding } from '../values/encoded-values.ts'
export { checkMergeLaws, type MergeLawsSpec } from '../values/merge-laws.ts'
export {
  describeArrival,
  describeOtherValues,
  explainMissingValue,
  findStalledLink,
} from '../values/missing-values.ts'
export { checkReadYourWrites } from '../values/read-your-writes.ts'
export { checkReads } from '../values/reads.ts'
export {
  broadcastWorkload,
  checkNoLostValues,
  checkNoPhantoms,
  findRemovals,
  findWrites,
  type SetWorkload,
} from '../values/set-workload.ts'
export { explainStalledLink } from '../values/stalled-link.ts'
export { findEmbeddedValues, findPayloadValues, findValuesInBody } from '../values/values-in-message.ts'
