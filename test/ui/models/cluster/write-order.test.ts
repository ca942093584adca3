import { describe, expect, it } from 'vitest'
import { buildNetworkView } from '../../../../lib/grading/cluster/network-view.ts'
import { listLaggingNodes } from '../../../../lib/ui/models/cluster/agreement.ts'
import { getNodeMarker } from '../../../../lib/ui/models/cluster/node-marker.ts'
import { buildValueFlow } from '../../../../lib/ui/models/cluster/value-flow.ts'
import { buildPropagationModel } from '../../../../lib/ui/models/table/build-table.ts'
import { findLostWrite } from '../../../../lib/ui/models/table/lost-write.ts'
import { kvMerge, partitionUntil, runLwwStore } from '../../../support/lww-store.ts'

describe('a write that arrives last and correctly loses a tie', () => {
  const simulate = (loserNode: string) => {
    const requests = [
      kvMerge(10, 'n1', { value: 'winner', ts: 5, node: 'n8' }),
      kvMerge(20, loserNode, { value: 'loser', ts: 5, node: 'n7' }),
    ]
    return buildNetworkView(runLwwStore({}, requests, { faults: partitionUntil(1000) }).trace)
  }

  it.each(['n1', 'n2'])("isn't an error in any view, if it was sent to %s", (node) => {
    const network = simulate(node)
    const cursor = { at: 2000, since: 2000 }
    const loser = network.propagation.values.find(({ record }) => record?.value === 'loser')
    const model = buildPropagationModel(network, { ...cursor, value: loser })
    const markers = ['n1', 'n2'].map((id) =>
      getNodeMarker(network, buildValueFlow(network, loser), id, cursor.at),
    )
    expect(markers).toEqual(['replaced', 'replaced'])
    expect(model.listEvents(0).map(({ tone }) => tone)).not.toContain('bad')
    expect(findLostWrite(network, network.propagation.values, cursor.at)).toBeUndefined()
  })

  it("doesn't make the winner's node look behind", () => {
    const network = simulate('n2')
    const model = buildPropagationModel(network, { at: 500, since: 500 })
    expect(['n1', 'n2'].map((node) => model.getCell(node, 0).state)).toEqual(['origin', 'stale'])
    expect(listLaggingNodes(network, 500)).toEqual(['n2'])
  })
})
