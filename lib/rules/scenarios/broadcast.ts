import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { ObserverConfig } from '../../simulator/trace/plan.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import type { ScriptedRequest } from '../checks/requests/script.ts'
import { edgeCaseValues } from './data.ts'
import type { PlanSetup } from './define-plans.ts'

export const broadcastContract: Contract = {
  topology: { topology: 'topology' },
  broadcast: { message: 'value' },
  read: {},
}

export const broadcastReplySchemas: ReplySchemas = {
  topology: { type: 'topology_ok', fields: {}, isStrict: true },
  broadcast: { type: 'broadcast_ok', fields: {}, isStrict: true },
  read: { type: 'read_ok', fields: { messages: 'values' }, isStrict: true },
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

export const scriptBroadcast = (message: Value): ScriptedRequest => ({
  request: { type: 'broadcast', message },
  expect: { type: 'broadcast_ok' },
})

export const scriptRead = (messages: Value[]): ScriptedRequest => ({
  request: { type: 'read' },
  expect: { type: 'read_ok', messages },
})

/** Broadcasts each edge-case value and reads back all values so far. */
const edgeCaseScript: ScriptedRequest[] = edgeCaseValues.flatMap((message, index) => [
  scriptBroadcast(message),
  scriptRead(edgeCaseValues.slice(0, index + 1)),
])

/** Checks that an empty node stores every edge-case value and ignores a duplicate. */
export const buildStorageScript = (duplicate: Value): ScriptedRequest[] => [
  scriptRead([]),
  ...edgeCaseScript,
  scriptBroadcast(duplicate),
  scriptRead(edgeCaseValues),
]
