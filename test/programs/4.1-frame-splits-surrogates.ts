// Bug: long strings are cut into frames at UTF-16 offsets, and each frame is made valid UTF-8 separately.
// Rule: A string must come back unchanged; no phantoms.
// Run: add "x" + "\u{1F600}".repeat(10000) (40 kB) at n1. n2 stores it with two U+FFFD at the frame boundary.
// Report: https://github.com/tldraw/tldraw/pull/10119
import type { Node } from 'gossip-workbench'
import { createHash } from 'node:crypto'

type Value = number | string

const sha = (x: unknown) => createHash('sha256').update(JSON.stringify(x)).digest('hex').slice(0, 16)

function sample<T>(items: readonly T[], k: number): T[] {
  const pool = [...items]
  const out: T[] = []
  while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0])
  return out
}

const fingerprint = (x: unknown) => parseInt(sha(x).slice(0, 13), 16)
const xor = (a: number, b: number) => Number(BigInt(a) ^ BigInt(b))

export default function (node: Node) {
  const FRAME = 16_384
  type Wire = Value | string[]
  const elements = new Map<Value, Wire>()
  let digest = 0
  // A text frame must be valid UTF-8. The prefix protects a leading BOM.
  const textFrame = (text: string) => new TextDecoder().decode(new TextEncoder().encode('_' + text)).slice(1)
  function pack(element: Value): Wire {
    if (typeof element === 'number' || element.length <= FRAME) return element
    const frames: string[] = []
    for (let start = 0, end = 0; start < element.length; start = end) {
      end = start + FRAME
      frames.push(textFrame(element.slice(start, end)))
    }
    return frames
  }
  function add(element: Value) {
    if (elements.has(element)) return
    elements.set(element, pack(element))
    digest = xor(digest, fingerprint(element))
  }
  const snapshot = () => [...elements.values()]
  const absorb = (item: Wire) => add(Array.isArray(item) ? item.join('') : item)
  node.on('add', ({ element }) => {
    add(element)
    return { type: 'add_ok' }
  })
  node.on('merge', (body) => {
    for (const element of body.elements) add(element)
    return { type: 'merge_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...elements.keys()] }))
  // Anti-entropy: compare digests, and swap states if they differ.
  node.every(150, () => {
    for (const peer of sample(node.peers, 1)) node.send(peer, { type: 'compare', digest })
  })
  node.on('compare', (body, { src }) => {
    if (body.digest !== digest) node.send(src, { type: 'state', items: snapshot(), digest })
  })
  node.on('state', (body, { src }) => {
    for (const item of body.items) absorb(item)
    if (body.digest !== digest) node.send(src, { type: 'update', items: snapshot() })
  })
  node.on('update', ({ items }) => {
    for (const item of items) absorb(item)
  })
}
