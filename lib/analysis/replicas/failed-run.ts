import { formatValue } from '../../common/format.ts'
import type { BlameMark } from '../../report/blame.ts'
import type { ExplainedFailure } from '../propagation/failure.ts'
import { listMarkedEntries } from '../propagation/marked-entries.ts'
import { presenceAt } from '../propagation/propagation.ts'
import type { ReplicaItem, ReplicaModel } from './model.ts'

/**
 * An item of a failed run, with only what the nodes' reads returned and the explanation's marks. The model's own
 * expectations are left out, because they can disagree with the check.
 */
export function withBlame(
  item: ReplicaItem,
  model: ReplicaModel,
  failure: ExplainedFailure,
  at: number,
): ReplicaItem {
  const { label, entries } = item
  const isAboutItem = (mark: BlameMark) =>
    mark.kind === 'state'
      ? entries.some((entry) => entry === failure.value)
      : mark.event.comparison !== undefined && formatValue(mark.event.comparison.subject) === label
  const isUnchanged = ({ node, at: since }: BlameMark) =>
    entries.every((entry) => presenceAt(entry, node, since) === presenceAt(entry, node, at))
  const marks = failure.blame.marks.filter((mark) => mark.at <= at && isAboutItem(mark) && isUnchanged(mark))
  return {
    ...item,
    expected: '',
    notice: undefined,
    read(node) {
      const { state, text, detail, held } = item.read(node)
      const own = marks.filter((mark) => mark.node === node)
      return {
        state: state === 'stale' ? 'present' : state,
        isExpected: model.isWriteOnce === true && state !== 'absent',
        mark: own.length > 0 ? 'wrong' : undefined,
        markedEntry: own.flatMap((mark) => listMarkedEntries(mark, failure, entries))[0],
        held,
        text,
        // Any other detail says how the state differs from the expected one.
        detail: model.detailLegend && detail,
      }
    },
  }
}
