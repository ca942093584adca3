import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  const pick = (xs, k) => xs.map(x => [node.random(), x]).sort((a, b) => a[0] - b[0]).slice(0, k).map(x => x[1])
  const absorb = (vs) => { for (const v of vs) add(v) }
  const missing = (vs) => { const has = new Set(vs); return [...seen].filter(v => !has.has(v)) }
  node.on('broadcast', ({ message }) => { add(message); return { type: 'broadcast_ok' } })
  let lo = 0, hi = 0
  function hash(s, h) { for (let i = 0; i < s.length; i++) { h = Math.imul(h ^ s.charCodeAt(i), 0x5bd1e995); h ^= h >>> 15 } return Math.imul(h ^ (h >>> 13), 0x85ebca6b) >>> 0 }
  function add(v) { if (seen.has(v)) return; seen.add(v); const s = JSON.stringify(v); lo = (lo + hash(s, 918273645)) >>> 0; hi = (hi + hash(s, 192837465)) >>> 0 }
  const digest = () => lo.toString(36) + '-' + hi.toString(36)
  node.on('digest', () => ({ type: 'digest_ok', digest: digest() }))
  node.every(250, () => { for (const p of pick(node.peers, 1)) node.send(p, { type: 'syn', d: digest() }) })
  const handled = new Set()
  node.on('syn', ({ d }, { src }) => { const k = [src, d, digest()].join(); if (handled.has(k)) return; handled.add(k); if (d !== digest()) node.send(src, { type: 'ack', values: [...seen] }) })
  node.on('ack', ({ values }, { src }) => { absorb(values); node.send(src, { type: 'ack2', values: missing(values) }) })
  node.on('ack2', ({ values }) => absorb(values))
}
