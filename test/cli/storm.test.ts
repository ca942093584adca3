import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir } from './workbench.ts'

/** Tests a node that keeps values, and hands each one that a client gives it to `spread`. */
function tested(rest: string, ...flags: string[]) {
  const program = `export default (node) => {
    const known = new Set()
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [...known] }))
    node.on('broadcast', ({ message }) => { known.add(message); spread(message); return { type: 'broadcast_ok' } })
    ${rest}
  }`
  return runWorkbench(['test', '-w', 'broadcast', '--bin', 'node.js', ...flags], {
    cwd: createTempDir({ 'node.js': program }),
  })
}

const toAll = `const spread = (value) => node.peers.forEach((peer) => node.send(peer, { type: 'tell', value, by: node.id }));`
const forwardsAgain = `${toAll} node.on('tell', ({ value }) => spread(value))`
const answersAnswers = `${toAll} node.on('tell', ({ by }) => { node.send(by, { type: 'tell', by: node.id }) })`

it.each([
  ['forwards what it has forwarded', forwardsAgain, []],
  ['does so on a slow network', forwardsAgain, ['--latency', '100', '--latency-dist', 'exponential']],
  ['answers answers', answersAnswers, []],
  [
    'counts the hops of its loop',
    answersAnswers.replace('{ by }', '{ by, value }').replace("'tell', by", "'tell', value: value + 1, by"),
    [],
  ],
])('cuts off a node that %s, and shows the loop', async (_, program, flags) => {
  const { stdout, code } = await tested(program, ...flags)
  expect(collapseWhitespace(stdout)).toMatch(
    /No verdict.* causing the next: 1\. (n\d) sent .* \1 sent \S+ to n\d\. If .*--real/,
  )
  expect(code).toBe(1)
})

it('cuts a storm off at the same message each time', async () => {
  const { stdout } = await tested(forwardsAgain, '--json')
  expect(JSON.parse(stdout).valid).toBe('unknown')
  expect((await tested(forwardsAgain, '--json')).stdout).toBe(stdout)
})

it.each([
  [
    'retries all at once',
    'for (let round = 0; round < 40; round++) for (const value of own) tell(peer, value)',
  ],
  [
    'works off a queue, one answer at a time',
    'for (let round = 0; round < 40; round++) for (const value of own) await tell(peer, value, round)',
  ],
])("doesn't take a node that %s for a storm", async (_, sending) => {
  const { stdout } = await tested(
    `const own = []
    const spread = (value) => own.push(value)
    const tell = (peer, value, round = 0) => node.rpc(peer, { type: 'tell', value, round })
    node.on('tell', ({ value }) => { known.add(value); return { type: 'tell_ok' } })
    setTimeout(() => node.peers.forEach(async (peer) => { ${sending} }), 11_000)`,
    ...['--rate', '30', '--json'],
  )
  const { valid, net } = JSON.parse(stdout)
  expect(valid).toBe(true)
  expect(net.servers.sendCount).toBeGreaterThan(30_000)
})

it('says so when a slow queue is why values are missing', async () => {
  const { stdout } = await tested(
    `const queue = []
    const spread = (value) => node.peers.forEach((peer) => queue.push([peer, { type: 'tell', value }]))
    node.on('tell', ({ value }) => { known.add(value) })
    node.every(700, () => { if (queue.length > 0) node.send(...queue.shift()) })`,
    ...['--rate', '30'],
  )
  expect(collapseWhitespace(stdout)).toMatch(
    /invalid.* still spreading at the last reads.* too late: it arrived at 20.3 s/,
  )
})
