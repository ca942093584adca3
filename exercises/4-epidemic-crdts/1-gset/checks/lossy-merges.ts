import { findMerges, type Run } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'

/** Each client merge that dropped an element, once per element. `incoming` has the keys in the request. */
export function findLossyMerges(run: Run) {
  const losses = run.trace.events.filter(({ kind }) => kind === 'forget')
  return findMerges(run, workload).flatMap((merge) =>
    losses
      .filter(({ cause }) => cause === merge.operation.sent.deliveries[0]?.id)
      .map((loss) => ({ ...merge, loss, incoming: new Set(merge.values.map(valueKey)) })),
  )
}

export function areSetsEqual(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  return a.size === b.size && [...a].every((key) => b.has(key))
}
