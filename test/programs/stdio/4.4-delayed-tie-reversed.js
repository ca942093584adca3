// Wrong: lower node ID wins a tie; writes take 5 ms.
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
const wins = (a, b) => a.node < b.node, stamp = (o) => Math.max(Date.now(), o ? o.ts + 1 : 0)
let mode = "vv"; const store = new Map(), counts = new Map()
const geq = (a, b) => Object.entries(b).every(([k, x]) => (a[k] ?? 0) >= x)
const put = (key, v) => { const cur = store.get(key) ?? []
  if (mode === "lww") { const o = cur[0]; if (!o || v.ts > o.ts || (v.ts === o.ts && wins(v, o))) store.set(key, [v]); return }
  if (!cur.some((o) => geq(o.vc, v.vc))) store.set(key, [...cur.filter((o) => !geq(v.vc, o.vc)), v]) }
on("set_mode", (r) => { mode = r.body.mode; reply(r) })
on("vv_write", (r) => setTimeout(() => { const { key, value, context } = r.body, ck = JSON.stringify([key, r.src]), n = (counts.get(ck) ?? 0) + 1; counts.set(ck, n)
  const vc = { ...context, [r.src]: n }; put(key, { value, vc, ts: stamp(store.get(key)?.[0]), node: id }); reply(r, { vc }) }, 5))
on("vv_read", (r) => reply(r, { values: (store.get(r.body.key) ?? []).map(({ value, vc }) => ({ value, vc })) }))
on("st", (r) => { for (const [k, vs] of r.body.s) for (const v of vs) put(k, v) })
onInit = () => setInterval(() => { for (const p of sample(peers, 3)) send(p, { type: "st", s: [...store] }) }, 300)
