import { describe, expect, it } from 'vitest'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import { epochMs } from '../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { request } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'
import { createStartRunner } from './start-runner.ts'

const harness = await setUpHarness()
const { nodes, runSetup, runSource } = createStartRunner(harness)

/** Each node must have logged its clock at startup, and then every 200 ms. */
function expectOwnPhases(logs: Awaited<ReturnType<typeof runSetup>>): void {
  for (const { at, text } of logs.flat()) expect(Number(text) - epochMs).toBe(Math.floor(at))
  const phases = logs.map((lines) => {
    const [start = 0, first = 0, ...later] = lines.map(({ at }) => at)
    expect(first).toBeGreaterThanOrEqual(start + 200)
    expect(later.slice(0, 2)).toEqual([first + 200, first + 400])
    return (first + 1000) % 200
  })
  expect(new Set(phases).size).toBe(nodes.length)
}

describe("a timer counts from its node's own start", () => {
  it.each([
    'node.every(200, tick)',
    'setInterval(tick, 200)',
    'void (async () => { for (;;) { await sleep(200); tick() } })()',
  ])('%s', async (timer) => {
    expectOwnPhases(await runSetup(`tick(); ${timer}`))
  })

  it('even if a setup request starts it', async () => {
    const operations = nodes.map((node) => ({ ...request(0, node, 'go'), isSetup: true }))
    const body = `node.on('go', () => { tick(); node.every(200, tick); return { type: 'go_ok' } })`
    expectOwnPhases(await runSetup(body, { operations }))
  })
})

it.each(['ping()', 'node.after(1, ping)'])('a peer answers %s within a round trip', async (call) => {
  const logs = await runSetup(`
    node.on('ping', () => new Promise((resolve) => setImmediate(resolve)).then(() => ({ type: 'pong' })))
    const ping = () => Promise.all(node.peers.map((peer) => node.rpc(peer, { type: 'ping' }, { timeoutMs: 22 }))).then(tick)
    ${call}`)
  expect(logs.map(({ length }) => length)).toEqual([1, 1, 1, 1, 1])
})

it('shows the true one-way delay and round trip at startup', async () => {
  const logs = await runSetup(`
    node.on('ping', ({ sentAt }) => ({ type: 'pong', oneWay: Date.now() - sentAt }))
    const askedAt = performance.now()
    for (const peer of node.peers)
      node.rpc(peer, { type: 'ping', sentAt: Date.now() }).then(({ oneWay }) => node.log(oneWay, performance.now() - askedAt))`)
  expect(logs.flat().map(({ text }) => text)).toEqual(Array(20).fill('10 20'))
})

it('never gives a lease from startup two holders', async () => {
  // The holder counts from before it asks, and the grantor from when it grants.
  const lease = `
    let grantedUntil = -1, heldUntil = -1
    node.on('acquire', () => {
      const granted = performance.now() >= grantedUntil
      if (granted) grantedUntil = performance.now() + 1500
      return { type: 'acquire_ok', granted }
    })
    node.on('taken', () => node.log(performance.now() < heldUntil ? 'two holders' : 'one holder'))
    async function ask() {
      const askedAt = performance.now()
      if (!(await node.rpc('n1', { type: 'acquire' })).granted) return node.after(50, ask)
      heldUntil = askedAt + 1500
      node.send(node.id === 'n2' ? 'n3' : 'n2', { type: 'taken' })
    }
    if (node.id !== 'n1') ask()`
  for (let seed = 1; seed <= 20; seed++) {
    const logs = await runSetup(lease, { nodes: nodeIds(3), seed, until: 2000 })
    expect(logs.flat().map(({ text }) => text)).toEqual(['one holder', 'one holder'])
  }
})

it('starts nodes throughout the spread, at times that follow the seed and survive renumbering', async () => {
  const listStarts = async (overrides: Partial<Plan>) =>
    (await runSetup('node.after(1, tick)', overrides)).map(([log]) => Number(log?.text) - epochMs - 1)
  const starts = await listStarts({ nodes: nodeIds(100) })
  expect(new Set(starts.map((ms) => Math.floor(ms / 250)))).toEqual(new Set([-4, -3, -2, -1]))
  expect(await listStarts({ nodes: ['n1', 'n2'], rngIds: { n2: 'n9' } })).toEqual([starts[0], starts[8]])
  expect(await listStarts({ seed: 2 })).not.toEqual(starts.slice(0, 5))
  expect(await listStarts({ startSpreadMs: 0 })).toEqual([0, 0, 0, 0, 0])
})

describe('each node has its own monotonic clock', () => {
  const runStdio = (code: string) => runSource(`process.stdin.resume(); setImmediate(() => { ${code} })`)

  it.each([
    ['the node API', runSetup],
    ['stdin and stdout', runStdio],
  ])('whose origin is performance.timeOrigin, with %s', async (_, run) => {
    const logs = await run('console.error(performance.now(), Date.now() - performance.timeOrigin)')
    const readings = logs.flat().map(({ text }) => text.split(' ').map(Number))
    expect(new Set(readings.map(([now]) => now)).size).toBe(nodes.length)
    for (const [now, sinceOrigin] of readings) {
      expect(now).toBeGreaterThanOrEqual(0)
      expect(now).toBe(sinceOrigin)
    }
  })

  it.each(['process.uptime()', 'process.hrtime()[0]'])('in %s', async (clock) => {
    const logs = await runStdio(`console.error(${clock})`)
    expect(new Set(logs.flat().map(({ text }) => text)).size).toBe(nodes.length)
  })
})
