import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { noteSender, storeOnlyProgram } from '../../support/programs.ts'
import {
  broadcast,
  deliveryTimes,
  eventsOfKind,
  getLogs,
  read,
  request,
  simulateProgram,
} from '../../support/run.ts'

const crash = (node: string, at: number, restartAt?: number): Fault => ({
  kind: 'crash',
  node,
  at,
  ...(restartAt === undefined ? {} : { restartAt }),
})

describe('a crashed node', () => {
  it('receives nothing: what arrives is dropped', () => {
    const ran = simulateProgram(noteSender, {
      operations: [request(95, 'n1', 'go')],
      faults: [crash('n2', 100)],
    })
    expect(eventsOfKind(ran, 'drop')).toMatchObject([{ at: 105, dest: 'n2', reason: 'crashed' }])
  })

  it('answers no client, who gives up', () => {
    const ran = simulateProgram(storeOnlyProgram, {
      operations: [read(200, 'n1')],
      faults: [crash('n1', 100)],
    })
    expect(ran.index.operations[0]).toMatchObject({ reply: undefined, timedOutAt: 5200 })
  })

  it('has already sent what it sent before', () => {
    const ran = simulateProgram(noteSender, {
      operations: [request(95, 'n1', 'go')],
      faults: [crash('n1', 100)],
    })
    expect(deliveryTimes(ran, 'n1', 'n2')).toEqual([105])
  })

  it('runs no timers any more', () => {
    const ran = simulateProgram((node) => node.every(60, () => node.log(node.id)), {
      faults: [crash('n1', 100)],
      until: 200,
    })
    expect([getLogs(ran, 'n1'), getLogs(ran, 'n2')]).toEqual([['n1'], ['n2', 'n2', 'n2']])
  })

  it('is down from that very moment', () => {
    const ran = simulateProgram(noteSender, {
      operations: [request(90, 'n1', 'go')],
      faults: [crash('n2', 100)],
    })
    expect(deliveryTimes(ran, 'n1', 'n2')).toEqual([])
  })

  it('may be down from the very beginning', () => {
    const ran = simulateProgram(storeOnlyProgram, {
      operations: [broadcast(0, 'n1', 1)],
      faults: [crash('n1', 0)],
    })
    expect(eventsOfKind(ran, 'drop')).toMatchObject([{ dest: 'n1', reason: 'crashed' }])
  })
})

describe('a restarted node', () => {
  it('remembers nothing', () => {
    const ran = simulateProgram(storeOnlyProgram, {
      operations: [broadcast(50, 'n1', 42), read(300, 'n1')],
      faults: [crash('n1', 100, 200)],
    })
    expect(ran.index.operations[1]?.reply?.body).toMatchObject({ type: 'read_ok', messages: [] })
  })

  it('is told the topology again, at once', () => {
    const topology = { n1: ['n2'], n2: ['n1'] }
    const ran = simulateProgram(storeOnlyProgram, { topology, faults: [crash('n1', 100, 200)] })
    const told = eventsOfKind(ran, 'deliver').filter(({ src, dest }) => src === 'c0' && dest === 'n1')
    expect(told.map(({ at }) => at)).toEqual([0, 200])
  })

  it('receives again from the moment it is back', () => {
    const ran = simulateProgram(noteSender, {
      operations: [request(190, 'n1', 'go')],
      faults: [crash('n2', 100, 200)],
    })
    expect(deliveryTimes(ran, 'n1', 'n2')).toEqual([200])
  })

  it('is not called by the timers of its former life', () => {
    const main = (node: Node) => {
      const born = node.now()
      node.after(150, () => node.log(node.now() - born))
    }
    const ran = simulateProgram(main, { nodes: ['n1'], faults: [crash('n1', 100, 120)], until: 1000 })
    expect(getLogs(ran)).toEqual(['150'])
  })

  it('starts a second time in the trace', () => {
    const ran = simulateProgram(storeOnlyProgram, { nodes: ['n1'], faults: [crash('n1', 100, 200)] })
    expect(eventsOfKind(ran, 'start')).toMatchObject([
      { at: 0, again: false },
      { at: 200, again: true },
    ])
  })
})
