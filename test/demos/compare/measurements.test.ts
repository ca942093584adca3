import { describe, expect, it } from 'vitest'
import {
  bytesPerNodeSecond,
  bytesPerValue,
  bytesToConverge,
  countLostValues,
  countMissingCopies,
  messagesPerValue,
  timeToConverge,
  timeToCoverage,
} from '../../../lib/demos/compare/measurements.ts'
import { isolateNode } from '../../../lib/grading/scenarios/partitions.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { envelopeBytes } from '../../../lib/simulator/trace/metrics.ts'
import type { Fault, Plan } from '../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../support/run.ts'

const nodes = ['n1', 'n2', 'n3', 'n4']
const writes = [broadcast(1000, 'n1', 1001, 'c1'), broadcast(2000, 'n2', 1002, 'c2')]
const cut: Fault = { kind: 'partition', name: 'alone', from: 1500, to: 4000, links: isolateNode(nodes, 'n4') }
const crash: Fault = { kind: 'crash', node: 'n4', at: 3000, restartAt: 4000 }

/** Tells all others all it knows, every 500 ms. */
const repeater = (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.on('all', ({ messages }) => {
    for (const message of messages) seen.add(message)
  })
  node.every(500, () => {
    for (const peer of node.peers) node.send(peer, { type: 'all', messages: [...seen] })
  })
}

const ran = (main: ProgramMain, more: Partial<Plan> = {}) =>
  simulateProgram(main, { nodes, operations: writes, ...more })

/** What a teller sends for one value: 3 + 3 × 2 copies, for it does not send back to where it came from. */
const copies = 9

describe('cost for each value', () => {
  it('is the messages between nodes, shared among the values', () => {
    expect(messagesPerValue(ran(sendOnceProgram), workload)).toBe(copies)
  })

  it('is their bytes, as JSON with sender and receiver', () => {
    const each = envelopeBytes('n1', 'n2', { type: 'broadcast', message: 1001 })
    expect(bytesPerValue(ran(sendOnceProgram), workload)).toBe(copies * each)
  })

  it('leaves out values that no node acknowledged', () => {
    const down: Fault = { kind: 'crash', node: 'n2', at: 1500 }
    const run = ran(sendOnceProgram, { faults: [down] })
    expect(messagesPerValue(run, workload)).toBe(copies)
  })

  it('can be told of a time, for each node and second', () => {
    const run = ran(repeater)
    const [first] = run.index.serverMessages
    if (first === undefined) throw new Error('nothing was sent')
    // From the start until the first value every node sends six empty lists a second.
    const each = envelopeBytes(first.event.src, first.event.dest, first.event.body)
    expect(bytesPerNodeSecond(run, 1, 999)).toBeCloseTo((3 * each) / 0.998)
  })
})

describe('how soon a value is where', () => {
  it('is the time from its first node to so large a share of the live ones', () => {
    expect(timeToCoverage(ran(sendOnceProgram), workload, 1, 'worst')).toBe(10)
    expect(timeToCoverage(ran(sendOnceProgram), workload, 0.25, 'worst')).toBe(0)
  })

  it('is that of the value in the middle, or of the slowest', () => {
    const three = [...writes, broadcast(4100, 'n1', 1003, 'c3')]
    const run = ran(repeater, { operations: three })
    // The rounds are at whole half seconds: two values come as one begins, the third 400 ms before the next.
    expect(timeToCoverage(run, workload, 1, 'worst')).toBe(510)
    expect(timeToCoverage(run, workload, 1, 'median')).toBe(510)
  })

  it('is unknown where it never gets there', () => {
    expect(timeToCoverage(ran(storeOnlyProgram), workload, 1, 'median')).toBeUndefined()
  })
})

describe('what a fault does', () => {
  it.each([
    ['a partition', cut, 1],
    ['a restart with an empty memory', crash, 2],
  ])('is told by the values that are lost in %s', (_name, fault, lost) => {
    expect(countLostValues(ran(sendOnceProgram, { faults: [fault] }), workload)).toBe(lost)
    expect(countLostValues(ran(repeater, { faults: [fault] }), workload)).toBe(0)
  })

  it('is told by the copies that are missing', () => {
    // Of n4 the one value that came while it was cut off, or all that came before it forgot.
    expect(countMissingCopies(ran(sendOnceProgram, { faults: [cut] }), workload)).toBe(1)
    expect(countMissingCopies(ran(storeOnlyProgram), workload)).toBe(6)
    expect(countMissingCopies(ran(repeater, { faults: [cut] }), workload)).toBe(0)
  })

  it('is told by the time from its end until all nodes are equal', () => {
    expect(timeToConverge(ran(repeater, { faults: [{ ...cut, to: 4200 } as Fault] }), workload)).toBe(310)
    expect(
      timeToConverge(ran(repeater, { faults: [{ ...crash, restartAt: 4200 } as Fault] }), workload),
    ).toBe(310)
    expect(timeToConverge(ran(sendOnceProgram, { faults: [cut] }), workload)).toBeUndefined()
  })

  it('is no time at all where all were equal before', () => {
    expect(
      timeToConverge(ran(sendOnceProgram, { faults: [{ ...cut, from: 3000 } as Fault] }), workload),
    ).toBe(0)
  })

  it('is told by the bytes until all nodes are equal', () => {
    const healed = ran(repeater, { faults: [cut] })
    const late = healed.index.serverMessages.filter(({ event }) => event.at >= 4000 && event.at <= 4010)
    const bytes = late.reduce((sum, { event }) => sum + envelopeBytes(event.src, event.dest, event.body), 0)
    expect(bytesToConverge(healed, workload, 4000)).toBe(bytes)
    expect(bytesToConverge(ran(storeOnlyProgram), workload, 0)).toBeUndefined()
  })
})
