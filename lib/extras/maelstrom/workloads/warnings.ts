import { maxBy } from '../../../common/collections.ts'
import { isClient, isService } from '../../../simulator/protocol/message.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { LoggedStackTrace, Trace } from '../../../simulator/trace/trace.ts'
import type { TraceIndex } from '../../../simulator/trace/trace-index.ts'
import type { ClientHistory } from './history.ts'
import { finalReadsAt } from './plan.ts'
import type { SchemaViolation } from './reply-schema.ts'

/** A likely bug that doesn't affect the verdict, because Maelstrom tolerates it. */
export type TestWarning =
  | ({ kind: 'stack-trace' } & LoggedStackTrace)
  /** `node` and `type` describe the first such reply. */
  | { kind: 'duplicate-reply'; count: number; node: string; type: string }
  | { kind: 'malformed-reply'; count: number; node: string; request: string; violation: SchemaViolation }
  /** Describes the busiest link and message type, `idleMs` after the clients stopped. */
  | { kind: 'endless-traffic'; src: string; dest: string; type: string; perSecond: number; idleMs: number }

export function findWarnings(
  { plan, stackTrace, messageLoop }: Trace,
  index: TraceIndex,
  history: ClientHistory,
): TestWarning[] {
  return [
    stackTrace && { kind: 'stack-trace' as const, ...stackTrace },
    findDuplicateReplies(index),
    findMalformedReplies(history),
    messageLoop?.length ? undefined : findEndlessTraffic(plan, index),
  ].filter((warning) => warning !== undefined)
}

function findDuplicateReplies({ sent }: TraceIndex): TestWarning | undefined {
  const answered = new Set<string>()
  const duplicates = sent.filter(({ event: { src, dest, body } }) => {
    if (!isClient(dest) || body.in_reply_to === undefined) return false
    const request = `${src} ${dest} ${body.in_reply_to}`
    // A trace omits the first reply to `init`.
    if (answered.has(request) || body.type === 'init_ok') return true
    answered.add(request)
    return false
  })
  const first = duplicates[0]?.event
  return (
    first && { kind: 'duplicate-reply', count: duplicates.length, node: first.src, type: first.body.type }
  )
}

function findMalformedReplies({ malformed }: ClientHistory): TestWarning | undefined {
  if (malformed[0] === undefined) return undefined
  const { operation, violation } = malformed[0]
  const { node, request } = operation
  return { kind: 'malformed-reply', count: malformed.length, node, request: request.type, violation }
}

/** Traffic is measured in this interval before the final reads, when the cluster should have converged. */
const windowMs = 3000
/** Gossip every 50 ms stays below this rate. */
const maxPerSecond = 25
/** Messages this close together belong to one round. */
const roundMs = 10
/** Periodic gossip sends a peer one message per round, whereas endless retries send one per value. */
const maxPerRound = 3

/** Judges each link separately, because the total for reasonable gossip grows with the cluster and the idle time. */
function findEndlessTraffic(plan: Plan, { serverMessages }: TraceIndex): TestWarning | undefined {
  const to = finalReadsAt(plan)
  const from = to - windowMs
  const flows = new Map<string, { src: string; dest: string; type: string; times: number[] }>()
  const replySenders = new Map<number | undefined, string>()
  for (const { event, deliveries } of serverMessages) {
    const { at, src, dest, body, cause } = event
    // The Go library sets `in_reply_to` to 0 if a message had no `msg_id`, and the peer handles that as a request.
    const isReply = body.in_reply_to !== undefined && body.in_reply_to !== 0
    if (at < from || at >= to || isService(dest)) continue
    for (const { id } of isReply ? deliveries : []) replySenders.set(id, src)
    // A reply is the requester's traffic, unless it answers a reply.
    if (isReply && replySenders.get(cause) !== dest) continue
    const key = `${src} ${dest} ${body.type}`
    flows.getOrInsert(key, { src, dest, type: body.type, times: [] }).times.push(at)
  }
  const excessive = [...flows.values()].filter(({ times }) => isExcessive(times))
  const busiest = maxBy(excessive, ({ times }) => times.length)
  if (busiest === undefined) return undefined
  const { times, ...flow } = busiest
  const idleMs = to - (plan.operations[0]?.notAfter ?? 0)
  return { kind: 'endless-traffic', ...flow, perSecond: computeRate(times), idleMs }
}

const computeRate = (times: number[]) => (times.length * 1000) / windowMs

function isExcessive(times: number[]): boolean {
  const rounds = times.filter((at, index) => at - (times[index - 1] ?? 0) > roundMs).length
  return computeRate(times) > maxPerSecond || (rounds > 1 && times.length > maxPerRound * rounds)
}
