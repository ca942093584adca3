import { describe, expect, it } from 'vitest'
import {
  createBytesToConvergeMetric,
  broadcastMetrics as metrics,
} from '../../../lib/demos/compare/broadcast-metrics.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import {
  measureTimeToConverge,
  measureTrafficRate,
  summarizeLatency,
} from '../../../lib/rules/checks/values/metrics.ts'
import { isolateNode } from '../../../lib/rules/scenarios/partitions.ts'
import type { Value } from '../../../lib/simulator/protocol/message.ts'
import { envelopeBytes } from '../../../lib/simulator/trace/metrics.ts'
import type { Fault, Plan } from '../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { createFullStateProgram, sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

const nodes = ['n1', 'n2', 'n3', 'n4']
const writes = [broadcast(1000, 'n1', 1001, 'c1'), broadcast(2000, 'n2', 1002, 'c2')]
const partition: Fault = {
  kind: 'partition',
  name: 'n4 isolated',
  from: 1500,
  to: 4000,
  links: isolateNode(nodes, 'n4'),
}
const crash: Fault = { kind: 'crash', node: 'n4', at: 3000, restartAt: 4000 }

const gossiper = createFullStateProgram(500)

const simulate = (main: ProgramMain, overrides: Partial<Plan> = {}) =>
  simulateProgram(main, { nodes, operations: writes, ...overrides })

/** Messages per value for `sendOnceProgram`: the origin sends 3, and each receiver forwards 2. */
const copies = 9
const emptyGossip = '{"src":"n1","dest":"n2","body":{"type":"gossip","messages":[]}}'

describe('traffic', () => {
  it('counts messages per value', () => {
    expect(metrics.messagesPerValue.measure(simulate(sendOnceProgram))).toBe(copies)
  })

  it('counts envelope bytes per value', () => {
    const messageBytes = envelopeBytes('n1', 'n2', { type: 'broadcast', message: 1001 })
    expect(metrics.bytesPerValue.measure(simulate(sendOnceProgram))).toBe(copies * messageBytes)
  })

  it('ignores unacknowledged values', () => {
    const earlyCrash: Fault = { kind: 'crash', node: 'n2', at: 1500 }
    const run = simulate(sendOnceProgram, { faults: [earlyCrash] })
    expect(metrics.messagesPerValue.measure(run)).toBe(copies)
  })

  it('computes bytes per node per second over an interval', () => {
    // Each node sends three empty arrays twice a second. A round falls on each end of the interval.
    const run = simulate(gossiper, { operations: [] })
    expect(measureTrafficRate(run, 1000, 3000).bytes).toBe(6 * emptyGossip.length)
  })
})

describe('summarizeLatency', () => {
  it('measures the time to reach a fraction of the live nodes', () => {
    expect(summarizeLatency(simulate(sendOnceProgram)).maxMs).toBe(10)
    expect(summarizeLatency(simulate(sendOnceProgram), { fraction: 0.25 }).maxMs).toBe(0)
  })

  it('reports the median or the slowest value', () => {
    const operations = [...writes, broadcast(4100, 'n1', 1003, 'c3')]
    const run = simulate(gossiper, { operations })
    // Rounds run every 500 ms. Two values just miss a round, and the third waits 400 ms.
    expect(summarizeLatency(run).maxMs).toBe(510)
    expect(summarizeLatency(run).medianMs).toBe(510)
  })

  it('tells half the nodes from all of them, and the median from the slowest', () => {
    const topology = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2', 'n4'], n4: ['n3'] }
    // The values reach n2 at 510 ms, and n4 two rounds later.
    const run = simulate(gossiper, {
      topology,
      operations: [100, 200, 400].map((at) => broadcast(at, 'n1', at)),
    })
    const { halfCoverageTime, medianLatency, maxLatency } = metrics
    expect([halfCoverageTime, medianLatency, maxLatency].map(({ measure }) => measure(run))).toEqual([
      310, 1310, 1410,
    ])
  })

  it("doesn't count a crashed node in place of a live one", () => {
    const faults: Fault[] = [partition, { kind: 'crash', node: 'n3', at: 3000 }]
    const run = simulate(sendOnceProgram, { faults })
    expect(summarizeLatency(run).maxMs).toBeNull()
  })

  it('is null if the values never spread', () => {
    expect(summarizeLatency(simulate(storeOnlyProgram)).medianMs).toBeNull()
  })
})

