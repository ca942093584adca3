// Correct. Piggybacks five random updates from the last 12 s. It suspects a peer after only 400 ms: 150 ms for an ack,
// and 250 ms for four helpers.
export default function (node) {
  const order = { alive: 0, suspect: 1, gone: 2 }
  const view = Object.fromEntries(node.nodeIds.map((id) => [id, { state: 'alive', incarnation: 0, at: -Infinity }]))
  const waiting = new Map()
  let nextSeq = 0

  function sample(items, count) {
    const keyed = items.map((item) => [node.random(), item]).sort((a, b) => a[0] - b[0])
    return keyed.slice(0, count).map(([, item]) => item)
  }

  function learn([id, state, incarnation]) {
    if ((incarnation - view[id].incarnation || order[state] - order[view[id].state]) <= 0) return
    const at = performance.now()
    const refutes = id === node.id && state !== 'alive'
    view[id] = refutes ? { state: 'alive', incarnation: incarnation + 1, at } : { state, incarnation, at }
    if (view[id].state === 'suspect') node.after(10_000, () => learn([id, 'gone', incarnation]))
  }

  function send(dest, body) {
    const recent = node.nodeIds.filter((id) => performance.now() - view[id].at < 12_000)
    const updates = [node.id, dest, ...sample(recent, 5)].map((id) => [id, view[id].state, view[id].incarnation])
    node.send(dest, { ...body, updates })
  }

  function ping(target, onAck) {
    waiting.set(++nextSeq, onAck)
    send(target, { type: 'ping', seq: nextSeq })
    return nextSeq
  }

  const handle = (type, respond) =>
    node.on(type, (body, { src }) => {
      body.updates.forEach(learn)
      respond(body, src)
    })
  handle('ping', ({ seq }, src) => send(src, { type: 'ack', seq }))
  handle('ping_req', ({ seq, target }, src) => ping(target, () => send(src, { type: 'ack', seq })))
  handle('ack', ({ seq }) => {
    waiting.get(seq)?.()
    waiting.delete(seq)
  })

  const listed = (ids) => ids.filter((id) => view[id].state !== 'gone')

  node.every(1000, () => {
    const [target, ...helpers] = sample(listed(node.peers), 5)
    if (!target) return
    const { incarnation } = view[target]
    const seq = ping(target, () => timer.cancel())
    let timer = node.after(150, () => {
      for (const helper of helpers) send(helper, { type: 'ping_req', seq, target })
      timer = node.after(250, () => learn([target, 'suspect', incarnation]))
    })
  })

  node.on('members', () => ({
    type: 'members_ok',
    members: listed(node.nodeIds).map((id) => ({ node: id, state: view[id].state, incarnation: view[id].incarnation })),
  }))
}
