import { type Finding, holds } from '../../../../lib/check/finding.ts'
import type { Run } from '../../../../lib/check/run.ts'
import { knowingOf } from '../../../../lib/check/values/knowledge.ts'
import { vectorText } from '../../../../lib/check/versions/version-vector.ts'
import { versionsOf, type Written } from '../../../../lib/check/versions/versions.ts'
import { names, show, time } from '../../../../lib/check/words.ts'
import { valueKey } from '../../../../lib/protocol/message.ts'
import { historyOf, keyText } from './version-words.ts'

/** A write that its node did not show as the client had the answer, and what it showed instead. */
type Unshown = { written: Written; held: Written[] }

/** Only where nothing came to the node in between, so that it was the write itself that was not taken in. */
export function unshownWrites(run: Run): Unshown[] {
  const { trace, facts } = run
  const { observe } = trace.plan
  const watched = new Set(observe !== undefined && 'keys' in observe ? observe.keys : [])
  const answers = new Map(facts.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const knowing = knowingOf(run)
  const writes = versionsOf(run)
  return writes.flatMap((written): Unshown[] => {
    const { operation, arrival, key, text } = written
    const { node, answer } = operation
    const answered = answer && answers.get(answer.body)
    if (answered === undefined || !watched.has(key) || knowing.knew(node, valueKey(text), answered)) return []
    const since = trace.events.slice(arrival.id + 1, answered.id)
    if (since.some((event) => event.kind === 'deliver' && event.dest === node)) return []
    const held = new Set(knowing.knownBy(node, answered))
    return [{ written, held: writes.filter((one) => one.key === key && held.has(valueKey(one.text))) }]
  })
}

/** A node shows a write as soon as it has acknowledged it, also where no client reads it then. */
export function showsItsWrites(run: Run): Finding {
  const [first] = unshownWrites(run)
  if (first === undefined) return holds
  const { written, held } = first
  const { operation, arrival, key, value, answered } = written
  const { client, node } = operation
  const instead = held.length === 0 ? 'nothing' : names(held.map((one) => show(one.value)))
  return {
    kind: 'fails',
    at: arrival.at,
    message: `At ${time(arrival.at)} ${client} wrote ${keyText(key)} = ${show(value)} at ${node} and was told that it worked${answered === undefined ? '' : `, with ${vectorText(answered)}`}. From then on ${node} should show it; asked by the harness at that moment, it showed ${instead}.`,
    chain: historyOf(run, key, arrival),
  }
}
