import { describe, expect, it } from 'vitest'
import {
  findBusiestWindow,
  limitsPartitionTraffic,
  limitsRetryRate,
} from '../../../../exercises/1-naive-broadcast/5-partition-healing/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { partitionOneWay } from '../../../../lib/rules/scenarios/partitions.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Body, Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned, twoNodePartition } from '../../../support/partitioned.ts'
import { storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast } from '../../../support/run.ts'

const checkRate = (main: ProgramMain, plan: Partial<Plan> = {}) =>
  applyRule(limitsRetryRate, runPartitioned(main, plan))

/** n1 periodically sends n2 a message that carries no value. */
const pingEvery = (everyMs: number) => (node: Node) => {
  storeOnlyProgram(node)
  if (node.id === 'n1') node.every(everyMs, () => node.send('n2', { type: 'ping', hops: 3, sequence: 12 }))
}

const repeats = Array.from({ length: 30 }, (_, i) => broadcast(2000 + i, 'n1', 4711, `c${i + 1}`))

/** Sends n2 these messages for each broadcast, even if it's a repeat. */
const sendPerWrite = (getBodies: (message: Value) => Body[]) => (node: Node) => {
  storeOnlyProgram(node)
  node.on('broadcast', ({ message }) => {
    for (const body of getBodies(message)) node.send('n2', body)
    return { type: 'broadcast_ok' }
  })
}

const retryEachWrite =
  (everyMs: number, encode = (value: Value) => value) =>
  (node: Node) => {
    storeOnlyProgram(node)
    node.on('broadcast', ({ message }) => {
      node.every(everyMs, () => node.send('n2', { type: 'value', message: encode(message) }))
      return { type: 'broadcast_ok' }
    })
  }

describe('limitsRetryRate accepts', () => {
  const acksWithSend = (node: Node) => {
    storeOnlyProgram(node)
    node.on('value', ({ message }, { src }) => void node.send(src, { type: 'got', message }))
    if (node.id === 'n1') node.every(10, () => node.send('n2', { type: 'value', message: 4711 }))
  }
  const burst = Array.from({ length: 30 }, (_, i) => broadcast(2000 + i, 'n1', 9000 + i, `c${i + 1}`))
  const oneWay = { faults: [{ ...twoNodePartition, links: partitionOneWay(['n2'], ['n1']) }] }
  const acksMany = (node: Node) => {
    storeOnlyProgram(node)
    if (node.id === 'n1')
      node.every(500, () => {
        for (let id = 1; id <= 30; id++) node.send('n2', { type: 'ack', id })
      })
  }
  const pullsOften = (node: Node) => {
    storeOnlyProgram(node)
    node.on('pull', () => ({ type: 'pull_ok', messages: [4711] }))
    if (node.id === 'n1') node.every(10, () => void node.rpc('n2', { type: 'pull' }).catch(() => {}))
  }

  it.each<[string, ProgramMain, Partial<Plan>?]>([
    ['twenty sends of a value per second', createRetryingProgram(50)],
    ['twenty identical messages without a value per second', pingEvery(50)],
    ['many different messages without a value', acksMany],
    ['many values that each stay within the limit', createRetryingProgram(500), { operations: burst }],
    ['any rate in the unblocked direction', createRetryingProgram(10), oneWay],
    ['any rate after the heal', createRetryingProgram(10), { operations: [broadcast(6000, 'n1', 1)] }],
    ['any number of replies', pullsOften, oneWay],
    ['an ack for each message received', acksWithSend, oneWay],
    ['a retry timer for each repeat', retryEachWrite(500), { operations: repeats }],
    ['a retry timer for each encoded repeat', retryEachWrite(500, String), { operations: repeats }],
    [
      "a forward for each of a client's repeats",
      sendPerWrite((message) => [{ type: 'value', message }]),
      { operations: repeats },
    ],
    [
      'the same notice for each write of a burst',
      sendPerWrite(() => [{ type: 'changed' }]),
      { operations: burst },
    ],
    [
      'a counter that equals a value',
      sendPerWrite((message) => [{ type: 'value', message, ttl: 9000 }]),
      { operations: burst },
    ],
  ])('%s', (_, main, plan = {}) => {
    expect(checkRate(main, plan)).toEqual({ kind: 'holds' })
  })
})

