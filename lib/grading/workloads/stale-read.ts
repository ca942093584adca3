import { canonicalJson } from '../../simulator/protocol/canonical-json.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import type { TraceIndex } from '../../simulator/trace/trace-index.ts'
import { formatTime, formatValue } from '../checks/format.ts'
import type { TestFailureReason } from './workload-result.ts'

/** The first read from `since` on (ms) that `seq-kv` answered with an older value, if there is one. */
export function explainStaleRead({ sent }: TraceIndex, since: number): TestFailureReason | undefined {
  const newest = new Map<string, Json | undefined>()
  const exchanges = sent
    .flatMap(({ event, reply }) =>
      event.dest === 'seq-kv' && reply ? [{ ...event, answer: reply.event }] : [],
    )
    .sort((a, b) => a.answer.id - b.answer.id)
  for (const { src, at, body, answer } of exchanges) {
    const key = canonicalJson(body.key ?? null)
    if (answer.body.type === 'write_ok') newest.set(key, body.value)
    if (answer.body.type === 'cas_ok') newest.set(key, body.to)
    const [got, held] = [answer.body.value, newest.get(key)]
    if (body.type === 'read' && at >= since && canonicalJson(got ?? null) !== canonicalJson(held ?? null)) {
      const message = `At ${formatTime(at)} ${src} read ${key} from seq-kv and got ${formatValue(got)}, though it was ${formatValue(held)} by then.`
      return { at, message: `${message} ${why}`, chain: [] }
    }
  }
  return undefined
}

const why =
  "seq-kv is sequentially consistent: a read may be as old as the node's own last operation. Write something first to catch up."
