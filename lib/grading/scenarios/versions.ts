import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import type { ObserverConfig, Plan, PlanDraft, PlannedOperation } from '../../simulator/trace/plan.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import { findMaximalVersions, mergeVectors, type VersionVector } from '../checks/versions/version-vector.ts'
import type { ConflictMode } from '../checks/versions/versions.ts'

// The store that keeps versions: `vv_write` with the context that its client has read, and `vv_read`.

export const versionsContract: Contract = {
  set_mode: { mode: 'string' },
  vv_write: { key: 'string', value: 'any', context: 'object' },
  vv_read: { key: 'string' },
}

export const versionsReplySchemas: ReplySchemas = {
  set_mode: { type: 'set_mode_ok', fields: [] },
  vv_write: { type: 'vv_write_ok', fields: ['vc'] },
  vv_read: {
    type: 'vv_read_ok',
    fields: ['values', 'conflict', 'context?'],
    items: { values: ['value', 'vc'] },
  },
}

function observeVersions(keys: string[]): ObserverConfig {
  return {
    request: { type: 'vv_read' },
    reply: 'vv_read_ok',
    field: 'values',
    keys,
    each: true,
    part: 'value',
  }
}

/** A client's request at a node. */
type Asked = { at: number; client: string; node: string }
type Held = { vc: VersionVector; value: Json }

/**
 * What clients do in a run, in the order of time. It knows what a right store would hold where, so that a client can
 * write with the context that it would read: vectors are decided by the task, so a plan can name them beforehand.
 */
export class VersionedWorkload {
  readonly nodes: readonly string[]
  readonly operations: PlannedOperation[] = []
  readonly #held = new Map<string, Held[]>()
  readonly #keys = new Set<string>()
  #readers = 0

  constructor(nodes: readonly string[]) {
    this.nodes = nodes
  }

  get keys(): string[] {
    return [...this.#keys]
  }

  /** All nodes are told the mode at time 0, before anything else. */
  setMode(mode: ConflictMode): void {
    for (const node of this.nodes)
      this.#ask({ at: 0, client: this.#reader(), node }, { type: 'set_mode', mode })
  }

  /** A write; without a context it is blind. */
  write({
    key,
    value,
    context = {},
    ...asked
  }: Asked & { key: string; value: Json; context?: VersionVector }): VersionVector {
    const held = this.#at(asked.node, key)
    const own = mergeVectors([context, ...held.map(({ vc }) => vc)])[asked.client] ?? 0
    const vc = { ...context, [asked.client]: own + 1 }
    this.#put(asked.node, key, [...held, { vc, value }])
    this.#keys.add(key)
    this.#ask(asked, { type: 'vv_write', key, value, context })
    return vc
  }

  /** The pointwise maximum of what a node holds under a key in vv mode: what its client would hand back. */
  contextAt(node: string, key: string): VersionVector {
    return mergeVectors(this.#at(node, key).map(({ vc }) => vc))
  }

  read(at: number, node: string, key: string): void {
    this.#keys.add(key)
    this.#ask({ at, client: this.#reader(), node }, { type: 'vv_read', key })
  }

  /** Every node is read under every key. */
  readAll(at: number, nodes: readonly string[] = this.nodes): void {
    for (const key of this.keys) for (const node of nodes) this.read(at, node, key)
  }

  /** From here on these nodes know what any of them does. */
  assumeSynced(nodes: readonly string[] = this.nodes): void {
    for (const key of this.keys) {
      const all = findMaximalVersions(distinct(nodes.flatMap((node) => this.#at(node, key))))
      for (const node of nodes) this.#put(node, key, all)
    }
  }

  #ask({ at, client, node }: Asked, body: PlannedOperation['body']): void {
    this.operations.push({ at, client, node, body })
  }

  /** Every read has a client of its own, so that none waits for another. Writers are named by the story. */
  #reader(): string {
    return `c${101 + this.#readers++}`
  }

  #at(node: string, key: string): Held[] {
    return this.#held.get(`${node} ${key}`) ?? []
  }

  #put(node: string, key: string, held: Held[]): void {
    this.#held.set(`${node} ${key}`, findMaximalVersions(held))
  }
}

function distinct(held: Held[]): Held[] {
  const byVector = new Map(held.map((one) => [JSON.stringify(Object.entries(one.vc).sort()), one]))
  return [...byVector.values()]
}

/** What plain objects seem to hold from the start. A program that uses one should trip where a client asks for it. */
function isTrap(key: string): boolean {
  return key in {}
}

/** A run of a story on nodes that may all talk to each other. */
export function buildVersionsPlan(
  story: VersionedWorkload,
  more: Partial<Plan> & { until: number },
): PlanDraft {
  return {
    nodes: [...story.nodes],
    latency: { kind: 'uniform', min: 5, max: 20 },
    faults: [],
    operations: story.operations,
    observe: observeVersions(story.keys.filter((key) => !isTrap(key))),
    contract: versionsContract,
    ...more,
  }
}
