import { describe, expect, it } from 'vitest'
import { partitionBetween } from '../../../lib/rules/scenarios/partitions.ts'
import type { PartitionLinks } from '../../../lib/simulator/trace/event.ts'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { noteSender } from '../../support/programs.ts'
import { deliveryTimes, eventsOfKind, request, simulateProgram } from '../../support/run.ts'
import { sendNotesAt } from '../fixtures.ts'

const bidirectional = partitionBetween(['n1'], ['n2'])

function partition(from: number, to: number, links = bidirectional, name = 'split'): Fault {
  return { kind: 'partition', name, from, to, links }
}

describe('a partition', () => {
  it('drops messages sent while it is active, and is named in the drop', () => {
    const run = sendNotesAt([150], [partition(100, 200)])
    expect(eventsOfKind(run, 'drop')).toMatchObject([
      { at: 150, src: 'n1', dest: 'n2', reason: 'partition', by: 'split' },
    ])
  })

  it('drops messages that arrive while it is active', () => {
    const run = sendNotesAt([95], [partition(100, 200)])
    expect(eventsOfKind(run, 'drop')).toMatchObject([{ at: 105, reason: 'partition', by: 'split' }])
  })

  it.each([
    ['spares a message that is in flight for its whole duration', [97], partition(100, 105), [107]],
    ['is a half-open interval for sends', [100, 200], partition(100, 200), [210]],
    ['is a half-open interval for arrivals', [90, 95], partition(100, 105), [105]],
  ])('%s', (_, sendTimes, fault, expected) => {
    expect(deliveryTimes(sendNotesAt(sendTimes, [fault]), 'n1', 'n2')).toEqual(expected)
  })

  it('drops startup messages if it starts at time 0', () => {
    const run = simulateProgram((node) => node.send('n2', { type: 'note' }), { faults: [partition(0, 5)] })
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([])
  })

  it('can be asymmetric', () => {
    const oneWay: PartitionLinks = [{ from: ['n2'], to: ['n1'] }]
    const operations = [request(150, 'n1', 'go'), request(150, 'n2', 'go', 'c2')]
    const run = simulateProgram(noteSender, { operations, faults: [partition(100, 200, oneWay)] })
    expect([deliveryTimes(run, 'n1', 'n2'), deliveryTimes(run, 'n2', 'n1')]).toEqual([[160], []])
  })

  it('blocks a link until every overlapping partition heals', () => {
    const run = sendNotesAt(
      [150, 250, 350],
      [partition(100, 300, bidirectional, 'long'), partition(120, 200, bidirectional, 'short')],
    )
    expect(eventsOfKind(run, 'drop').map(({ at, by }) => [at, by])).toEqual([
      [150, 'long'],
      [250, 'long'],
    ])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([360])
  })

  it('never blocks clients', () => {
    const run = sendNotesAt([150], [partition(100, 200, [{ from: ['n1', 'c1'], to: ['n1', 'c1'] }])])
    expect(run.index.operations[0]?.reply?.at).toBe(150)
  })

  it('is recorded when it starts and heals', () => {
    const run = sendNotesAt([], [partition(100, 200)])
    expect(run.trace.events.filter(({ kind }) => kind === 'partition' || kind === 'heal')).toMatchObject([
      { at: 100, kind: 'partition', name: 'split', links: bidirectional },
      { at: 200, kind: 'heal', name: 'split' },
    ])
  })
})

describe('a loss fault', () => {
  it('drops every message in its half-open interval at probability 1', () => {
    const run = sendNotesAt([99, 100, 199, 200], [{ kind: 'loss', from: 100, to: 200, probability: 1 }])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([109, 210])
    expect(eventsOfKind(run, 'drop').map(({ at, reason }) => [at, reason])).toEqual([
      [100, 'loss'],
      [199, 'loss'],
    ])
  })

  it('drops startup messages if it starts at time 0', () => {
    const run = simulateProgram((node) => node.send('n2', { type: 'note' }), {
      faults: [{ kind: 'loss', from: 0, to: 100, probability: 1 }],
    })
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([])
  })
})

describe('a duplicated message', () => {
  it('is delivered twice with the same ID', () => {
    const run = simulateProgram(noteSender, { operations: [request(100, 'n1', 'go')], duplicate: 1 })
    const [sent] = run.index.serverMessages
    expect(sent?.deliveries.map(({ at, message }) => [at, message])).toEqual([
      [110, sent?.event.message],
      [110, sent?.event.message],
    ])
  })
})
