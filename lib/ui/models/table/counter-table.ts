import { groupBy, maxBy } from '../../../common/collections.ts'
import { formatExactTime, formatList } from '../../../common/format.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { formatStored } from '../cluster/propagation.ts'
import type { PropagationModel, TableCursor } from './table-model.ts'

/** For a single observed value. Each node computes its own, so none is the origin or the latest, and they only agree or not. */
export function buildCounterModel({ propagation }: NetworkView, { at }: TableCursor): PropagationModel {
  const changes = propagation.values
    .flatMap((value) =>
      [...value.presence].flatMap(([node, intervals]) =>
        intervals.map(({ from, source }) => ({ node, from, source, text: formatStored(value) })),
      ),
    )
    .sort((a, b) => a.from - b.from)
  const current = new Map(changes.filter(({ from }) => from <= at).map((change) => [change.node, change]))
  const groups = groupBy(current.values(), ({ text }) => text)
  const majority = maxBy(groups.values(), ({ length }) => length) ?? []
  const textWidth = changes.reduce((widest, { text }) => Math.max(widest, text.length), 1)
  const describeSource = (source: string | undefined) => (source ? `after a message from ${source}` : '')
  return {
    noun: 'counter',
    columns: propagation.values
      .slice(0, 1)
      .map(({ record }) => ({ label: String(record?.key), textWidth, shortTextWidth: textWidth })),
    focusColumn: 0,
    summary:
      groups.size === 1
        ? `Every node reads ${majority[0]?.text}`
        : `The nodes read ${formatList([...groups.keys()])}`,
    caption: 'the value that each node reads',
    totals: { row: 'agrees', column: 'agree' },
    isUpToDate: (node) => majority.some((change) => change.node === node),
    getCell(node) {
      const change = current.get(node)
      if (change === undefined) return { state: 'absent' }
      return { state: 'present', text: change.text, shortText: change.text, changedAt: change.from }
    },
    listEvents: () =>
      changes.map(({ node, from, source, text }) => ({
        at: from,
        label: node,
        tone: 'accent',
        details: [`reads ${text}`, describeSource(source)],
      })),
    describeCell(node) {
      const change = current.get(node)
      return change ? `${change.text}, since ${formatExactTime(change.from)}.` : 'no value.'
    },
  }
}
