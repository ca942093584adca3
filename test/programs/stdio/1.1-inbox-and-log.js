// Correct: a flood. Any input sets a 10 ms timer that logs, and one that applies the values of peers.
const readline = require('readline')
let id, neighbors = [], inbox = [], lines = []
const values = new Set(), forwarded = new Set()
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
const once = (ms, task) => { let set = false; return () => { if (set) return; set = true; later(ms, () => { set = false; task() }) } }
const debounce = (ms, task) => { let timer; return () => { clearTimeout(timer); timer = setTimeout(task, ms) } }
const later = (ms, task) => (ms === 0 ? setImmediate(task) : setTimeout(task, ms))
const apply = () => { for (const value of inbox.splice(0)) values.add(value) }
const flush = () => console.error(lines.splice(0).join('\n'))
const forward = (message, src) => {
  if (forwarded.has(message)) return
  forwarded.add(message)
  for (const peer of neighbors) if (peer !== src) send(peer, { type: 'gossip', message })
}
const timers = [once(10, flush), once(10, apply)]
readline.createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  const reply = (fields) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields })
  lines.push(body.type)
  for (const arm of timers) arm()
  if (body.type === 'init') { id = body.node_id; reply() }
  if (body.type === 'topology') { neighbors = body.topology[id]; reply() }
  if (body.type === 'broadcast') { values.add(body.message); forward(body.message, src); reply() }
  if (body.type === 'gossip') { inbox.push(body.message); forward(body.message, src) }
  if (body.type === 'read') reply({ messages: [...values] })
})
