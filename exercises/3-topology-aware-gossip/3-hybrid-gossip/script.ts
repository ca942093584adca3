import type { ScriptStep } from '#checks'
import { broadcastStep, edgeCaseValues, readStep } from '#scenarios'
import type { Value } from '#trace'

const expectClientValue = (value: Value): ScriptStep => ({
  request: { type: 'delivery_info', value },
  expect: { type: 'delivery_info_ok', value, delivered_via: 'tree', hops: 0 },
})
const expectNotFound = (value: Value): ScriptStep => ({
  request: { type: 'delivery_info', value },
  expect: ({ type, code }) =>
    type === 'error' && code === 20
      ? undefined
      : "expected error 20, because the node doesn't have this value",
})
const expectStats = (count: number): ScriptStep => ({
  request: { type: 'hybrid_stats' },
  expect: { type: 'hybrid_stats_ok', tree_deliveries: count, gossip_deliveries: 0, total: count },
})

/** Runs on a single node, so every value comes from a client. */
export const script: ScriptStep[] = [
  expectStats(0),
  expectNotFound(7),
  ...edgeCaseValues.flatMap((message, index): ScriptStep[] => [
    expectNotFound(message),
    broadcastStep(message),
    expectClientValue(message),
    expectStats(index + 1),
  ]),
  // A duplicate must not change the stats.
  broadcastStep(''),
  expectStats(edgeCaseValues.length),
  readStep(edgeCaseValues),
  expectNotFound('constructor '),
]
