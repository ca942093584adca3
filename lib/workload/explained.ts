import { loggedTrouble } from '../check/requests/logged-trouble.ts'
import type { Run } from '../check/run.ts'
import { explainMissing } from '../check/values/missing-values.ts'
import { names, show, time } from '../check/words.ts'
import { type Value, valueKey } from '../protocol/message.ts'
import { gatherFacts } from '../trace/facts.ts'
import type { Trace } from '../trace/trace.ts'
import { failedRequests } from './failed-requests.ts'
import { lastReadsAt } from './plan.ts'
import { isCutOff, type Results } from './results.ts'
import { setRequests } from './set-result.ts'
import { withSpread } from './spread.ts'
import { staleRead } from './stale-read.ts'
import { stillSpreading } from './still-spreading.ts'
import { stormReason } from './storm.ts'
import type { Reason } from './workload-result.ts'

/** A test's run as the run screen needs it, and why it isn't valid, where the trace tells. */
export function explained(
  given: Trace,
  results: Results,
  isReal: boolean,
): { trace: Trace; reason?: Reason } {
  if (isCutOff(given) || (isReal && results.valid !== true && isSwamped(given)))
    return { trace: given, reason: stormReason(given) }
  const { scenario } = given.plan
  const requests = scenario === 'broadcast' || scenario === 'g-set' ? setRequests[scenario] : undefined
  const trace = requests === undefined ? given : withSpread(given, requests)
  if (results.valid === true || trace.end.kind !== 'finished') return { trace }
  const facts = gatherFacts(trace)
  const lost = (results.workload.lost ?? []) as Value[]
  const reason =
    results.workload.valid !== false
      ? failedRequests(trace, facts)
      : (staleRead(facts, lastReadsAt(trace.plan)) ??
        stillSpreading(facts, lost, lastReadsAt(trace.plan)) ??
        (requests && whereItStopped({ trace, facts }, lost[0], requests.field)))
  return { trace, ...(reason && { reason }) }
}

/** In real time a storm shows as about a thousand messages a request, and clients that give up although no node is down. */
function isSwamped(trace: Trace): boolean {
  const isHeavy = trace.events.length > 2000 * trace.plan.operations.length
  const allAreUp = trace.plan.faults.every(({ kind }) => kind === 'partition')
  return allAreUp && isHeavy && trace.events.some(({ kind }) => kind === 'give-up')
}

function whereItStopped({ trace, facts }: Run, value: Value | undefined, field: string): Reason | undefined {
  if (value === undefined) return undefined
  const write = facts.operations.find(({ request }) => request[field] === value)
  const holders = facts.knowledge.get(valueKey(value))?.holders
  const missing = trace.plan.nodes.filter((node) => !holders?.has(node))
  // What a node without a client knows can't be seen.
  const isSeen = new Set(trace.plan.operations.map(({ node }) => node)).size === trace.plan.nodes.length
  if (write === undefined || missing.length === 0 || !isSeen) return undefined
  const at = write.invokedAt
  const message = `${show(value)} was written at ${time(at)}, and is missing from the last read of ${names(missing)}.`
  const isKilled = trace.plan.faults.some(({ kind }) => kind === 'crash')
  // Nor can what a node learned between its last read and being killed.
  const chain = isKilled ? [] : explainMissing({ trace, facts }, value, missing, write)
  const logged = write.answer === undefined ? loggedTrouble(trace, write) : []
  return { message, chain: [...chain, ...logged], at }
}
