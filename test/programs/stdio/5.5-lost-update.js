// Wrong: read-modify-write across an await (fake async storage); init awaits it too.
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
const p = {}, n = {}, sum = (o) => Object.values(o).reduce((a, b) => a + b, 0)
const add = (delta) => { const side = delta < 0 ? n : p; side[id] = (side[id] ?? 0) + Math.abs(delta) }
const merge = (body) => { for (const [mine, theirs] of [[p, body.p], [n, body.n]]) for (const k in theirs) mine[k] = Math.max(mine[k] ?? 0, theirs[k]) }
const gossip = (k) => { for (const peer of sample(peers, k)) send(peer, { type: "state", p, n }) }
const yieldNow = () => new Promise((r) => setImmediate(r))
on("add", (r) => { add(r.body.delta); reply(r) })
on("state", (r) => merge(r.body))
on("read", (r) => reply(r, { value: sum(p) - sum(n) }))
on("init", async (r) => { id = r.body.node_id; ids = r.body.node_ids; peers = ids.filter((x) => x !== id); await new Promise((f) => setImmediate(f)); reply(r); onInit() })
on('add', async (r) => { const d = r.body.delta, side = d < 0 ? n : p, old = side[id] ?? 0; await yieldNow(); side[id] = old + Math.abs(d); reply(r) })
onInit = () => setInterval(() => gossip(3), 200)
