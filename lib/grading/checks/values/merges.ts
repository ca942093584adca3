import { type Json, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import { type Finding, holds } from '../finding.ts'
import { formatTime, formatType, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import { getReplicaHistory } from './replica-history.ts'
import { getWritesByValue, isAcknowledged, parseValueKey, type SetWorkload } from './set-workload.ts'

/** A client's merge that was answered. Of sets there are the keys of their values. */
export type MergeRequest = {
  client: string
  node: string
  at: number
  /** What came with the request, repetitions and all. */
  list: Value[]
  /** What the node showed as the request came. */
  before: Set<string>
  /** The same and all that it had acknowledged. */
  held: Set<string>
  /** What it showed as the client had the answer. */
  after: Set<string>
  /** How many of the list were new to the node. */
  newCount: number
  /** How many it said were. */
  reportedNewCount: Json | undefined
}

/** Every merge that a client was answered, in order. */
export function findMerges(run: Run, workload: SetWorkload): MergeRequest[] {
  const { merge } = workload
  const { index } = run
  const asked = index.operations.filter(
    ({ request, reply }) => request.type === merge?.write && reply?.body.type === `${request.type}_ok`,
  )
  if (merge === undefined || asked.length === 0) return []
  const knowing = getReplicaHistory(run)
  const answers = new Map(index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const acknowledgements = [...getWritesByValue(run, workload)].flatMap(([key, operations]) =>
    operations.filter(isAcknowledged).flatMap(({ node, reply }) => {
      const at = reply && answers.get(reply.body)
      return at === undefined ? [] : [{ node, key, at }]
    }),
  )
  return asked.flatMap(({ client, node, request, sent, reply }): MergeRequest[] => {
    const [arrival] = sent.deliveries
    const answered = reply === undefined ? undefined : answers.get(reply.body)
    const list = request[merge.list]
    if (arrival === undefined || reply === undefined || answered === undefined || !Array.isArray(list))
      return []
    const before = new Set(knowing.keysAt(node, arrival))
    // What it has acknowledged it holds, whether it shows it or not.
    const taken = acknowledgements.filter((one) => one.node === node && one.at.id < arrival.id)
    const held = new Set([...before, ...taken.map(({ key }) => key)])
    const after = new Set(knowing.keysAt(node, answered))
    const fresh = newIn(list as Value[], before)
    const values = { list: list as Value[], before, held, after }
    return [
      { client, node, at: arrival.at, ...values, newCount: fresh, reportedNewCount: reply.body.new_count },
    ]
  })
}

/** `new_count` is the number of values that the node did not hold. */
export function checkNewCount(run: Run, workload: SetWorkload): Finding {
  const merges = findMerges(run, workload)
  const wrong = merges.find(({ list, held, reportedNewCount }) => reportedNewCount !== newIn(list, held))
  if (wrong === undefined) return merges.length > 0 ? holds : { kind: 'idle', why: nothingMerged }
  const { client, node, at, list, held, reportedNewCount } = wrong
  const fresh = newIn(list, held)
  return {
    kind: 'fails',
    at,
    message: `At ${formatTime(at)} ${node} held ${formatValue(parseValueKeys(held))}, and ${client} sent it ${formatType(workload.merge?.write)} of ${formatValue(list)}. Of these ${fresh === 1 ? '1 is' : `${fresh} are`} new, so new_count should be ${fresh}; it was ${formatValue(reportedNewCount)}.`,
  }
}

function newIn(list: Value[], keys: ReadonlySet<string>): number {
  return new Set(list.map(valueKey).filter((key) => !keys.has(key))).size
}

/** The values of these keys. */
export function parseValueKeys(keys: Iterable<string>): Value[] {
  return [...keys].map(parseValueKey)
}

const nothingMerged = 'Not judged: no merge was acknowledged.'
