import { describe, expect, it } from 'vitest'
import { checkReceivedValues } from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/checks/received-values.ts'
import { checkStats } from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/checks/wave-stats.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../../support/run.ts'
import { buildMeshPlan, configure, createForwarder, type StatsHook, selectFirst } from './forwarder.ts'

// n1 forwards to n2 and n3, which forward to each other, so both receive the value twice.
const operations = [
  broadcast(100, 'n1', 42),
  broadcast(500, 'n3', 42),
  ...['n1', 'n2', 'n3'].map((node, index) => request(1000, node, 'gossip_stats', `c${index + 5}`)),
]
const runWith = (corruptStats?: StatsHook) =>
  simulateProgram(createForwarder(selectFirst(2), { corruptStats }), buildMeshPlan(3, operations))

describe('checkStats', () => {
  it('accepts counters that match the trace', () => {
    expect(checkStats(runWith())).toEqual({ kind: 'holds' })
  })

  it.each<[string, StatsHook, number, number]>([
    ['received', (stats, isNew) => isNew || stats.received--, 2, 1],
    ['forwarded', (stats) => stats.forwarded++, 1, 3],
    ['duplicates', (stats, isNew) => isNew && stats.duplicates++, 1, 2],
  ])('rejects a wrong "%s" counter', (field, corruptStats, expected, actual) => {
    expect(checkStats(runWith(corruptStats))).toMatchObject({
      reason: 'wrong-stats',
      at: 1000,
      expected: { [field]: expected },
      actual: { [field]: actual },
      steps: [{ kind: 'note' }, { kind: 'send', node: 'n2' }],
    })
  })
})

it('points at the configure request that reset the counters', () => {
  const resetsOnConfigure = (node: Node) => {
    let received = 0
    node.on('configure', () => {
      received = 0
      return { type: 'configure_ok' }
    })
    node.on('gossip', () => void received++)
    installBroadcastHandlers(node, (message) => node.send('n2', { type: 'gossip', message }))
    node.on('gossip_stats', () => ({ type: 'gossip_stats_ok', received, forwarded: 0, duplicates: 0 }))
  }
  const requests = [
    broadcast(100, 'n1', 42),
    configure(300, 'n2', 3),
    broadcast(500, 'n1', 43, 'c2'),
    request(1000, 'n2', 'gossip_stats', 'c3'),
  ]
  const { steps } = expectFailure(checkStats(simulateProgram(resetsOnConfigure, buildMeshPlan(2, requests))))
  expect(steps[0]).toMatchObject({ at: 300, node: 'n2' })
})

describe('checkReceivedValues', () => {
  const plan = buildMeshPlan(2, [broadcast(100, 'n1', 42), read(500, 'n2')])
  const check = (onRead: (seen: Value[]) => Value[]) => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node, (message) => node.send('n2', { type: 'gossip', message }))
      node.on('gossip', ({ message }) => void seen.add(message))
      node.on('read', () => ({ type: 'read_ok', messages: onRead([...seen]) }))
    }
    return checkReceivedValues(simulateProgram(main, plan))
  }

  it('accepts a read of exactly the received values', () => {
    expect(check((seen) => seen)).toEqual({ kind: 'holds' })
  })

  it.each<[string, (seen: Value[]) => Value[], number]>([
    ['missing-value', () => [], 42],
    ['phantom-value', (seen) => [...seen, 7], 7],
    ['duplicate-value', (seen) => [...seen, ...seen], 42],
  ])('reports %s', (reason, onRead, value) => {
    expect(check(onRead)).toMatchObject({ reason, value, at: 500 })
  })
})
