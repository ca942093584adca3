import { expect, it } from 'vitest'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'

/** A broadcast node that floods, unless `hooks` redefines `forward` or `onDuplicate`. */
const createNode = (hooks = '') => `
export default function (node) {
  const seen = new Set()
  const links = new Set()
  let forward = (values, src) => {
    for (const peer of links) if (peer !== src) node.send(peer, { type: 'gossip', values })
  }
  let onDuplicate = () => {}
  const learn = (values, src) => {
    const fresh = values.filter((value) => !seen.has(value))
    for (const value of fresh) seen.add(value)
    if (fresh.length > 0) forward(fresh, src)
    else onDuplicate(src)
  }
  node.on('topology', ({ topology }) => {
    for (const peer of topology[node.id]) links.add(peer)
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }, { src }) => {
    learn([message], src)
    return { type: 'broadcast_ok' }
  })
  node.on('gossip', ({ values }, { src }) => learn(values, src))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  ${hooks}
}`

const prunesIntoTree = `
  onDuplicate = (src) => { if (links.delete(src)) node.send(src, { type: 'prune' }) }
  node.on('prune', (_, { src }) => { links.delete(src) })
  node.every(5000, () => { for (const peer of node.peers) node.send(peer, { type: 'sync', values: [...seen] }) })
  node.on('sync', ({ values }) => { for (const value of values) seen.add(value) })`

const batchesUnderLoad = `
  const send = forward
  const batch = []
  let tokens = 5
  forward = (values, src) => (tokens-- > 0 ? send(values, src) : batch.push(...values))
  node.every(30_000, () => { tokens = 5 })
  node.every(1000, () => { if (batch.length > 0) send(batch.splice(0)) })`

const test = 'test -w broadcast --bin node.js --node-count 25 --topology total'.split(' ')
// 1,500 values, each flooded in 24 × 24 messages.
const load = ['--rate', '300', '--time-limit', '10']

it('refuses a load that a flood would overflow', async () => {
  const cwd = createTempDir({ 'node.js': createNode() })
  await expectUsageError([...test, ...load], /864,000 messages/, cwd)
})

it('suggests flags that a flood of a full mesh can take', async () => {
  const cwd = createTempDir({ 'node.js': createNode() })
  // At --rate 80, there are 400 values, whose 230,400 messages and acks take 215 MB of the 234.
  await expectUsageError(
    [...test, '--rate', '1000', '--time-limit', '60'],
    /--time-limit 10 --rate 80\./,
    cwd,
  )
})

it.each([
  ['prunes its links', prunesIntoTree],
  ['batches under load', batchesUnderLoad],
])('runs the same load for a program that floods at first, but %s', async (_, hooks) => {
  const cwd = createTempDir({ 'node.js': createNode(hooks) })
  const { stdout } = await runWorkbench([...test, ...load, '--json'], { cwd })
  expect(JSON.parse(stdout)).toMatchObject({ valid: true })
})
