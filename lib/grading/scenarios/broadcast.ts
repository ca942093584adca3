import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type {
  ObserverConfig,
  Plan,
  PlanDraft,
  PlannedOperation,
  Topology,
} from '../../simulator/trace/plan.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import type { ScriptStep } from '../checks/requests/script.ts'
import type { SetWorkload } from '../checks/values/set-workload.ts'

// The broadcast workload, which many tasks share: values go in by `broadcast` and are read back by `read`.

export const broadcastContract: Contract = {
  topology: { topology: 'topology' },
  broadcast: { message: 'value' },
  read: {},
}

export const broadcastReplySchemas: ReplySchemas = {
  topology: { type: 'topology_ok', fields: [] },
  broadcast: { type: 'broadcast_ok', fields: [] },
  read: { type: 'read_ok', fields: ['messages'] },
}

export const broadcastWorkload: SetWorkload = {
  write: 'broadcast',
  field: 'message',
  read: 'read',
  list: 'messages',
}

export const broadcastObserver: ObserverConfig = {
  request: { type: 'read' },
  reply: 'read_ok',
  field: 'messages',
}

/** Legal values that trip a program which keeps them as object keys, tests them for truth, or sorts them as text. */
export const edgeCaseValues: Value[] = [0, '', 1, '1', -1, 2.5, 'constructor', '__proto__', 'a b', 'ü']

export const broadcastStep = (message: Value): ScriptStep => ({
  request: { type: 'broadcast', message },
  expect: { type: 'broadcast_ok' },
})

export const readStep = (messages: Value[]): ScriptStep => ({
  request: { type: 'read' },
  expect: { type: 'read_ok', messages },
})

/** Each of the awkward values is broadcast, and from then on shown with those before it. */
export const edgeCaseScript: ScriptStep[] = edgeCaseValues.flatMap((message, index) => [
  broadcastStep(message),
  readStep(edgeCaseValues.slice(0, index + 1)),
])

/** A node that knows nothing keeps them all, and `again`, which is one of them, changes nothing. */
export const buildStorageScript = (again: Value): ScriptStep[] => [
  readStep([]),
  ...edgeCaseScript,
  broadcastStep(again),
  readStep(edgeCaseValues),
]

/** A broadcast, or without `message` a read, at a node. */
export type BroadcastWorkloadRequest = { at: number; node: string; message?: Value }

/** How long after the last request a run goes on: longer than a client's patience, so that a missing answer shows. */
const lingerMs = 6000

/**
 * A run of the broadcast workload over a topology. Every request has a client of its own, so that none waits for
 * another. `settleMs` after the last request every node is read once more, as a client would. The rest of the plan
 * (faults, latency, caps, a longer run) can be given as `more`.
 */
export function buildBroadcastPlan(
  topology: Topology,
  requests: BroadcastWorkloadRequest[],
  { settleMs = 1000, ...more }: { settleMs?: number } & Partial<Plan> = {},
): PlanDraft {
  const nodes = Object.keys(topology)
  const finalAt = Math.max(...requests.map(({ at }) => at)) + settleMs
  const final = nodes.map((node): BroadcastWorkloadRequest => ({ at: finalAt, node }))
  return {
    nodes,
    topology,
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: [...requests, ...final].map(asOperation),
    until: finalAt + lingerMs,
    observe: broadcastObserver,
    contract: broadcastContract,
    ...more,
  }
}

function asOperation({ at, node, message }: BroadcastWorkloadRequest, index: number): PlannedOperation {
  const body = message === undefined ? { type: 'read' } : { type: 'broadcast', message }
  return { at, client: `c${index + 1}`, node, body }
}