describe('a program that waits 300 ms before it stores, sends and acknowledges a value', () => {
  const hesitant: ProgramMain = (node) => {
    const seen: Value[] = []
    node.on('read', () => ({ type: 'read_ok', messages: seen }))
    node.on('copy', ({ message }) => void seen.push(message))
    node.on('broadcast', ({ message }, request) => {
      node.after(300, () => {
        seen.push(message)
        for (const peer of node.peers) node.send(peer, { type: 'copy', message })
        node.reply(request, { type: 'broadcast_ok' })
      })
    })
  }

  it('has that wait in its latency and its time to converge', () => {
    const run = simulate(hesitant)
    expect(summarizeLatency(run)).toEqual({ medianMs: 310, maxMs: 310 })
    expect(measureTimeToConverge(run)).toBe(310)
  })
})

describe('under faults', () => {
  it.each([
    ['a partition', partition, 1],
    ['a restart', crash, 2],
  ])('counts the values lost in %s', (_name, fault, lost) => {
    expect(metrics.lostValues.measure(simulate(sendOnceProgram, { faults: [fault] }))).toBe(lost)
    expect(metrics.lostValues.measure(simulate(gossiper, { faults: [fault] }))).toBe(0)
  })

  it('counts missing copies', () => {
    // n4 misses the value that was written during the partition.
    expect(metrics.missingCopies.measure(simulate(sendOnceProgram, { faults: [partition] }))).toBe(1)
    expect(metrics.missingCopies.measure(simulate(storeOnlyProgram))).toBe(6)
    expect(metrics.missingCopies.measure(simulate(gossiper, { faults: [partition] }))).toBe(0)
  })

  it.each<[string, ProgramMain, Fault, number | null]>([
    ['the heal', gossiper, { ...partition, to: 4200 } as Fault, 310],
    ['the restart', gossiper, { ...crash, restartAt: 4200 } as Fault, 310],
    ['the heal, if the nodes never converge', sendOnceProgram, partition, null],
    ['the heal, if they already have', sendOnceProgram, { ...partition, from: 3000 } as Fault, 0],
  ])('measures convergence from %s', (_name, main, fault, ms) => {
    expect(metrics.convergenceTime.measure(simulate(main, { faults: [fault] }))).toBe(ms)
  })

  it("doesn't count nodes that agree because they all lost an acknowledged value", () => {
    const faults: Fault[] = ['n1', 'n2'].map((node) => ({ kind: 'crash', node, at: 3000 }))
    expect(measureTimeToConverge(simulate(storeOnlyProgram, { faults }))).toBeNull()
  })

  it("times a catch-up even if another node's reads had a value that no client wrote", () => {
    const { trace } = simulate(gossiper, {
      faults: [{ kind: 'crash', node: 'n2', at: 4000, restartAt: 4200 }],
    })
    trace.events.push({
      id: trace.events.length,
      at: trace.end.at,
      kind: 'learn',
      node: 'n1',
      value: 'ghost',
    })
    expect(metrics.catchUpTime.measure(new Run(trace))).toBe(310)
  })

  it('averages the time from each restart to the round that refills the node', () => {
    const faults: Fault[] = [
      { kind: 'crash', node: 'n3', at: 3100, restartAt: 3200 },
      { kind: 'crash', node: 'n4', at: 4300, restartAt: 4400 },
    ]
    expect(metrics.catchUpTime.measure(simulate(gossiper, { faults }))).toBe((310 + 110) / 2)
    expect(metrics.catchUpTime.measure(simulate(sendOnceProgram, { faults }))).toBeNull()
  })

  it('counts the bytes sent until convergence', () => {
    const healed = simulate(gossiper, { faults: [partition] })
    // One round of 12 messages. n4 has neither value, because it was cut off before the round at 1.5 s.
    const bytes = 12 * emptyGossip.length + 9 * '1001,1002'.length
    expect(createBytesToConvergeMetric(4000).measure(healed)).toBe(bytes)
    expect(createBytesToConvergeMetric(0).measure(simulate(storeOnlyProgram))).toBeNull()
  })
})
