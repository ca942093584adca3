// Wrong: read shares the fresh list with the forwarder and drains it, so a client's read within 20 ms loses the value.
const readline = require('readline')
let id, ids = [], peers = [], neighbors = [], onInit = () => {}, onAny = () => {}
const handlers = {}
let write = (line) => console.log(line)
const send = (dest, body) => write(JSON.stringify({ src: id, dest, body }))
const reply = (req, fields) => { if (req.body.msg_id !== undefined) send(req.src, { type: `${req.body.type}_ok`, ...fields, in_reply_to: req.body.msg_id }) }
const on = (type, handler) => { handlers[type] = handler }
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const sample = (list, k) => { const pool = [...list], out = []; while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0]); return out }
const tree = () => { const i = ids.indexOf(id); return ids.filter((_, j) => (j > 0 && Math.floor((j - 1) / 3) === i) || (i > 0 && j === Math.floor((i - 1) / 3))) }
on('init', (req) => { id = req.body.node_id; ids = req.body.node_ids; peers = ids.filter((n) => n !== id); reply(req); onInit() })
on('topology', (req) => { neighbors = req.body.topology[id] ?? []; reply(req) })
readline.createInterface({ input: process.stdin }).on('line', (line) => { const req = JSON.parse(line); onAny(req); handlers[req.body.type]?.(req) })
const once = (ms, task) => { let set = false; return () => { if (set) return; set = true; setTimeout(() => { set = false; task() }, ms) } }
const debounce = (ms, task) => { let t; return () => { clearTimeout(t); t = setTimeout(task, ms) } }
const lines = [], flushLog = once(10, () => console.error(lines.splice(0).join('\n')))
const log = (req) => { lines.push(`${req.body.type} from ${req.src}`); flushLog() }
const seen = new Set(), shown = new Set()
on("read", (r) => reply(r, { messages: [...shown] }))
const fwd = (m, src) => { for (const x of neighbors) if (x !== src) send(x, { type: "gossip", message: m }) }
const fresh = [], all = []
const flush = once(20, () => { for (const [m, src] of fresh.splice(0)) { all.push(m); fwd(m, src) } })
const learn = (m, src) => { if (seen.has(m)) return; seen.add(m); fresh.push([m, src]); flush() }
on('broadcast', (r) => { learn(r.body.message, r.src); reply(r) })
on('gossip', (r) => learn(r.body.message, r.src))
on('read', (r) => { all.push(...fresh.splice(0).map(([m]) => m)); reply(r, { messages: all }) })
