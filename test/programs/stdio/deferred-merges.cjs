// A node for 1.1, 2.4, 4.1 and 4.3, whose peers' values wait in an inbox. A test sets the task, and replaces the body
// of `onInput`, which runs for every line, including the observer's reads.
const task = '1.1'
function onInput(src, body) {}

let id, peers, neighbors
const values = new Set(), forwarded = new Set(), store = new Map(), inbox = [], staged = [], armed = new Set()
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
const later = (job, ms) => (ms === 0 ? setImmediate(job) : setTimeout(job, ms))
const arm = (job, ms) => armed.has(job) || (armed.add(job), later(() => armed.delete(job) && job(), ms))
const debounce = (job, ms) => (clearTimeout(job.timer), (job.timer = setTimeout(job, ms)))
const log = () => console.error('busy')
const cancelLog = () => clearTimeout(log.timer)
const apply = () => inbox.splice(0).forEach((job) => job())
const commit = () => staged.splice(0).forEach((job) => job())
const stage = () => inbox.length > 0 && (staged.push(...inbox.splice(0)), arm(commit, 5))
const applyInTick = () => process.nextTick(() => Promise.resolve().then(apply))
const list = (src) => [...values]
const accept = (value) => values.add(value)
const digest = () => require('crypto').createHash('sha1').update([...values].map((value) => JSON.stringify(value)).sort().join()).digest('hex')

function put(key, entry) {
  const old = store.get(key)
  if (!old || entry.ts > old.ts || (entry.ts === old.ts && entry.node > old.node)) store.set(key, entry)
}
function forward(message, src) {
  if (task !== '1.1' || forwarded.has(message)) return
  forwarded.add(message)
  // `via` looks like a value that no read has returned, so the observer can't reuse its last read.
  for (const peer of neighbors) if (peer !== src) send(peer, { type: 'values', values: [message], via: id })
}
function gossip() {
  const pool = [...peers]
  for (let left = task === '2.4' ? 1 : 3; left > 0 && pool.length > 0; left--) {
    const [peer] = pool.splice(Math.floor(Math.random() * pool.length), 1)
    if (task === '2.4') send(peer, { type: 'compare', digest: digest() })
    else send(peer, task === '4.3' ? { type: 'entries', entries: [...store] } : { type: 'values', values: [...values] })
  }
}

const handlers = {
  init(body) {
    id = body.node_id
    peers = body.node_ids.filter((peer) => peer !== id)
    if (task !== '1.1') setInterval(gossip, 300)
  },
  topology: (body) => void (neighbors = body.topology[id]),
  broadcast: ({ message }, src) => void (values.add(message), forward(message, src)),
  add: ({ element }) => void values.add(element),
  merge: ({ elements }) => elements.forEach((element) => values.add(element)),
  read: (_, src) => ({ [task === '4.1' ? 'elements' : 'messages']: list(src) }),
  digest: () => ({ digest: digest() }),
  compare: (body, src) => body.digest !== digest() && send(src, { type: 'values', values: [...values], wantsRest: true }),
  values(body, src) {
    inbox.push(() => body.values.forEach(accept))
    for (const value of body.values) forward(value, src)
    if (body.wantsRest) send(src, { type: 'values', values: [...values].filter((value) => !body.values.includes(value)) })
  },
  write({ key, value }) {
    const ts = Math.max(Date.now() / 1000, (store.get(key)?.ts ?? 0) + 1e-6)
    put(key, { value, ts, node: id })
    return { ts }
  },
  kv_read: ({ key }) => (store.has(key) ? { key, value: store.get(key).value, ts: store.get(key).ts } : { type: 'error', code: 20, text: 'no such key' }),
  kv_merge: ({ entries }) => Object.entries(entries).forEach(([key, entry]) => put(key, entry)),
  entries: ({ entries }) => inbox.push(() => entries.forEach(([key, entry]) => put(key, entry))),
}

require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  onInput(src, body)
  const fields = handlers[body.type](body, src)
  if (body.msg_id !== undefined) send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields })
})
