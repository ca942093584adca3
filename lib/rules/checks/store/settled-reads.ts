import { formatTime, formatValue } from '../../../common/format.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { formatStoreEntry, type StoreWrite } from '../../../simulator/trace/writes.ts'
import { formatDifference } from '../excerpt.ts'
import { failRequest, type Violation } from '../finding.ts'
import { step } from '../steps.ts'
import { describeWrite } from './explain.ts'
import type { SettledKey } from './settled-keys.ts'

/** Judges a key by its reads alone: all of them must return the same one of `winners`, the writes that may have won. */
export function checkSettledReads(
  { key, reads, deadline }: SettledKey,
  winners: StoreWrite[],
): Violation | undefined {
  const returns = ({ reply }: Operation, { entryId }: StoreWrite) =>
    reply?.body.value !== undefined && formatStoreEntry(key, reply.body.value) === entryId
  const winner = winners.findLast((write) => reads.some((read) => returns(read, write))) ?? winners.at(-1)
  // A read of a value that can't have won is certainly wrong, so it comes first.
  const impossible = reads.find((read) => !winners.some((write) => returns(read, write)))
  const wrong = impossible ?? (winner && reads.find((read) => !returns(read, winner)))
  if (!winner || !wrong) return undefined
  const right = reads.find((read) => returns(read, winner))
  const actual = wrong.reply?.body.value
  const alternative = winners.length > 1 ? ', or agree on a concurrent write' : ''
  const [wanted, returned] = formatDifference(winner.value, actual)
  const result = actual === undefined ? 'no value' : returned
  return failRequest(wrong, {
    reason: 'not-converged',
    message:
      `From ${formatTime(deadline)}, every node should have ${formatValue(key)} = ${wanted}${alternative}. ` +
      `${wrong.node} returned ${result}.`,
    key,
    isUndecided: impossible === undefined || undefined,
    steps: [describeWrite(winner), right && step.replied(right)],
  })
}
