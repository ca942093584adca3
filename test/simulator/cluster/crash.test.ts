import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, deliveryTimes, eventsOfKind, getLogs, read, simulateProgram } from '../../support/run.ts'
import { crash, sendNotesAt } from '../fixtures.ts'

describe('a crashed node', () => {
  it('drops incoming messages', () => {
    const run = sendNotesAt([95], [crash('n2', 100)])
    expect(eventsOfKind(run, 'drop')).toMatchObject([{ at: 105, dest: 'n2', reason: 'crashed' }])
  })

  it('lets client requests time out', () => {
    const run = simulateProgram(storeOnlyProgram, {
      operations: [read(200, 'n1')],
      faults: [crash('n1', 100)],
    })
    expect(run.index.operations[0]).toMatchObject({ reply: undefined, timedOutAt: 5200 })
  })

  it('still has its in-flight messages delivered', () => {
    const run = sendNotesAt([95], [crash('n1', 100)])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([105])
  })

  it('stops firing timers', () => {
    const run = simulateProgram((node) => node.every(60, () => node.log(node.id)), {
      faults: [crash('n1', 100)],
      until: 200,
    })
    expect([getLogs(run, 'n1'), getLogs(run, 'n2')]).toEqual([['n1'], ['n2', 'n2', 'n2']])
  })

  it('misses a message that arrives exactly at the crash time', () => {
    const run = sendNotesAt([90], [crash('n2', 100)])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([])
  })

  it('can be down from time 0', () => {
    const run = simulateProgram(storeOnlyProgram, {
      operations: [broadcast(0, 'n1', 1)],
      faults: [crash('n1', 0)],
    })
    expect(eventsOfKind(run, 'drop')).toMatchObject([{ dest: 'n1', reason: 'crashed' }])
  })
})

describe('a restarted node', () => {
  it('loses its state', () => {
    const run = simulateProgram(storeOnlyProgram, {
      operations: [broadcast(50, 'n1', 42), read(300, 'n1')],
      faults: [crash('n1', 100, 200)],
    })
    expect(run.index.operations[1]?.reply?.body).toMatchObject({ type: 'read_ok', messages: [] })
  })

  it('immediately receives the topology again', () => {
    const topology = { n1: ['n2'], n2: ['n1'] }
    const run = simulateProgram(storeOnlyProgram, { topology, faults: [crash('n1', 100, 200)] })
    const deliveries = eventsOfKind(run, 'deliver').filter(({ src, dest }) => src === 'c0' && dest === 'n1')
    expect(deliveries.map(({ at }) => at)).toEqual([0, 200])
  })

  it('receives a message that arrives exactly at the restart time', () => {
    const run = sendNotesAt([190], [crash('n2', 100, 200)])
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual([200])
  })

  it('does not fire timers set before the crash', () => {
    const main = (node: Node) => {
      const startedAt = node.now()
      node.after(150, () => node.log(node.now() - startedAt))
    }
    const run = simulateProgram(main, { nodes: ['n1'], faults: [crash('n1', 100, 120)], until: 1000 })
    expect(getLogs(run)).toEqual(['150'])
  })

  it('records a second start event', () => {
    const run = simulateProgram(storeOnlyProgram, { nodes: ['n1'], faults: [crash('n1', 100, 200)] })
    expect(eventsOfKind(run, 'start')).toMatchObject([
      { at: 0, isRestart: false },
      { at: 200, isRestart: true },
    ])
  })
})
