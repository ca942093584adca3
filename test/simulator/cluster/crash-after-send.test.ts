import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'

const three = { n1: ['n2', 'n3'], n2: ['n1', 'n3'], n3: ['n1', 'n2'] }
const dies = (node: string, from = 0): Fault => ({
  kind: 'crash-after-sending',
  node,
  type: 'ack',
  from,
})

/** n1 asks n2, which tells n3 before, after or both, and sends an ack. */
function telling(order: string[]): (node: Node) => void {
  return (node) => {
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [] }))
    node.on('go', () => {
      node.send('n2', { type: 'ask' })
      return { type: 'go_ok' }
    })
    node.on('ask', () => {
      for (const type of order) node.send(type === 'ack' ? 'n1' : 'n3', { type })
      node.after(5, () => node.send('n3', { type: 'later' }))
    })
    for (const type of ['ack', 'before', 'after', 'later']) node.on(type, () => node.log(type))
  }
}

const asked = (order: string[], faults: Fault[], times = [100]) =>
  simulateProgram(telling(order), {
    topology: three,
    faults,
    operations: times.map((at, index) => request(at, 'n1', 'go', `c${index + 1}`)),
  })

describe('a node that crashes after sending a message of some type', () => {
  const ran = asked(['before', 'ack', 'after'], [dies('n2')])

  it('gets that message out', () => {
    expect(getLogs(ran, 'n1')).toEqual(['ack'])
  })

  it('loses whatever else it sent in the same event, before it and after it', () => {
    expect(getLogs(ran, 'n3')).toEqual([])
    expect(eventsOfKind(ran, 'drop')).toMatchObject([
      { at: 110, src: 'n2', dest: 'n3', reason: 'sender-crashed' },
      { at: 110, src: 'n2', dest: 'n3', reason: 'sender-crashed' },
    ])
  })

  it('is down from then on, timers and all, because of that message', () => {
    const [crash] = eventsOfKind(ran, 'crash')
    expect(crash).toMatchObject({ at: 110, node: 'n2' })
    expect(ran.trace.events[crash?.cause ?? -1]).toMatchObject({ kind: 'send', dest: 'n1' })
    expect(ran.index.liveNodes).toEqual(new Set(['n1', 'n3']))
  })

  it('lives on, and loses nothing, while it sends none', () => {
    const other = asked(['before', 'after'], [dies('n2')])
    expect(getLogs(other, 'n3')).toEqual(['before', 'after', 'later'])
    expect(eventsOfKind(other, 'crash')).toEqual([])
  })

  it('survives those it sent before the fault begins', () => {
    const later = asked(['before', 'ack'], [dies('n2', 150)], [100, 200])
    expect(getLogs(later, 'n3')).toEqual(['before', 'later'])
    expect(getLogs(later, 'n1')).toEqual(['ack', 'ack'])
    expect(eventsOfKind(later, 'crash')).toMatchObject([{ at: 210 }])
  })

  it('leaves all others as they were', () => {
    const calm = asked(['before', 'ack', 'after'], [])
    const armed = asked(['before', 'ack', 'after'], [dies('n3')])
    expect(armed.trace.events).toEqual(calm.trace.events)
  })
})
