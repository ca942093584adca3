import type { Node } from 'gossip-workbench'

type Entry = { value: unknown; ts: number; node?: string }

const canonical = (v: unknown): string =>
  Array.isArray(v)
    ? `[${v.map(canonical).join()}]`
    : v !== null && typeof v === 'object'
      ? `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canonical((v as any)[k])}`).join()}}`
      : JSON.stringify(v)

class HybridClock {
  private last = 0
  constructor(private readonly physical: () => number) {}
  see(ts: number) {
    if (ts > this.last) this.last = ts
  }
  tick(): number {
    let step = 1e-6
    while (this.last + step === this.last) step *= 2
    this.last = Math.max(this.physical() / 1000, this.last + step)
    return this.last
  }
}

class Store {
  readonly entries = new Map<string, Entry>()
  static wins(a: Entry, b: Entry): boolean {
    if (a.ts !== b.ts) return a.ts > b.ts
    if (a.node !== b.node) {
      if (a.node === undefined) return false
      if (b.node === undefined) return true
      return Number(a.node.slice(1)) > Number(b.node.slice(1))
    }
    return canonical(a.value) > canonical(b.value)
  }
  offer(key: string, entry: Entry): boolean {
    const held = this.entries.get(key)
    if (held && !Store.wins(entry, held)) return false
    this.entries.set(key, entry)
    return true
  }
}

export default function (node: Node) {
  const clock = new HybridClock(() => node.now())
  const store = new Store()

  node.on('write', ({ key, value }: any) => {
    const ts = clock.tick()
    store.offer(key, { value, ts, node: node.id })
    return { type: 'write_ok', ts }
  })
  node.on('kv_read', ({ key }: any) => {
    const held = store.entries.get(key)
    if (!held) throw node.error(20, 'Key not found')
    return { type: 'kv_read_ok', key, value: held.value, ts: held.ts }
  })
  node.on('kv_merge', ({ entries }: any) => {
    let updated = 0
    for (const [key, entry] of Object.entries<Entry>(entries)) {
      clock.see(entry.ts)
      if (store.offer(key, entry)) updated++
    }
    return { type: 'kv_merge_ok', updated }
  })

  node.every(200, async () => {
    const body = { type: 'kv_merge', entries: Object.fromEntries(store.entries) }
    await Promise.allSettled(node.peers.map((p: string) => node.rpc(p, body, { timeoutMs: 500 })))
  })
}
