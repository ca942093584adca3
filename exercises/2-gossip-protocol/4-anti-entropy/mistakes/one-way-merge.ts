import { formatList, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { findClientWrites } from '../checks/client-writes.ts'
import { detectOneWayFlow, isPullOnly } from '../checks/push-pull.ts'

export const oneWayMerge: Mistake = {
  slug: 'one-way-merge',
  title: 'One-way merge',
  cause:
    'Only one side of an exchange merges. The node ignores either the values in the request or the values in the reply.',
  fix: "The responder should merge the request's remote_messages, and the initiator should merge the reply's local_messages.",
  evidence: (run) => detectIgnoredRequestValues(run) ?? detectOneSidedExchanges(run),
}

/** Losing a single value could be a problem with that value instead. */
const minValues = 2

function detectIgnoredRequestValues(run: Run): string | undefined {
  const writes = findClientWrites(run).filter(({ requestType }) => requestType === 'digest_sync')
  const [first] = writes
  if (first === undefined || writes.length < minValues || writes.some(({ isStored }) => isStored))
    return undefined
  // Storing no values at all is a different mistake.
  if (run.index.replicaState.size === 0) return undefined
  const { at, node, requestValues } = first
  const ignored = writes
    .filter((write) => write.node === node && write.at === at)
    .map(({ value }) => formatValue(value))
  return `At ${formatTime(at)}, ${node} received a "digest_sync" with remote_messages ${formatValue(requestValues)}. It replied but never stored ${formatList(ignored)}, or any other value sent that way.`
}

function detectOneSidedExchanges(run: Run): string | undefined {
  const flow = detectOneWayFlow(run)
  if (flow === undefined || isPullOnly(run, flow)) return undefined
  const { learner, exchanges, first } = flow
  return `In all ${exchanges} exchanges that transferred values, only the ${learner} learned any. For example, ${first.learn.node} learned a value at ${formatTime(first.learn.at)} in an exchange that ${first.initiator} initiated.`
}
