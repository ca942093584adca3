import { show, time } from '../check/words.ts'
import { canonicalJson } from '../protocol/canonical-json.ts'
import type { Json } from '../protocol/message.ts'
import type { Facts } from '../trace/facts.ts'
import type { Reason } from './workload-result.ts'

/** The first read from `since` on (ms) that `seq-kv` answered with an older value, if there is one. */
export function staleRead({ sent }: Facts, since: number): Reason | undefined {
  const newest = new Map<string, Json | undefined>()
  const exchanges = sent
    .flatMap(({ event, answer }) =>
      event.dest === 'seq-kv' && answer ? [{ ...event, answer: answer.event }] : [],
    )
    .sort((a, b) => a.answer.id - b.answer.id)
  for (const { src, at, body, answer } of exchanges) {
    const key = canonicalJson(body.key ?? null)
    if (answer.body.type === 'write_ok') newest.set(key, body.value)
    if (answer.body.type === 'cas_ok') newest.set(key, body.to)
    const [got, held] = [answer.body.value, newest.get(key)]
    if (body.type === 'read' && at >= since && canonicalJson(got ?? null) !== canonicalJson(held ?? null)) {
      const message = `At ${time(at)} ${src} read ${key} from seq-kv and got ${show(got)}, though it was ${show(held)} by then.`
      return { at, message: `${message} ${why}`, chain: [] }
    }
  }
  return undefined
}

const why =
  "seq-kv is sequentially consistent: a read may be as old as the node's own last operation. Write something first to catch up."
