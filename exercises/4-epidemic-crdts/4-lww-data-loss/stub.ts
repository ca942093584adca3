import type { Node } from 'gossip-workbench'

/** A version vector: how many writes from each client are in a version's causal history. */
type Vector = { [client: string]: number }
type Version = { value: unknown; vc: Vector }

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  let mode: 'lww' | 'vv' = 'vv'
  const store = new Map<string, Version[]>()

  // mode: 'lww' or 'vv' → set_mode_ok
  node.on('set_mode', (body) => {
    mode = body.mode
    return { type: 'set_mode_ok' }
  })

  // key, value, context: {} → vv_write_ok, vc: { c1: 1 }
  // The client ID (c1) is the src of the message: ({ key, value, context }, { src }) => …
  node.on('vv_write', () => {
    throw node.error(10, `Not written yet: store the value with its version vector (${mode} mode).`)
  })

  // key → vv_read_ok, values: [{ value, vc }, …], conflict: true if there are siblings
  node.on('vv_read', ({ key }) => {
    const versions = store.get(key)
    if (versions === undefined) throw node.error(20, 'Key not found')
    return { type: 'vv_read_ok', values: versions, conflict: false }
  })
}
