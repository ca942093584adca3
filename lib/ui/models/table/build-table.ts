import { groupBy } from '../../../common/collections.ts'
import { formatList, pluralize } from '../../../common/format.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { listRunningNodes } from '../cluster/propagation.ts'
import { supportsRemoval } from '../cluster/traffic.ts'
import { buildCounterModel } from './counter-table.ts'
import { buildMemberModel } from './member-table.ts'
import { buildStoreModel } from './store-table.ts'
import {
  cellMarks,
  type MarkedColumn,
  type PropagationModel,
  type ReplicaTable,
  type TableCursor,
} from './table-model.ts'
import { buildValueModel } from './value-table.ts'

/** Compares every running replica with what the task expects. If any is wrong, the headline says where. */
export function buildPropagationModel(network: NetworkView, cursor: TableCursor): PropagationModel {
  const table = builders[getNoun(network)](network, cursor)
  const running = listRunningNodes(network.propagation, cursor.at)
  const rank = ({ column, mark }: MarkedColumn) =>
    column === table.focusColumn ? -1 : cellMarks.indexOf(mark)
  const marked = table.writtenColumns
    .flatMap((column) => findMarks(table, column, running) ?? [])
    .sort((a, b) => rank(a) - rank(b))
  const [worst] = marked
  if (worst === undefined) return { ...table, marked }
  if (cursor.isFollowing && marked.length > 1 && marked.every(({ mark }) => mark === 'late'))
    return {
      ...table,
      marked,
      summary: `${marked.length} of ${table.writtenColumns.length} values are late so far`,
    }
  const where = describeNodes(worst.nodes, network.propagation.nodes.length)
  const others = marked.length > 1 ? ` (${countMarks(marked, table.noun)})` : ''
  return { ...table, marked, summary: table.describeMark(worst, where) + others }
}

/** For example, "3 values missing, 5 late". */
function countMarks(marked: MarkedColumn[], noun: string): string {
  const byMark = groupBy(marked, ({ mark }) => mark)
  if (byMark.size === 1) return `${pluralize(marked.length, noun)} affected`
  return [...byMark]
    .map(([mark, { length }], index) => `${index === 0 ? pluralize(length, noun) : length} ${mark}`)
    .join(', ')
}

const builders = {
  member: buildMemberModel,
  value: buildValueModel,
  counter: buildCounterModel,
  key: buildStoreModel,
}

function getNoun({ trace }: NetworkView): ReplicaTable['noun'] {
  const { chart, observe } = trace.plan
  if (chart?.kind === 'members') return 'member'
  if (!observe || !('keys' in observe)) return 'value'
  return observe.isSingle ? 'counter' : 'key'
}

/** Says what the table's cells stand for. */
export function describeCells(network: NetworkView): string {
  switch (getNoun(network)) {
    case 'member':
      return "each node's view (state and incarnation)"
    case 'value':
      return supportsRemoval(network)
        ? 'when each node stored each value'
        : "each value's time to reach each node"
    case 'counter':
      return 'the value that each node reads'
    case 'key':
      return "each node's value for each key"
  }
}

function findMarks(table: ReplicaTable, column: number, running: string[]): MarkedColumn | undefined {
  let worst: MarkedColumn | undefined
  for (const node of running) {
    const mark = table.findMark(node, column)
    if (mark === undefined) continue
    if (mark === worst?.mark) worst.nodes.push(node)
    else if (!worst || cellMarks.indexOf(mark) < cellMarks.indexOf(worst.mark))
      worst = { column, mark, nodes: [node] }
  }
  return worst
}

const maxNamedNodes = 4

function describeNodes(nodes: string[], clusterSize: number): string {
  if (nodes.length === clusterSize && clusterSize > 2) return 'every node'
  return nodes.length > maxNamedNodes ? pluralize(nodes.length, 'node') : formatList(nodes)
}
