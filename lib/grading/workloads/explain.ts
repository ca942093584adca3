import { type Value, valueKey } from '../../simulator/protocol/message.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { formatList, formatTime, formatValue } from '../checks/format.ts'
import { describeLoggedError } from '../checks/requests/logged-error.ts'
import type { Run } from '../checks/run.ts'
import { explainMissingValue } from '../checks/values/missing-values.ts'
import { explainFailedRequests } from './failed-requests.ts'
import { inferPropagation } from './infer-propagation.ts'
import { explainMessageStorm } from './message-storm.ts'
import { finalReadsAt } from './plan.ts'
import { isTruncated, type TestResults } from './results.ts'
import { setRequests } from './set-checker.ts'
import { explainSlowPropagation } from './slow-propagation.ts'
import { explainStaleRead } from './stale-read.ts'
import type { TestFailureReason } from './workload-result.ts'

/** A test's run as the run screen needs it, and why it isn't valid, where the trace tells. */
export function explainTestRun(
  given: Trace,
  results: TestResults,
  isReal: boolean,
): { trace: Trace; reason?: TestFailureReason } {
  if (isTruncated(given) || (isReal && results.valid !== true && isSwamped(given)))
    return { trace: given, reason: explainMessageStorm(given) }
  const { scenario } = given.plan
  const requests = scenario === 'broadcast' || scenario === 'g-set' ? setRequests[scenario] : undefined
  const trace = requests === undefined ? given : inferPropagation(given, requests)
  if (results.valid === true || trace.end.kind !== 'finished') return { trace }
  const facts = indexTrace(trace)
  const lost = (results.workload.lost ?? []) as Value[]
  const reason =
    results.workload.valid !== false
      ? explainFailedRequests(trace, facts)
      : (explainStaleRead(facts, finalReadsAt(trace.plan)) ??
        explainSlowPropagation(facts, lost, finalReadsAt(trace.plan)) ??
        (requests && whereItStopped({ trace, index: facts }, lost[0], requests.field)))
  return { trace, ...(reason && { reason }) }
}

/** In real time a storm shows as about a thousand messages a request, and clients that give up although no node is down. */
function isSwamped(trace: Trace): boolean {
  const isHeavy = trace.events.length > 2000 * trace.plan.operations.length
  const allAreUp = trace.plan.faults.every(({ kind }) => kind === 'partition')
  return allAreUp && isHeavy && trace.events.some(({ kind }) => kind === 'give-up')
}

function whereItStopped(
  { trace, index }: Run,
  value: Value | undefined,
  field: string,
): TestFailureReason | undefined {
  if (value === undefined) return undefined
  const write = index.operations.find(({ request }) => request[field] === value)
  const holders = index.replicaState.get(valueKey(value))?.holders
  const missing = trace.plan.nodes.filter((node) => !holders?.has(node))
  // What a node without a client knows can't be seen.
  const isSeen = new Set(trace.plan.operations.map(({ node }) => node)).size === trace.plan.nodes.length
  if (write === undefined || missing.length === 0 || !isSeen) return undefined
  const at = write.invokedAt
  const message = `${formatValue(value)} was written at ${formatTime(at)}, and is missing from the last read of ${formatList(missing)}.`
  const isKilled = trace.plan.faults.some(({ kind }) => kind === 'crash')
  // Nor can what a node learned between its last read and being killed.
  const chain = isKilled ? [] : explainMissingValue({ trace, index }, value, missing, write)
  const logged = write.reply === undefined ? describeLoggedError(trace, write) : []
  return { message, chain: [...chain, ...logged], at }
}
