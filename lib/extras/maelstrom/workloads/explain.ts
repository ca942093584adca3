import { formatList, formatTime, formatValue } from '../../../common/format.ts'
import { type FailureDetails, toFailureDetails } from '../../../report/failure-details.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { describeLoggedError } from '../../../rules/checks/requests/logged-error.ts'
import { Run } from '../../../rules/checks/run.ts'
import { step } from '../../../rules/checks/steps.ts'
import { explainMissingValue } from '../../../rules/checks/values/missing-values.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { indexTrace } from '../../../simulator/trace/trace-index.ts'
import { explainWrongCount } from './explain-counter.ts'
import {
  explainDuplicateId,
  explainFailedSetup,
  explainImpossibleRead,
  explainMalformedReply,
} from './explain-replies.ts'
import { explainFailedRequests } from './failed-requests.ts'
import { buildHistory } from './history.ts'
import { inferPropagation } from './infer-propagation.ts'
import { hasRoomForReplicaState } from './memory-budget.ts'
import { explainMessageStorm } from './message-storm.ts'
import { findFinalReads } from './outcome.ts'
import { finalReadsAt } from './plan.ts'
import { isTruncated, type TestResults } from './results.ts'
import { explainSendLoop } from './send-loop.ts'
import { setRequests } from './set-checker.ts'
import { explainSlowPropagation } from './slow-propagation.ts'
import { explainStaleSet } from './stale-read.ts'
import { listStoreAccesses } from './store-accesses.ts'

/** Adds inferred replica state to a test's trace for the run viewer, and explains the failure if possible. */
export function explainTestRun(
  rawTrace: Trace,
  results: TestResults,
  isRealTime: boolean,
): { trace: Trace; reason?: FailureDetails } {
  if (rawTrace.end.kind === 'capped' && rawTrace.end.cap === 'send-loop')
    return { trace: rawTrace, reason: toFailureDetails(explainSendLoop(rawTrace)) }
  if (isTruncated(rawTrace) || (isRealTime && results.valid !== true && hasMessageStorm(rawTrace)))
    return { trace: rawTrace, reason: toFailureDetails(explainMessageStorm(rawTrace)) }
  const { scenario } = rawTrace.plan
  const isSet = scenario === 'broadcast' || scenario === 'g-set'
  const requests = isSet && hasRoomForReplicaState(rawTrace) ? setRequests[scenario] : undefined
  const trace = requests === undefined ? rawTrace : inferPropagation(rawTrace, requests)
  if (results.valid === true || results.overload || trace.end.kind !== 'finished') return { trace }
  const index = indexTrace(trace)
  const lost = (results.workload.lost ?? []) as Value[]
  const history = buildHistory(trace.plan, index)
  const [malformed] = history.malformed
  const finalReads = findFinalReads(history.operations, finalReadsAt(trace.plan))
  const explainWorkload = () =>
    (requests && explainImpossibleRead(history.operations, results.workload, requests)) ??
    (scenario === 'unique-ids' ? explainDuplicateId(history.operations) : undefined) ??
    (scenario.endsWith('-counter')
      ? explainWrongCount(history.operations, finalReads, listStoreAccesses(trace, index), results.workload)
      : undefined) ??
    (isSet
      ? explainStaleSet(listStoreAccesses(trace, index), finalReads, lost, setRequests[scenario].list)
      : undefined) ??
    explainSlowPropagation(index, lost, finalReadsAt(trace.plan)) ??
    (requests && explainLostValue(new Run(trace, index), lost[0], requests.field))
  const explainRequests = () =>
    malformed ? explainMalformedReply(malformed) : explainFailedRequests(trace, index)
  const violation =
    explainFailedSetup(history) ??
    (results.workload.valid === false && scenario !== 'echo' ? explainWorkload() : explainRequests())
  return { trace, ...(violation && { reason: toFailureDetails(violation) }) }
}

/** In real time, a storm appears as about 1,000 messages per request, with client timeouts although every node is up. */
function hasMessageStorm(trace: Trace): boolean {
  const isHeavy = trace.events.length > 2000 * trace.plan.operations.length
  const allAreUp = trace.plan.faults.every(({ kind }) => kind === 'partition')
  return allAreUp && isHeavy && trace.events.some(({ kind }) => kind === 'timeout')
}

function explainLostValue(run: Run, value: Value | undefined, field: string): Violation | undefined {
  const { trace, index } = run
  if (value === undefined) return undefined
  const write = index.operations.find(({ request }) => request[field] === value)
  const holders = index.replicaState.get(value)?.holders
  const missing = trace.plan.nodes.filter((node) => !holders?.has(node))
  // Only client reads reveal a node's state, so every node needs a client.
  const isObservable = new Set(trace.plan.operations.map(({ node }) => node)).size === trace.plan.nodes.length
  if (write === undefined || missing.length === 0 || !isObservable) return undefined
  const at = write.invokedAt
  const message = `${formatValue(value)} was written at ${formatTime(at)}, and is missing from the last read of ${formatList(missing)}.`
  const hasCrashes = trace.plan.faults.some(({ kind }) => kind === 'crash')
  // The value's path can't be traced through a crash: anything received since the node's last read is unobserved.
  const path = hasCrashes ? [step.requested(write, value)] : explainMissingValue(run, value, missing, write)
  const logged = write.reply === undefined ? describeLoggedError(trace, write) : []
  return fail({ reason: 'lost-value', message, at, value, steps: [...path, ...logged] })
}
