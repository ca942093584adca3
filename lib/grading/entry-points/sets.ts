// `#sets`, an entry point for tasks that replicate a set of values, as broadcast and the set CRDTs do.

export type { RemovableSetSpec, SetWorkload } from '../../simulator/trace/replica-spec.ts'
export {
  checkSetConvergence,
  checkSetModel,
  checkSetReads,
  explainReappearance,
} from '../checks/sets/set-checks.ts'
export { type ElementVerdict, judgeElements } from '../checks/sets/set-model.ts'
export { describeReorderedRemoval } from '../checks/spread-patterns/describe.ts'
export { findReorderedRemoval } from '../checks/spread-patterns/reordered-removal.ts'
export { checkAckedWritesVisible, findAckedWrites } from '../checks/values/acked-writes.ts'
export { getHappensBefore } from '../checks/values/causal-paths.ts'
export {
  checkAckedValuesAfterHeal,
  checkConvergenceAfterHeal,
} from '../checks/values/convergence-after-heal.ts'
export { checkConvergenceDeadline } from '../checks/values/convergence-deadline.ts'
export { customEncodingNote, usesCustomEncoding } from '../checks/values/encoded-values.ts'
export { checkMergeLaws, type MergeLawsSpec } from '../checks/values/merge-laws.ts'
export {
  describeArrival,
  describeOtherValues,
  explainMissingValue,
  findStalledLink,
} from '../checks/values/missing-values.ts'
export { checkReadYourWrites } from '../checks/values/read-your-writes.ts'
export { checkReads } from '../checks/values/reads.ts'
export {
  broadcastWorkload,
  checkNoLostValues,
  checkNoPhantoms,
  findRemovals,
  findWrites,
} from '../checks/values/set-workload.ts'
export { explainStalledLink } from '../checks/values/stalled-link.ts'
export { findEmbeddedValues, findPayloadValues, findValuesInBody } from '../checks/values-in-message.ts'
