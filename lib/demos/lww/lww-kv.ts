import type { Contract } from '../../simulator/protocol/contract.ts'
import type { PlanDraft, PlannedOperation } from '../../simulator/trace/plan.ts'
import { raceKey } from './config.ts'

const contract: Contract = {
  write: { key: 'string', value: 'any' },
  kv_read: { key: 'string' },
  kv_merge: { entries: 'object' },
}

/** Adapts a version-vector plan to a plain LWW store, which uses `write` and `kv_read` and has no modes. */
export function toLwwKvPlan<Draft extends PlanDraft>(plan: Draft): Draft {
  return {
    ...plan,
    contract,
    ...(plan.observe && {
      observe: { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys: [raceKey] },
    }),
    operations: plan.operations.flatMap(translateOperation),
  }
}

function translateOperation(operation: PlannedOperation): PlannedOperation[] {
  const { body } = operation
  switch (body.type) {
    case 'set_mode':
      return []
    case 'vv_write':
      return [{ ...operation, body: { type: 'write', key: raceKey, value: body.value ?? null } }]
    case 'vv_read':
      return [{ ...operation, body: { type: 'kv_read', key: raceKey } }]
    default:
      return [operation]
  }
}