describe('limitsRetryRate rejects', () => {
  it('more than 20 sends for each broadcast of a value', () => {
    const operations = [...repeats.slice(0, 2), broadcast(9000, 'n1', 4711)]
    // Two timers send 25 times each. The third broadcast comes too late to excuse that.
    expect(checkRate(retryEachWrite(40), { operations })).toMatchObject({ expected: 40, actual: 50 })
  })

  it('resending an old value with every new one', () => {
    const main = sendPerWrite((message) => [{ type: 'sync', messages: [9000, message] }])
    expect(checkRate(main, { operations: createBurst(30) })).toMatchObject({ value: 9000, actual: 30 })
  })

  it('21 sends of a value in one second', () => {
    expect(checkRate(createRetryingProgram(49))).toMatchObject({
      reason: 'retry-rate-exceeded',
      at: 2980,
      value: 4711,
      expected: 20,
      actual: 21,
      steps: [2000, 2049, 2098, 2980].map((at) => ({ at, link: { from: 'n1', to: 'n2' } })),
    })
  })

  it('21 sends of a value inside an array', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      if (node.id === 'n1') node.every(49, () => node.send('n2', { type: 'sync', messages: [1, 4711] }))
    }
    expect(checkRate(main)).toMatchObject({ value: 4711, actual: 21 })
  })

  it('21 identical messages without a value in one second', () => {
    expect(checkRate(pingEvery(49))).toMatchObject({
      reason: 'probe-rate-exceeded',
      expected: 20,
      actual: 21,
    })
  })
})

/** Simultaneous broadcasts at n1. The partition heals at 6 s. */
const createBurst = (count: number, at = 2000) =>
  Array.from({ length: count }, (_, index) => broadcast(at, 'n1', 9000 + index, `c${index + 1}`))

const checkTraffic = (main: ProgramMain, operations = createBurst(11)) =>
  applyRule(limitsPartitionTraffic, runPartitioned(main, { operations }))

describe('limitsPartitionTraffic', () => {
  const laterWrites = [broadcast(3500, 'n1', 1, 'c20'), broadcast(5000, 'n1', 2, 'c21')]

  it.each([
    ['at the limit', createBurst(10)],
    ['while writes keep arriving', [...createBurst(11), ...laterWrites]],
    ['after the heal', createBurst(11, 7000)],
  ])('accepts traffic %s', (_, operations) => {
    expect(checkTraffic(createRetryingProgram(1000), operations)).toEqual({ kind: 'holds' })
  })

  it('rejects a separate retry for each of 11 pending values', () => {
    expect(checkTraffic(createRetryingProgram(1000))).toMatchObject({
      reason: 'traffic-during-partition',
      at: 4000,
      expected: 10,
      actual: 11,
      steps: [{ at: 2000 }, { link: { from: 'n1', to: 'n2' } }],
    })
  })
})

const sentAt = (times: number[]) => times.map((at) => ({ event: { at } }))

it.each([
  ['excludes a message at the end of the window', [0, 500, 1000], [0, 500]],
  ['includes a message just before the end', [0, 500, 999], [0, 500, 999]],
  ['can start at any message', [0, 900, 1000, 1100, 1800], [900, 1000, 1100, 1800]],
  ['prefers the earliest window in a tie', [100, 5000], [100]],
  ['returns an empty window for no messages', [], []],
])('findBusiestWindow %s', (_, times, busiest) => {
  expect(findBusiestWindow(sentAt(times), 1000)).toEqual(sentAt(busiest))
})
