import { unquoteBigIntegers } from '../protocol/big-integers.ts'
import { canonicalJson } from '../protocol/canonical-json.ts'
import { type Body, isService, type Json, type Message } from '../protocol/message.ts'
import { createRng, type Rng } from '../random.ts'
import type { Plan } from '../trace/plan.ts'

const storeIds = ['lin-kv', 'seq-kv', 'lww-kv']

/** The maximum number of updates that a `seq-kv` read can lag behind, as in Maelstrom. */
const maxLag = 31

/**
 * Maelstrom's three key-value stores and its timestamp oracle. `seq-kv` may serve reads and no-op updates from a
 * stale state, but each node's view is monotonic. Everything else is linearizable, which is stronger than `lww-kv`
 * requires.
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

  /** The latest value of a key, which a node's `read` may not return. */
  peek(service: string, key: Json): Json | undefined {
    return this.#stores.get(service)?.get(canonicalJson(key))
  }

  handleRequest({ src, dest, body }: Message): Body {
    const reply = dest === 'seq-kv' ? this.#handleSequential(src, body) : this.#handleLinearizable(dest, body)
    return { ...reply, in_reply_to: body.msg_id ?? 0 }
  }

  #handleSequential(node: string, body: Body): Body {
    const name = canonicalJson(body.key ?? null)
    const current = this.#stores.get('seq-kv')?.get(name)
    const latest = this.#updates.length
    const oldest = Math.max(this.#seen.get(node) ?? 0, latest - maxLag)
    const seen = oldest + Math.floor(this.#random() * (latest - oldest + 1))
    const unseen = this.#updates.slice(seen).find((update) => update.name === name)
    const stale = unseen === undefined ? current : unseen.before
    const { reply, written } = execute('seq-kv', stale, body)
    if (written === undefined || (stale !== undefined && canonicalJson(written) === canonicalJson(stale))) {
      this.#seen.set(node, seen)
      return reply
    }
    // Changing a past state would break the total order, so run the request on the latest one.
    this.#seen.set(node, this.#updates.push({ name, before: current }))
    return this.#handleLinearizable('seq-kv', body)
  }

  #handleLinearizable(service: string, body: Body): Body {
    const store = this.#stores.get(service)
    if (store === undefined)
      return body.type === 'ts' ? { type: 'ts_ok', ts: this.#time++ } : createUnsupportedError(service, body)
    const name = canonicalJson(body.key ?? null)
    const { reply, written } = execute(service, store.get(name), body)
    if (written !== undefined) store.set(name, written)
    return reply
  }
}

/** Runs a key-value request against the key's value, which is undefined if the key doesn't exist. */
function execute(service: string, current: Json | undefined, body: Body): { reply: Body; written?: Json } {
  const { value = null, from = null, to = null } = body
  switch (body.type) {
    case 'read':
      return { reply: current === undefined ? missingKeyError : { type: 'read_ok', value: current } }
    case 'write':
      return { reply: { type: 'write_ok' }, written: value }
    case 'cas':
      if (current === undefined && (body.create_if_not_exists ?? false) === false)
        return { reply: missingKeyError }
      if (current !== undefined && canonicalJson(current) !== canonicalJson(from)) {
        const text = `current value ${toEdn(current)} is not ${toEdn(from)}`
        return { reply: { type: 'error', code: 22, text } }
      }
      return { reply: { type: 'cas_ok' }, written: to }
    default:
      return { reply: createUnsupportedError(service, body) }
  }
}

/** Nodes match on the text of errors, so it's the same as in Maelstrom's service.clj. */
const missingKeyError: Body = { type: 'error', code: 20, text: 'key does not exist' }

/** Prints a value as Clojure does. */
function toEdn(value: Json): string {
  if (value === null) return 'nil'
  if (Array.isArray(value)) return `[${value.map(toEdn).join(' ')}]`
  if (typeof value !== 'object') return unquoteBigIntegers(JSON.stringify(value))
  const entries = Object.entries(value).map((entry) => entry.map(toEdn).join(' '))
  return `{${entries.join(', ')}}`
}

function createUnsupportedError(service: string, { type }: Body): Body {
  return { type: 'error', code: 10, text: `${service} does not support "${type}"` }
}
