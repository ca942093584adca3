import {
  countEdges,
  type Finding,
  fail,
  formatNumber,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
  step,
} from '#checks'
import { isForward } from '#trace'
import { defaultLimits } from './batch-limits.ts'
import { findBatches } from './batches.ts'

/**
 * Requires `factor` times fewer forwards than flooding, which takes 2E − (n − 1) per value.
 * Runs with too few values to fill a batch always pass.
 */
export function checkMessageSavings(run: Run, workload: SetWorkload, factor: number): Finding {
  const { length: nodes } = run.trace.plan.nodes
  const edges = countEdges(run.trace.plan)
  const { size: values } = getWritesByValue(run, workload)
  if (values < defaultLimits.maxBatch) return holds
  const floodingCost = values * (2 * edges - (nodes - 1))
  const limit = Math.floor(floodingCost / factor)
  const forwards = run.index.serverMessages.filter(isForward)
  const excess = forwards[limit]
  if (excess === undefined) return holds
  return fail({
    reason: 'too-many-forwards',
    message: `${pluralize(values, 'value')} took ${pluralize(forwards.length, 'forward')}, but the limit is ${formatNumber(limit)}. That's 1/${factor} of flooding, which takes ${values} × (2E − (n − 1)) = ${formatNumber(floodingCost)} for ${pluralize(edges, 'edge')} and ${pluralize(nodes, 'node')}.`,
    at: excess.event.at,
    expected: limit,
    actual: forwards.length,
    steps: [step.sent(excess), step.note(run.trace.end.at, describeBatchSizes(run))],
  })
}

function describeBatchSizes(run: Run): string {
  const sizes = findBatches(run).map(({ values = [] }) => values.length)
  if (sizes.length === 0) return 'None of the forwards was a batch.'
  const mean = sizes.reduce((total, size) => total + size, 0) / sizes.length
  return `The ${pluralize(sizes.length, 'batch', 'batches')} averaged ${pluralize(mean, 'value')}, and the largest had ${Math.max(...sizes)}.`
}
