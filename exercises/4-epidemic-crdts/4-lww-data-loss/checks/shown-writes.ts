import {
  type Finding,
  findVersionedWrites,
  formatList,
  formatTime,
  formatValue,
  formatVector,
  getReplicaHistory,
  holds,
  type Run,
  type VersionedWrite,
} from '#checks'
import { valueKey } from '#trace'
import { historyOf, keyText } from './version-words.ts'

/** A write that its node did not show as the client had the answer, and what it showed instead. */
type Unshown = { written: VersionedWrite; held: VersionedWrite[] }

/** Only where nothing came to the node in between, so that it was the write itself that was not taken in. */
export function unshownWrites(run: Run): Unshown[] {
  const { trace, index } = run
  const { observe } = trace.plan
  const watched = new Set(observe !== undefined && 'keys' in observe ? observe.keys : [])
  const answers = new Map(index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const knowing = getReplicaHistory(run)
  const writes = findVersionedWrites(run)
  return writes.flatMap((written): Unshown[] => {
    const { operation, arrival, key, label } = written
    const { node, reply } = operation
    const answered = reply && answers.get(reply.body)
    if (answered === undefined || !watched.has(key) || knowing.hadValue(node, valueKey(label), answered))
      return []
    const since = trace.events.slice(arrival.id + 1, answered.id)
    if (since.some((event) => event.kind === 'deliver' && event.dest === node)) return []
    const held = new Set(knowing.keysAt(node, answered))
    return [{ written, held: writes.filter((one) => one.key === key && held.has(valueKey(one.label))) }]
  })
}

/** A node shows a write as soon as it has acknowledged it, also where no client reads it then. */
export function showsItsWrites(run: Run): Finding {
  const [first] = unshownWrites(run)
  if (first === undefined) return holds
  const { written, held } = first
  const { operation, arrival, key, value, reportedVc } = written
  const { client, node } = operation
  const instead = held.length === 0 ? 'nothing' : formatList(held.map((one) => formatValue(one.value)))
  return {
    kind: 'fails',
    at: arrival.at,
    message: `At ${formatTime(arrival.at)} ${client} wrote ${keyText(key)} = ${formatValue(value)} at ${node} and was told that it worked${reportedVc === undefined ? '' : `, with ${formatVector(reportedVc)}`}. From then on ${node} should show it; asked by the harness at that moment, it showed ${instead}.`,
    chain: historyOf(run, key, arrival),
  }
}
