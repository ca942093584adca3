import { explainMissing } from '../check/values/missing-values.ts'
import { names, show, time } from '../check/words.ts'
import { type Value, valueKey } from '../protocol/message.ts'
import { gatherFacts } from '../trace/facts.ts'
import type { Trace } from '../trace/trace.ts'
import type { Results } from './results.ts'
import { setRequests } from './set-result.ts'
import { withSpread } from './spread.ts'

/** Why a value was lost: a sentence, the steps that led there, and when it was written. */
export type Reason = { message: string; chain: string[]; at: number }

/** A test's run as the run screen needs it, and where the first lost value stopped, if one was lost. */
export function explained(given: Trace, { workload }: Results): { trace: Trace; reason?: Reason } {
  const { scenario } = given.plan
  if (scenario !== 'broadcast' && scenario !== 'g-set') return { trace: given }
  const trace = withSpread(given, setRequests[scenario])
  const [value] = workload.lost as Value[]
  if (value === undefined || trace.end.kind !== 'finished') return { trace }
  const facts = gatherFacts(trace)
  const write = facts.operations.find(({ request }) => request[setRequests[scenario].field] === value)
  const holders = facts.knowledge.get(valueKey(value))?.holders
  const missing = trace.plan.nodes.filter((node) => !holders?.has(node))
  // What a node without a client knows can't be seen.
  const isSeen = new Set(trace.plan.operations.map(({ node }) => node)).size === trace.plan.nodes.length
  if (write === undefined || missing.length === 0 || !isSeen) return { trace }
  const at = write.invokedAt
  const message = `${show(value)} was written at ${time(at)}, and is missing from the last read of ${names(missing)}.`
  const isKilled = trace.plan.faults.some(({ kind }) => kind === 'crash')
  // Nor can what a node learned between its last read and being killed.
  const chain = isKilled ? [] : explainMissing({ trace, facts }, value, missing, write)
  return { trace, reason: { message, chain, at } }
}
