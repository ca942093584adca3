import type { ReplicaSpec } from '../../simulator/trace/replica-spec.ts'
import { counterModel } from './counter.ts'
import { createMembershipModel } from './membership.ts'
import type { ReplicaModel } from './model.ts'
import { createRegisterStoreModel } from './register-store.ts'
import { createRemovableSetModel } from './removable-set.ts'
import { createValueSetModel } from './value-set.ts'

/** The model that a grader declared, or undefined if its nodes keep no replicas. */
export function getReplicaModel({ replicas: spec }: { replicas?: ReplicaSpec }): ReplicaModel | undefined {
  switch (spec?.kind) {
    case undefined:
      return undefined
    case 'value-set':
      return createValueSetModel(spec)
    case 'removable-set':
      return createRemovableSetModel(spec)
    case 'register-store':
      return createRegisterStoreModel(spec)
    case 'counter':
      return counterModel
    case 'membership':
      return createMembershipModel(spec)
  }
}
