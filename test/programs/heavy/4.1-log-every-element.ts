// Heavy: full state as nested records to all peers every 50 ms, with a debug log line for each merged element. Correct.
export default function (node: any) {
  const set = new Set<any>()
  let seq = 0
  node.on('add', ({ element }: any) => {
    set.add(element)
    return { type: 'add_ok' }
  })
  node.on('merge', ({ elements }: any) => {
    for (const e of elements) set.add(e)
    return { type: 'merge_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...set] }))
  node.on('gossip', ({ items }: any) => {
    for (const { payload } of items) {
      console.log('merging', payload.element)
      set.add(payload.element)
    }
  })
  node.every(50, () => {
    for (const p of node.peers)
      node.send(p, {
        type: 'gossip',
        seq: seq++,
        items: [...set].map((element) => ({ payload: { element }, sender: node.id })),
      })
  })
}
