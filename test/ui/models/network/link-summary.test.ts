import { expect, it } from 'vitest'
import { fullMeshTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { buildNetworkView } from '../../../../lib/ui/models/cluster/network-view.ts'
import { buildValueFlow, listDuplicates, wasAttempted } from '../../../../lib/ui/models/cluster/value-flow.ts'
import { summarizeLink } from '../../../../lib/ui/models/network/link-summary.ts'
import { judgeNodes } from '../../../../lib/ui/models/network/node-status.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'

const writes = [broadcast(100, 'n1', 42)]

function open(trace: Trace) {
  const network = buildNetworkView(trace)
  const flow = buildValueFlow(network, network.propagation.values[0])
  function summarize(from: string, to: string, at: number, unsent = false) {
    const cursor = { at, since: at, node: undefined, focus: { from, to, unsent } }
    return summarizeLink(network, flow, cursor, judgeNodes(network, flow, cursor), { from, to })
  }
  return { flow, summarize }
}

it('counts a copy as a duplicate only once it has arrived', () => {
  const { flow, summarize } = open(floodTrace(fullMeshTopology(3), writes))
  expect([115, 120].map((at) => listDuplicates(flow, at).length)).toEqual([0, 2])
  expect(summarize('n2', 'n3', 115).facts).toEqual([{ kind: 'inFlight', count: 1, unit: 'copy' }])
  expect(summarize('n2', 'n3', 120).facts).toEqual([{ kind: 'arrived', count: 1, unit: 'duplicate' }])
  expect(summarize('n1', 'n3', 120)).toMatchObject({ facts: [{ kind: 'delivered' }], explainsFailure: false })
})

it('calls a value unsent only if no copy got through', () => {
  const dropped = open(floodTrace(line(2), writes, { faults: [{ kind: 'crash', node: 'n2', at: 0 }] }))
  expect(dropped.summarize('n1', 'n2', 900, true)).toMatchObject({
    facts: [{ kind: 'unsent', isRetry: true }, { kind: 'dropped' }],
    explainsFailure: true,
  })
  const delivered = open(floodTrace(line(2), writes))
  expect(delivered.summarize('n1', 'n2', 900, true).facts).toMatchObject([{ kind: 'delivered' }])
})

it("doesn't take an earlier copy for an attempt to send the removal", () => {
  const { flow } = open(floodTrace(line(2), writes))
  for (const interval of flow.value?.presence.get('n1') ?? []) interval.to = 500
  const removed = { ...flow, removedAt: 500 }
  expect([499, 500].map((at) => wasAttempted(removed, { from: 'n1', to: 'n2' }, at))).toEqual([true, false])
})
