import { describe, expect, it } from 'vitest'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import { epochMs } from '../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { request } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'
import { createStartRunner } from './start-runner.ts'

const harness = await setUpHarness()
const { nodes, runSetup } = createStartRunner(harness)

/** Each node must have logged its clock at startup, and then every 200 ms. */
function expectOwnPhases(logs: Awaited<ReturnType<typeof runSetup>>): void {
  const phases = logs.map(([start, ...ticks]) => {
    const startedAt = Number(start?.text) - epochMs
    const expected = [200, 400, 600].map((ms) => startedAt + ms)
    expect(ticks.slice(0, 3).map(({ text }) => Number(text) - epochMs)).toEqual(expected)
    expect(ticks.slice(0, 3).map(({ at }) => Math.floor(at))).toEqual(expected)
    return startedAt % 200
  })
  expect(new Set(phases).size).toBe(nodes.length)
}

describe("a timer counts from its node's own start", () => {
  it.each([
    'node.every(200, tick)',
    'setInterval(tick, 200)',
    'void (async () => { for (;;) { await sleep(200); tick() } })()',
    'void (async () => { for (let at = Date.now(); ; tick()) await sleep((at += 200) - Date.now()) })()',
    'void (async () => { for (let at = 0; ; tick()) await sleep((at += 200) - performance.now()) })()',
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

it('starts nodes throughout the spread, at times that follow the seed and survive renumbering', async () => {
  const listStarts = async (overrides: Partial<Plan>) =>
    (await runSetup('tick()', overrides)).map(([log]) => Number(log?.text) - epochMs)
  const starts = await listStarts({ nodes: nodeIds(100) })
  expect(new Set(starts.map((ms) => Math.floor(ms / 250)))).toEqual(new Set([-4, -3, -2, -1]))
  expect(await listStarts({ nodes: ['n1', 'n2'], rngIds: { n2: 'n9' } })).toEqual([starts[0], starts[8]])
  expect(await listStarts({ seed: 2 })).not.toEqual(starts.slice(0, 5))
  expect(await listStarts({ startSpreadMs: 0 })).toEqual([0, 0, 0, 0, 0])
})
