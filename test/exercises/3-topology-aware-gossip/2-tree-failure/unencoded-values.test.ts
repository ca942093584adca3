import { describe, expect, it } from 'vitest'
import { checkValuesUnencoded } from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/unencoded-values.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import waitsForSubtree from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/waits-for-subtree.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { crash, simulateTree } from './fixtures.ts'

/** Sends each broadcast value to all peers in a custom encoding. */
const createProgram =
  (encode: (value: Value) => object, decode: (body: { [field: string]: unknown }) => Value) =>
  (node: Node) => {
    const seen = installBroadcastHandlers(node, (message) => {
      for (const peer of node.peers) node.send(peer, { type: 'gossip', ...encode(message) })
    })
    node.on('gossip', (body) => void seen.add(decode(body)))
    node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: [], message_count: 0 }))
    node.on('check_acks', () => ({ type: 'check_acks_ok', pending: 0, timed_out: 0, direct_sent: 0 }))
    node.on('failure_stats', () => ({ type: 'failure_stats_ok', total_failures: 0, direct_deliveries: 0 }))
  }

describe('checkValuesUnencoded', () => {
  it('accepts values in fields or arrays, including across a restart', () => {
    const run = simulateTree(waitsForSubtree, [[1100, 'n1', 4242]], [crash('n2', 1050, 1990)])
    expect(checkValuesUnencoded(run)).toEqual({ kind: 'holds' })
    const usesArrays = createProgram(
      (value) => ({ items: [{ value }] }),
      (body) => (body.items as { value: Value }[])[0]?.value ?? 0,
    )
    expect(checkValuesUnencoded(simulateTree(usesArrays, [[1100, 'n1', 'a']]))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects values encoded in strings', () => {
    const usesStrings = createProgram(
      (value) => ({ text: `~${JSON.stringify(value)}` }),
      (body) => JSON.parse(String(body.text).slice(1)),
    )
    const failure = expectFailure(checkValuesUnencoded(simulateTree(usesStrings, [[1100, 'n1', 4242]])))
    expect(failure).toMatchObject({ reason: 'encoded-value', value: 4242 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'send', node: 'n1' })
  })
})
