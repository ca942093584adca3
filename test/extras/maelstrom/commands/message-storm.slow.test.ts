import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'

/** Runs the broadcast workload. `source` must define `spread`, which the node calls with each value from a client. */
function testBroadcast(source: string, ...flags: string[]) {
  const program = `export default (node) => {
    const known = new Set()
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [...known] }))
    node.on('broadcast', ({ message }) => { known.add(message); spread(message); return { type: 'broadcast_ok' } })
    ${source}
  }`
  return runWorkbench(['test', '-w', 'broadcast', '--bin', 'node.js', ...flags], {
    cwd: createTempDir({ 'node.js': program }),
  })
}

const sendToAll = `const spread = (value) => node.peers.forEach((peer) => node.send(peer, { type: 'gossip', value, sender: node.id }));`
const forwardsDuplicates = `${sendToAll} node.on('gossip', ({ value }) => spread(value))`
const repliesToReplies = `${sendToAll} node.on('gossip', ({ sender }) => { node.send(sender, { type: 'gossip', sender: node.id }) })`

it.each([
  ['forwards duplicates', forwardsDuplicates, []],
  ['forwards duplicates slowly', forwardsDuplicates, ['--latency', '100', '--latency-dist', 'exponential']],
  ['replies to replies', repliesToReplies, []],
  [
    'loops with a hop counter',
    repliesToReplies
      .replace('{ sender }', '{ sender, value }')
      .replace("'gossip', sender", "'gossip', value: value + 1, sender"),
    [],
  ],
])('stops a node that %s, and shows the loop', async (_, program, flags) => {
  const { stdout, code } = await testBroadcast(program, ...flags)
  expect(collapseWhitespace(stdout)).toContain(
    program === forwardsDuplicates ? 'Forward a value only if' : "don't reply to a reply",
  )
  expect(collapseWhitespace(stdout)).toMatch(/▶.*?(n\d) sent .* \1 sent \S+ to n\d.*--real/)
  expect(code).toBe(1)
})

it('stops a message storm deterministically', async () => {
  const { stdout } = await testBroadcast(forwardsDuplicates, '--json')
  expect(JSON.parse(stdout).valid).toBe('unknown')
  expect((await testBroadcast(forwardsDuplicates, '--json')).stdout).toBe(stdout)
})

it.each([
  [
    'retries all at once',
    'for (let round = 0; round < 40; round++) for (const value of localValues) send(peer, value)',
  ],
  [
    'drains a queue with sequential RPCs',
    'for (let round = 0; round < 40; round++) for (const value of localValues) await send(peer, value, round)',
  ],
])("doesn't report a storm for a node that %s", async (_, sendLoop) => {
  const { stdout } = await testBroadcast(
    `const localValues = []
    const spread = (value) => localValues.push(value)
    const send = (peer, value, round = 0) => node.rpc(peer, { type: 'gossip', value, round })
    node.on('gossip', ({ value }) => { known.add(value); return { type: 'gossip_ok' } })
    setTimeout(() => node.peers.forEach(async (peer) => { ${sendLoop} }), 11_000)`,
    ...['--rate', '30', '--json'],
  )
  const { valid, net } = JSON.parse(stdout)
  expect(valid).toBe(true)
  expect(net.servers.sendCount).toBeGreaterThan(30_000)
})

it('explains that missing values arrived after the final reads', async () => {
  const { stdout, code } = await testBroadcast(
    `const queue = []
    const spread = (value) => node.peers.forEach((peer) => queue.push([peer, { type: 'gossip', value }]))
    node.on('gossip', ({ value }) => { known.add(value) })
    node.every(700, () => { if (queue.length > 0) node.send(...queue.shift()) })`,
    ...['--rate', '30', '--node-count', '5'],
  )
  expect(code).toBe(1)
  expect(collapseWhitespace(stdout)).toMatch(/still (spreading|propagating).* 20\.27 s/)
})
