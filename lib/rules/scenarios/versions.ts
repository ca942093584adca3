import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import {
  areVectorsEqual,
  dominatesOrEquals,
  findMaximalVersions,
  mergeVectors,
  type VersionVector,
} from '../../simulator/protocol/version-vector.ts'
import type { ObserverConfig, Plan, PlannedOperation } from '../../simulator/trace/plan.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import type { ConflictMode, VersionedValue } from '../checks/store/versions.ts'
import type { PlanSetup } from './define-plans.ts'

export const versionsContract: Contract = {
  set_mode: { mode: 'string' },
  vv_write: { key: 'string', value: 'any', context: 'object' },
  vv_read: { key: 'string' },
}

export const versionsReplySchemas: ReplySchemas = {
  set_mode: { type: 'set_mode_ok', fields: {} },
  vv_write: { type: 'vv_write_ok', fields: { vc: 'object' } },
  vv_read: {
    type: 'vv_read_ok',
    fields: { values: 'objects', 'context?': 'object' },
    items: { values: ['value', 'vc'] },
    errors: [20],
  },
}

export function observeVersions(keys: string[]): ObserverConfig {
  return {
    request: { type: 'vv_read' },
    reply: 'vv_read_ok',
    field: 'values',
    keys,
    each: true,
    part: 'value',
  }
}

/** A client can only have read earlier writes to the key, so this lowers each context to a merge of their vectors. */
export function repairContexts(plan: Plan): Plan {
  const earlier: { key: unknown; client: string; vc: VersionVector }[] = []
  const repaired = new Map<PlannedOperation, PlannedOperation>()
  for (const operation of plan.operations.toSorted((a, b) => a.at - b.at)) {
    const { client, body } = operation
    if (body.type !== 'vv_write') continue
    const claimed = body.context as VersionVector
    const writes = earlier.filter(({ key }) => key === body.key)
    const context = mergeVectors(writes.map(({ vc }) => vc).filter((vc) => dominatesOrEquals(claimed, vc)))
    const count = writes.filter((write) => write.client === client).length + 1
    earlier.push({ key: body.key, client, vc: { ...context, [client]: count } })
    if (!areVectorsEqual(context, claimed))
      repaired.set(operation, { ...operation, body: { ...body, context } })
  }
  return { ...plan, operations: plan.operations.map((operation) => repaired.get(operation) ?? operation) }
}

type RequestMeta = { at: number; client: string; node: string }

/**
 * Builds client operations for a version-vector store; call its methods in time order. It models the state of a
 * correct store, so a plan can specify in advance the context that a client would have read.
 */
export class VersionedWorkload {
  readonly nodes: readonly string[]
  readonly operations: PlannedOperation[] = []
  readonly #versions = new Map<string, VersionedValue[]>()
  readonly #keys = new Set<string>()
  #clientCount = 0

  constructor(nodes: readonly string[]) {
    this.nodes = nodes
  }

  get keys(): string[] {
    return [...this.#keys]
  }

  /** For `definePlans`: the requests so far, with an observer for their keys. */
  get setup(): PlanSetup {
    return { nodes: [...this.nodes], requests: this.operations, observe: observeVersions(this.keys) }
  }

  /** Sets the mode on every node at time 0. */
  setMode(mode: ConflictMode): void {
    const body = { type: 'set_mode', mode }
    for (const node of this.nodes)
      this.operations.push({ at: 0, client: this.#nextClient(), node, isSetup: true, body })
  }

  /** Returns the write's version vector. Omit `context` for a blind write. */
  write({
    key,
    value,
    context = {},
    ...meta
  }: RequestMeta & { key: string; value: Json; context?: VersionVector }): VersionVector {
    const versions = this.#get(meta.node, key)
    const counter = mergeVectors([context, ...versions.map(({ vc }) => vc)])[meta.client] ?? 0
    const vc = { ...context, [meta.client]: counter + 1 }
    this.#set(meta.node, key, [...versions.filter((old) => !dominatesOrEquals(vc, old.vc)), { vc, value }])
    this.#keys.add(key)
    this.operations.push({ ...meta, body: { type: 'vv_write', key, value, context } })
    return vc
  }

  /** The context that a read would return in vv mode: the element-wise maximum of the key's vectors. */
  contextAt(node: string, key: string): VersionVector {
    return mergeVectors(this.#get(node, key).map(({ vc }) => vc))
  }

  read(at: number, node: string, key: string): void {
    this.#keys.add(key)
    this.operations.push({ at, client: this.#nextClient(), node, body: { type: 'vv_read', key } })
  }

  /** Reads every key on every node. */
  readAll(at: number): void {
    for (const key of this.keys) for (const node of this.nodes) this.read(at, node, key)
  }

  /** Updates the model as if all nodes had converged. */
  assumeSynced(): void {
    for (const key of this.keys) {
      const versions = new Set(this.nodes.flatMap((node) => this.#get(node, key)))
      const merged = findMaximalVersions([...versions])
      for (const node of this.nodes) this.#set(node, key, merged)
    }
  }

  /** Each read gets its own client so that none blocks. IDs start at c101 to leave room for the writers. */
  #nextClient(): string {
    return `c${101 + this.#clientCount++}`
  }

  #get(node: string, key: string): VersionedValue[] {
    return this.#versions.get(`${node} ${key}`) ?? []
  }

  #set(node: string, key: string, versions: VersionedValue[]): void {
    this.#versions.set(`${node} ${key}`, versions)
  }
}
