import { formatDifference } from '../rules/checks/excerpt.ts'
import { fail, type Violation } from '../rules/checks/finding.ts'
import { step } from '../rules/checks/steps.ts'
import { canonicalJson } from '../simulator/protocol/canonical-json.ts'
import type { Json } from '../simulator/protocol/message.ts'
import type { TraceIndex } from '../simulator/trace/trace-index.ts'

/** Explains the first stale read or no-op `cas` from `seq-kv` at or after `since` (ms), if any. */
export function explainStaleRead({ sent }: TraceIndex, since: number): Violation | undefined {
  const latest = new Map<string, Json | undefined>()
  const exchanges = sent
    .flatMap(({ event, reply }) =>
      event.dest === 'seq-kv' && reply ? [{ request: event, reply: reply.event }] : [],
    )
    .sort((a, b) => a.reply.id - b.reply.id)
  for (const { request, reply } of exchanges) {
    const { src, at, body } = request
    const key = canonicalJson(body.key ?? null)
    if (reply.body.type === 'write_ok') latest.set(key, body.value)
    const isCas = reply.body.type === 'cas_ok'
    const isNoOp = isCas && canonicalJson(body.from ?? null) === canonicalJson(body.to ?? null)
    if (isCas && !(isNoOp && latest.has(key))) latest.set(key, body.to)
    const [actual, expected] = [isNoOp ? body.to : reply.body.value, latest.get(key)]
    if (
      (isNoOp || body.type === 'read') &&
      at >= since &&
      canonicalJson(actual ?? null) !== canonicalJson(expected ?? null)
    )
      return fail({
        reason: 'stale-read',
        message: `${src} got a stale read. seq-kv is sequentially consistent: a request that changes nothing, such as a read or a cas from a value to itself, may see a state as old as the node's own last operation. Write a new value first to catch up.`,
        steps: [
          step.event(
            request,
            `${src} ${isNoOp ? `confirmed ${key} with a no-op cas on` : `read ${key} from`} seq-kv and got ${formatDifference(actual, expected).join(', though it was ')} by then.`,
          ),
        ],
      })
  }
  return undefined
}
