import { expect, it } from 'vitest'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { buildNetworkView } from '../../../../lib/ui/models/cluster/network-view.ts'
import type { FocusedLink } from '../../../../lib/ui/models/cluster/node-marker.ts'
import { buildValueFlow } from '../../../../lib/ui/models/cluster/value-flow.ts'
import { buildLinkHistory } from '../../../../lib/ui/models/network/link-history.ts'
import { judgeNodes } from '../../../../lib/ui/models/network/node-status.ts'
import { simulateProgram } from '../../../support/run.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'

function getHistory(trace: Trace, node: string, at: number, focus?: FocusedLink, valueIndex = 0) {
  const network = buildNetworkView(trace)
  const flow = buildValueFlow(network, network.propagation.values[valueIndex])
  const cursor = { at, since: at, node, focus }
  return buildLinkHistory(network, flow, cursor, judgeNodes(network, flow, cursor))
}

const writes = [broadcast(100, 'n1', 42), broadcast(600, 'n1', 43)]

it('follows the link that delivers the value, up to the clock', () => {
  const trace = floodTrace(line(3), writes)
  expect(getHistory(trace, 'n3', 115)?.events.at(-1)).toMatchObject({ outcome: 'in-flight' })
  expect(getHistory(trace, 'n3', 900)).toMatchObject({
    from: 'n2',
    endsAtDelivery: true,
    events: [
      { kind: 'stored', node: 'n2' },
      { kind: 'sends', outcome: 'arrives' },
      { kind: 'stored', node: 'n3' },
    ],
  })
})

it('reports a drop, the heal, and later messages without the value', () => {
  const links = [{ from: ['n1'], to: ['n2'] }]
  const trace = floodTrace(line(2), writes, {
    faults: [{ kind: 'partition', name: 'p', from: 50, to: 500, links }],
  })
  expect(getHistory(trace, 'n1', 900, { from: 'n1', to: 'n2', unsent: true })?.events).toMatchObject([
    { kind: 'cut', at: 50 },
    { kind: 'request', at: 100 },
    { kind: 'sends', count: 1, outcome: 'partition' },
    { kind: 'healed', at: 500 },
    { kind: 'silence', at: 100, until: Infinity, otherMessages: 1 },
  ])
})

it('quotes an ack for an earlier value, once it has arrived', () => {
  const { trace } = simulateProgram(
    (node) => {
      const messages: Json[] = []
      node.on('topology', () => ({ type: 'topology_ok' }))
      node.on('read', () => ({ type: 'read_ok', messages }))
      node.on('push', () => ({ type: 'push_ok' }))
      node.on('broadcast', ({ message }) => {
        messages.push(message)
        if (message === 42) void node.rpc('n2', { type: 'push', message })
        return { type: 'broadcast_ok' }
      })
    },
    { topology: line(2), operations: [broadcast(100, 'n1', 42), broadcast(105, 'n1', 43)] },
  )
  const findQuote = (at: number) =>
    getHistory(trace, 'n1', at, { from: 'n1', to: 'n2', unsent: true }, 1)?.events.find(
      ({ kind }) => kind === 'received',
    )
  expect(findQuote(115)).toBeUndefined()
  expect(findQuote(900)).toMatchObject({ at: 120, request: { event: { body: { message: 42 } } } })
})

it('has no history for a number that a node sent without having stored it', () => {
  const trace = floodTrace(line(2), writes)
  const events = trace.events.map((event) =>
    event.kind === 'learn' && event.node === 'n1' ? { ...event, value: 7 } : event,
  )
  expect(getHistory({ ...trace, events }, 'n2', 900)).toBeUndefined()
})
