import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'

const topology = { n1: ['n2', 'n3'], n2: ['n1', 'n3'], n3: ['n1', 'n2'] }

function crashAfterAck(node: string, from = 0): Fault {
  return { kind: 'crash-after-sending', node, type: 'ack', from }
}

/** When n1 triggers it, n2 sends these message types in order: "ack" to n1, and the rest to n3. */
function createProgram(types: string[]): (node: Node) => void {
  return (node) => {
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [] }))
    node.on('go', () => {
      node.send('n2', { type: 'ping' })
      return { type: 'go_ok' }
    })
    node.on('ping', () => {
      for (const type of types) node.send(type === 'ack' ? 'n1' : 'n3', { type })
      node.after(5, () => node.send('n3', { type: 'later' }))
    })
    for (const type of ['ack', 'before', 'after', 'later']) node.on(type, () => node.log(type))
  }
}

const simulateSends = (types: string[], faults: Fault[], times = [100]) =>
  simulateProgram(createProgram(types), {
    topology,
    faults,
    operations: times.map((at, index) => request(at, 'n1', 'go', `c${index + 1}`)),
  })

describe('the crash-after-sending fault', () => {
  const run = simulateSends(['before', 'ack', 'after'], [crashAfterAck('n2')])

  it('delivers the triggering message', () => {
    expect(getLogs(run, 'n1')).toEqual(['ack'])
  })

  it('drops earlier and later messages from the same event', () => {
    expect(getLogs(run, 'n3')).toEqual([])
    expect(eventsOfKind(run, 'drop')).toMatchObject([
      { at: 110, src: 'n2', dest: 'n3', reason: 'sender-crashed' },
      { at: 110, src: 'n2', dest: 'n3', reason: 'sender-crashed' },
    ])
  })

  it('crashes the node, with the send as the cause', () => {
    const [crash] = eventsOfKind(run, 'crash')
    expect(crash).toMatchObject({ at: 110, node: 'n2' })
    expect(run.trace.events[crash?.cause ?? -1]).toMatchObject({ kind: 'send', dest: 'n1' })
    expect(run.index.liveNodes).toEqual(new Set(['n1', 'n3']))
  })

  it('has no effect until the node sends that type', () => {
    const withoutAck = simulateSends(['before', 'after'], [crashAfterAck('n2')])
    expect(getLogs(withoutAck, 'n3')).toEqual(['before', 'after', 'later'])
    expect(eventsOfKind(withoutAck, 'crash')).toEqual([])
  })

  it('ignores messages sent before the fault starts', () => {
    const lateFault = simulateSends(['before', 'ack'], [crashAfterAck('n2', 150)], [100, 200])
    expect(getLogs(lateFault, 'n3')).toEqual(['before', 'later'])
    expect(getLogs(lateFault, 'n1')).toEqual(['ack', 'ack'])
    expect(eventsOfKind(lateFault, 'crash')).toMatchObject([{ at: 210 }])
  })

  it('does not affect other nodes', () => {
    const faultFree = simulateSends(['before', 'ack', 'after'], [])
    const armed = simulateSends(['before', 'ack', 'after'], [crashAfterAck('n3')])
    expect(armed.trace.events).toEqual(faultFree.trace.events)
  })
})
