import { canonicalJson } from '../protocol/canonical-json.ts'
import { type Body, isService, type Json, type Message } from '../protocol/message.ts'
import { createRng, type Rng } from '../random.ts'
import type { Plan } from '../trace/plan.ts'

const stores = ['lin-kv', 'seq-kv', 'lww-kv']

/** How many updates a read of `seq-kv` can be behind, as in Maelstrom. */
const mostBehind = 31

/**
 * Three key-value stores, and a source of timestamps. A read of `seq-kv` sees any state from the last one that its node has
 * seen on. All else is linearizable, which is more than `lww-kv` promises.
 */
export class MaelstromServices {
  readonly #stores = new Map<string, Map<string, Json>>(stores.map((name) => [name, new Map()]))
  readonly #areThere: boolean
  readonly #random: Rng
  /** The updates of `seq-kv` in order, each with what it replaced, and how many of them each node has seen. */
  readonly #updates: { name: string; before: Json | undefined }[] = []
  readonly #seen = new Map<string, number>()
  #time = 0

  constructor({ seed, services = false }: Pick<Plan, 'seed' | 'services'>) {
    this.#random = createRng(seed, 'services')
    this.#areThere = services
  }

  has(id: string): boolean {
    return this.#areThere && isService(id)
  }

  handleRequest({ src, dest, body }: Message): Body {
    const answer = dest === 'seq-kv' ? this.#sequential(src, body) : this.#answer(dest, body)
    return { ...answer, in_reply_to: body.msg_id ?? 0 }
  }

  #sequential(node: string, body: Body): Body {
    const { key = null } = body
    const name = canonicalJson(key)
    const before = this.#stores.get('seq-kv')?.get(name)
    const answer = this.#answer('seq-kv', body)
    if (answer.type === 'write_ok' || answer.type === 'cas_ok') this.#updates.push({ name, before })
    const all = this.#updates.length
    const least = body.type === 'read' ? Math.max(this.#seen.get(node) ?? 0, all - mostBehind) : all
    const seen = least + Math.floor(this.#random() * (all - least + 1))
    this.#seen.set(node, seen)
    const unseen = this.#updates.slice(seen).find((update) => update.name === name)
    if (unseen === undefined) return answer
    return unseen.before === undefined ? missing(key) : { type: 'read_ok', value: unseen.before }
  }

  #answer(service: string, body: Body): Body {
    const store = this.#stores.get(service)
    if (store === undefined)
      return body.type === 'ts' ? { type: 'ts_ok', ts: this.#time++ } : unknown(service, body)
    const { key = null, value = null, from = null, to = null } = body
    const name = canonicalJson(key)
    const held = store.get(name)
    switch (body.type) {
      case 'read':
        return held === undefined ? missing(key) : { type: 'read_ok', value: held }
      case 'write':
        store.set(name, value)
        return { type: 'write_ok' }
      case 'cas':
        if (held === undefined && body.create_if_not_exists !== true) return missing(key)
        if (held !== undefined && canonicalJson(held) !== canonicalJson(from))
          return {
            type: 'error',
            code: 22,
            text: `expected ${canonicalJson(from)}, but had ${canonicalJson(held)}`,
          }
        store.set(name, to)
        return { type: 'cas_ok' }
      default:
        return unknown(service, body)
    }
  }
}

function missing(key: Json): Body {
  return { type: 'error', code: 20, text: `there is nothing under ${canonicalJson(key)}` }
}

function unknown(service: string, { type }: Body): Body {
  return { type: 'error', code: 10, text: `${service} does not know "${type}"` }
}
