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
import type { PlanSetup } from './define-plans.ts'

export const broadcastContract: Contract = {
  topology: { topology: 'topology' },
  broadcast: { message: 'value' },
  read: {},
}

export const broadcastReplySchemas: ReplySchemas = {
  topology: { type: 'topology_ok', fields: {} },
  broadcast: { type: 'broadcast_ok', fields: {} },
  read: { type: 'read_ok', fields: { messages: 'values' } },
}

export const broadcastObserver: ObserverConfig = {
  request: { type: 'read' },
  reply: 'read_ok',
  field: 'messages',
}

/** For `definePlans`: nodes get a topology, every message takes 10 ms, and clients read 1 s after the last request. */
export const broadcastDefaults = {
  contract: broadcastContract,
  observe: broadcastObserver,
  latency: { kind: 'constant', ms: 10 },
  settleMs: 1000,
} satisfies PlanSetup

/** Valid values that break a program that uses them as object keys, tests their truthiness, or sorts them as strings. */
export const edgeCaseValues: Value[] = [0, '', 1, '1', -1, 2.5, 'constructor', '__proto__', 'a b', 'ü']

export const broadcastStep = (message: Value): ScriptStep => ({
  request: { type: 'broadcast', message },
  expect: { type: 'broadcast_ok' },
})

export const readStep = (messages: Value[]): ScriptStep => ({
  request: { type: 'read' },
  expect: { type: 'read_ok', messages },
})

/** Broadcasts each edge-case value and reads back all values so far. */
const edgeCaseScript: ScriptStep[] = edgeCaseValues.flatMap((message, index) => [
  broadcastStep(message),
  readStep(edgeCaseValues.slice(0, index + 1)),
])

/** Checks that an empty node stores every edge-case value and ignores a duplicate. */
export const buildStorageScript = (duplicate: Value): ScriptStep[] => [
  readStep([]),
  ...edgeCaseScript,
  broadcastStep(duplicate),
  readStep(edgeCaseValues),
]

/** A broadcast, or a read if `message` is omitted. */
export type BroadcastWorkloadRequest = { at: number; node: string; message?: Value }

/** How long a run continues after the last request. Exceeds the client timeout, to expose missing replies. */
const lingerMs = 6000

/** Gives each request its own client so that none blocks, and reads every node `settleMs` after the last request. */
export function buildBroadcastPlan(
  topology: Topology,
  requests: BroadcastWorkloadRequest[],
  { settleMs = 1000, ...overrides }: { settleMs?: number } & Partial<Plan> = {},
): PlanDraft {
  const nodes = Object.keys(topology)
  const finalAt = Math.max(...requests.map(({ at }) => at)) + settleMs
  const finalReads = nodes.map((node): BroadcastWorkloadRequest => ({ at: finalAt, node }))
  return {
    nodes,
    topology,
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: [...requests, ...finalReads].map(toOperation),
    until: finalAt + lingerMs,
    observe: broadcastObserver,
    contract: broadcastContract,
    ...overrides,
  }
}

function toOperation({ at, node, message }: BroadcastWorkloadRequest, index: number): PlannedOperation {
  const body = message === undefined ? { type: 'read' } : { type: 'broadcast', message }
  return { at, client: `c${index + 1}`, node, body }
}
