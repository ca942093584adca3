import { canonicalJson } from '../protocol/canonical-json.ts'
import { type Body, isService, type Json, type Message } from '../protocol/message.ts'
import { createRng, type Rng } from '../random.ts'
import type { Plan } from '../trace/plan.ts'

const storeIds = ['lin-kv', 'seq-kv', 'lww-kv']

/** The maximum number of updates that a `seq-kv` read can lag behind, as in Maelstrom. */
const maxLag = 31

/**
 * Maelstrom's three key-value stores and its timestamp oracle. Reads from `seq-kv` may be stale, but are
 * monotonic for each node. Everything else is linearizable, which is stronger than `lww-kv` requires.
 */
export class MaelstromServices {
  readonly #stores = new Map<string, Map<string, Json>>(storeIds.map((name) => [name, new Map()]))
  readonly #isEnabled: boolean
  readonly #random: Rng
  /** The undo log of `seq-kv`, oldest first. */
  readonly #updates: { name: string; before: Json | undefined }[] = []
  /** The number of those updates that each node has seen. */
  readonly #seen = new Map<string, number>()
  #time = 0

  constructor({ seed, services = false }: Pick<Plan, 'seed' | 'services'>) {
    this.#random = createRng(seed, 'services')
    this.#isEnabled = services
  }

  has(id: string): boolean {
    return this.#isEnabled && isService(id)
  }

  handleRequest({ src, dest, body }: Message): Body {
    const reply = dest === 'seq-kv' ? this.#handleSequential(src, body) : this.#handleLinearizable(dest, body)
    return { ...reply, in_reply_to: body.msg_id ?? 0 }
  }

  #handleSequential(node: string, body: Body): Body {
    const { key = null } = body
    const name = canonicalJson(key)
    const before = this.#stores.get('seq-kv')?.get(name)
    const reply = this.#handleLinearizable('seq-kv', body)
    if (reply.type === 'write_ok' || reply.type === 'cas_ok') this.#updates.push({ name, before })
    const latest = this.#updates.length
    const oldest = body.type === 'read' ? Math.max(this.#seen.get(node) ?? 0, latest - maxLag) : latest
    const seen = oldest + Math.floor(this.#random() * (latest - oldest + 1))
    this.#seen.set(node, seen)
    const unseen = this.#updates.slice(seen).find((update) => update.name === name)
    if (unseen === undefined) return reply
    return unseen.before === undefined
      ? createMissingKeyError(key)
      : { type: 'read_ok', value: unseen.before }
  }

  #handleLinearizable(service: string, body: Body): Body {
    const store = this.#stores.get(service)
    if (store === undefined)
      return body.type === 'ts' ? { type: 'ts_ok', ts: this.#time++ } : createUnsupportedError(service, body)
    const { key = null, value = null, from = null, to = null } = body
    const name = canonicalJson(key)
    const current = store.get(name)
    switch (body.type) {
      case 'read':
        return current === undefined ? createMissingKeyError(key) : { type: 'read_ok', value: current }
      case 'write':
        store.set(name, value)
        return { type: 'write_ok' }
      case 'cas':
        if (current === undefined && body.create_if_not_exists !== true) return createMissingKeyError(key)
        if (current !== undefined && canonicalJson(current) !== canonicalJson(from))
          return {
            type: 'error',
            code: 22,
            text: `expected ${canonicalJson(from)}, but had ${canonicalJson(current)}`,
          }
        store.set(name, to)
        return { type: 'cas_ok' }
      default:
        return createUnsupportedError(service, body)
    }
  }
}

function createMissingKeyError(key: Json): Body {
  return { type: 'error', code: 20, text: `key ${canonicalJson(key)} does not exist` }
}

function createUnsupportedError(service: string, { type }: Body): Body {
  return { type: 'error', code: 10, text: `${service} does not support "${type}"` }
}
