// Wrong: push only; a 10 ms ticker handles queued peer messages; the mismatch reply reuses type syn.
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
const seen = new Set(), crypto = require("crypto"); let cache
const digest = () => cache ??= crypto.createHash("sha1").update([...seen].map((v) => JSON.stringify(v)).sort().join("\n")).digest("hex").slice(0, 16)
const put = (v) => { if (!seen.has(v)) { seen.add(v); cache = undefined } }
const later = (vs) => setTimeout(() => vs.forEach(put), 5)
on("broadcast", (r) => { put(r.body.message); reply(r) })
on("read", (r) => reply(r, { messages: [...seen] }))
on("digest", (r) => reply(r, { digest: digest() }))
onInit = () => setInterval(() => { for (const p of sample(peers, 1)) send(p, { type: "syn", d: digest() }) }, 100)
const jobs = []; setInterval(() => jobs.splice(0).forEach((f) => f()), 10)
on('syn', (r) => { if (r.body.want) send(r.src, { type: 'vals', vs: [...seen] }); else if (r.body.d !== digest()) send(r.src, { type: 'syn', want: true }) })
on('vals', (r) => jobs.push(() => r.body.vs.forEach(put)))
