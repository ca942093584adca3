import { assert, describe, expect, it } from 'vitest'
import gsetGrader from '../../../exercises/4-epidemic-crdts/1-gset/grader/grader.ts'
import { findCrdtClient } from '../../../lib/demos/compare/crdt-clients.ts'
import { measureBroadcastProgram } from '../../../lib/demos/compare/own-broadcasts.ts'
import { measureCrdtProgram } from '../../../lib/demos/compare/own-crdts.ts'
import type { OwnRunner } from '../../../lib/demos/compare/own-runs.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import type { Value } from '../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../support/programs.ts'
import { runPlan } from '../../support/run.ts'

const createRunner =
  (main: ProgramMain, runs: Run[] = []): OwnRunner =>
  async (seed, plan) => {
    runs.push(runPlan(main, { ...plan, scenario: 'mine', seed }))
    return runs.at(-1)
  }

/** Pads the message's envelope to 200 bytes. */
function pad<Body extends object>(src: string, dest: string, body: Body) {
  return { ...body, pad: 'x'.repeat(200 - JSON.stringify({ src, dest, body: { ...body, pad: '' } }).length) }
}

describe('a broadcast of 16 values to 16 nodes', () => {
  const measure = (main: ProgramMain) =>
    measureBroadcastProgram(createRunner(main), { broadcast: { message: 'value' }, read: {} }, 1)

  it('measures direct sends, beside a heartbeat from one node', async () => {
    const figures = await measure((node) => {
      installBroadcastHandlers(node, (message, src) => {
        if (node.peers.includes(src)) return
        for (const peer of node.peers) node.send(peer, pad(node.id, peer, { type: 'broadcast', message }))
      })
      node.on('ping', () => {})
      if (node.id === 'n1') node.every(50, () => node.send('n2', pad('n1', 'n2', { type: 'ping' })))
    })
    const messagesPerValue = 15 + 100 / 16
    const traffic = { messagesPerValue, bytesPerValue: 200 * messagesPerValue }
    expect(figures).toEqual({
      // With loss, only 0.8 ** 15 = 4% of the values reach every node.
      costs: { faultFree: { ...traffic, medianMs: 10 }, loss: { ...traffic, medianMs: null } },
      idleMessages: 20 / 16,
      delivered: {
        faultFree: 1,
        loss: expect.closeTo((1 + 15 * 0.8) / 16, 1),
        crash: 1,
        restart: 0,
        partition: 0.5,
      },
    })
  })

  it('runs each condition once if asked to, and still crashes the hub', async () => {
    const runs: Run[] = []
    const runner = createRunner((node) => {
      installBroadcastHandlers(node, (message, src) => {
        for (const peer of node.id === 'n7' ? node.peers : ['n7'])
          if (peer !== src) node.send(peer, { type: 'broadcast', message })
      })
    }, runs)
    const figures = await measureBroadcastProgram(runner, { broadcast: { message: 'value' }, read: {} }, 1, 1)
    expect(runs.map(({ plan }) => plan.faults[0]?.kind)).toEqual([
      undefined,
      'crash',
      'loss',
      'crash',
      'partition',
    ])
    // Without the hub, each of the other 15 nodes has only its own value.
    expect(figures).toMatchObject({ delivered: { faultFree: 1, crash: expect.closeTo(1 / 15) } })
  })

  it('finds the hub that relays every value', async () => {
    const figures = await measure((node) => {
      installBroadcastHandlers(node, (message, src) => {
        for (const peer of node.id === 'n7' ? node.peers : ['n7'])
          if (peer !== src) node.send(peer, { type: 'broadcast', message })
      })
    })
    expect(figures).toMatchObject({
      costs: { faultFree: { messagesPerValue: 15, medianMs: 20 } },
      // A value that can't reach the hub stays on one node.
      delivered: { crash: expect.closeTo(1 / 15, 9), partition: (8 * 8 + 8) / 256 },
    })
  })
})

describe('a G-Set with 10 updates on 5 replicas', () => {
  function measure(intervalMs: number | undefined, runs?: Run[]) {
    const main: ProgramMain = (node) => {
      const set = new Set<Value>()
      const sync = () => {
        for (const peer of node.peers)
          node.send(peer, pad(node.id, peer, { type: 'state', elements: [...set] }))
      }
      node.on('add', ({ element }) => {
        set.add(element)
        if (intervalMs === undefined) sync()
        return { type: 'add_ok' }
      })
      node.on('state', ({ elements }) => {
        for (const element of elements) set.add(element)
      })
      node.on('read', () => ({ type: 'read_ok', elements: [...set] }))
      if (intervalMs !== undefined) node.every(intervalMs, sync)
    }
    const client = findCrdtClient(gsetGrader)
    assert(client)
    return measureCrdtProgram(
      { run: createRunner(main, runs), contract: { add: { element: 'value' }, read: {} }, client },
      1,
    )
  }

  it('costs 20 messages per round, and agrees in the first round after the heal', async () => {
    const runs: Run[] = []
    const figures = await measure(1000, runs)
    const heals = runs.flatMap((run) => run.events('heal'))
    const agreeMs = heals.reduce((sum, { at }) => sum + 1010 - (at % 1000), 0) / 3
    expect(figures).toEqual({ messagesPerUpdate: 10, bytesPerUpdate: 2000, partition: { kept: 10, agreeMs } })
  })

  it('has no count of kept updates if the two sides never merge', async () => {
    expect(await measure(undefined)).toEqual({
      messagesPerUpdate: 4,
      bytesPerUpdate: 800,
      partition: { kept: null, agreeMs: null },
    })
  })
})
