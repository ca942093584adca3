// Answers every message it has no handler for, replies included, with an error.
const node = { id: '', ids: [], next: 1, on: {} }
node.send = (dest, body) => console.log(JSON.stringify({ src: node.id, dest, body }))
node.reply = (m, body) => node.send(m.src, { ...body, in_reply_to: m.body.msg_id })
node.on.init = (m) => { node.id = m.body.node_id; node.ids = m.body.node_ids; node.reply(m, { type: 'init_ok' }) }
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const m = JSON.parse(line)
  ;(node.on[m.body.type] ?? node.on.other)?.(m)
})
const seen = new Set()
let peers = []
node.on.topology = (m) => { peers = m.body.topology[node.id]; node.reply(m, { type: 'topology_ok' }) }
node.on.read = (m) => node.reply(m, { type: 'read_ok', messages: [...seen] })
node.on.broadcast = (m) => {
  const { message } = m.body
  if (!seen.has(message)) {
    seen.add(message)
    for (const peer of peers) if (peer !== m.src) node.send(peer, { type: 'broadcast', message, msg_id: node.next++ })
  }
  node.reply(m, { type: 'broadcast_ok' })
}
node.on.other = (m) => node.reply(m, { type: 'error', code: 10, msg_id: m.body.msg_id ?? 0 })
