import type { Value } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, holds } from '../finding.ts'
import { formatTime, formatType, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import { parseValueKeys } from './merges.ts'
import { getReplicaHistory } from './replica-history.ts'
import {
  getUnremovedWrites,
  getWritesByValue,
  isAcknowledged,
  parseValueKey,
  type SetWorkload,
} from './set-workload.ts'

/** A value that a client brought to a node, which acknowledged it; `isShown` by the time the client had the answer. */
export type AckedWrite = { value: Value; operation: Operation; isVisible: boolean; visibleValues: Value[] }

/** With `removed` those that are to be taken out are among them. */
export function findAckedWrites(run: Run, workload: SetWorkload, { removed = false } = {}): AckedWrite[] {
  const knowing = getReplicaHistory(run)
  const answers = new Map(run.index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const writes = removed ? getWritesByValue(run, workload) : getUnremovedWrites(run, workload)
  return [...writes].flatMap(([key, operations]) =>
    operations.filter(isAcknowledged).flatMap((operation): AckedWrite[] => {
      const answered = operation.reply && answers.get(operation.reply.body)
      if (answered === undefined) return []
      const isShown = knowing.hadValue(operation.node, key, answered)
      const shown = isShown ? [] : parseValueKeys(knowing.keysAt(operation.node, answered))
      return [{ value: parseValueKey(key), operation, isVisible: isShown, visibleValues: shown }]
    }),
  )
}

/** A node shows what it acknowledged, from the moment its client has the answer at the latest. */
export function checkAckedWritesVisible(run: Run, workload: SetWorkload): Finding {
  const all = findAckedWrites(run, workload)
  const missing = all.find(({ isVisible }) => !isVisible)
  if (missing === undefined) return all.length > 0 ? holds : { kind: 'idle', why: nothingTakenIn }
  const { value, operation, visibleValues } = missing
  const { client, node, request, invokedAt, reply } = operation
  const { type, msg_id: _id, ...fields } = request
  const [given] = Object.values(fields)
  return {
    kind: 'fails',
    at: invokedAt,
    message: `At ${formatTime(invokedAt)} ${client} sent ${node} ${formatType(type)} of ${formatValue(given)}, and got "${reply?.body.type}". From then on ${node}'s "${workload.read}" should show ${formatValue(value)}; it showed ${formatValue(visibleValues)}.`,
  }
}

const nothingTakenIn = 'Not judged: no value was acknowledged that a node still has to show.'
