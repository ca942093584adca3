import { cite, type Evidence, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { findClientWrites } from '../checks/client-writes.ts'
import { detectOneWayFlow, isPullOnly } from '../checks/push-pull.ts'

export const oneWayMerge: Mistake = {
  slug: 'one-way-merge',
  title: 'One-way merge',
  reasons: ['wrong-reply', 'push-only', 'pull-only'],
  cause:
    'Only one side of an exchange merges. The node ignores either the values in the request or the values in the reply.',
  fix: "The responder should merge the request's remote_messages, and the initiator should merge the reply's local_messages.",
  *evidence(run) {
    yield* detectIgnoredRequestValues(run)
    const flow = detectOneWayFlow(run)
    if (flow === undefined || isPullOnly(run, flow)) return
    const { learner, exchanges, first } = flow
    yield cite(
      [first.learn],
      `In all ${exchanges} exchanges that transferred values, only the ${learner} learned any.`,
    )
  },
}

/** Losing a single value could be a problem with that value instead. */
const minValues = 2

function* detectIgnoredRequestValues(run: Run): Iterable<Evidence> {
  const writes = findClientWrites(run).filter(({ requestType }) => requestType === 'digest_sync')
  if (writes.length < minValues || writes.some(({ isStored }) => isStored)) return
  // Storing no values at all is a different mistake.
  if (run.index.replicaState.size === 0) return
  for (const { operation, at, node, value } of writes)
    yield cite(
      [operation],
      `At ${formatTime(at)}, ${node} received ${formatValue(value)} in remote_messages and reported a mismatch. It never stored that value, or any other sent that way.`,
    )
}
