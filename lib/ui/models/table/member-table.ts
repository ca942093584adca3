import { formatExactTime } from '../../../common/format.ts'
import { getMemberHistory } from '../../../grading/checks/membership.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { healthAt, listRunningNodes } from '../cluster/propagation.ts'
import { listMemberEvents } from './column-history.ts'
import type { CellMark, MarkedColumn, PropagationCell, ReplicaTable, TableCursor } from './table-model.ts'

/** For SWIM: each node's view of each member. It follows the selected member, or else the first faulty one. */
export function buildMemberModel(
  network: NetworkView,
  { at, member: selected, failure }: TableCursor,
): ReplicaTable {
  const { propagation, trace } = network
  const { nodes } = propagation
  const [firstFaulty] = propagation.health.keys()
  const isDown = (node: string) => healthAt(propagation, node, at) === 'down'
  const { dropWithinMs = Infinity, rejoinWithinMs = Infinity } = trace.plan.expects ?? {}
  const views = nodes.map((member) => {
    const past = getMemberHistory(network, member).filter((entry) => entry.at <= at)
    return new Map(past.map((entry) => [entry.observer, entry]))
  })
  const getEntry = (node: string, column: number) => views[column]?.get(node)
  /** When the node last crashed or restarted. */
  const findOutage = (node: string) =>
    propagation.health
      .get(node)
      ?.findLast(
        (change, index, all) =>
          change.at <= at && (change.state === 'down' || all[index - 1]?.state === 'down'),
      )?.at
  const isUpToDate = (node: string, column: number) =>
    getEntry(node, column)?.state === (isDown(nodes[column] ?? '') ? 'dropped' : 'alive')

  function findMark(node: string, column: number): CellMark | undefined {
    const entry = getEntry(node, column)
    if (entry === undefined || isUpToDate(node, column)) return undefined
    const { member, state } = entry
    const isNamed = failure?.result.value === member && failure.result.nodes?.includes(node)
    const outageAt = findOutage(member)
    // A node that restarts gets as long to catch up as the others had.
    const since = Math.max(outageAt ?? 0, findOutage(node) ?? 0)
    if (isDown(member)) {
      const isOverdue = at >= since + dropWithinMs
      if (state === 'alive') return isNamed || isOverdue ? 'wrongly alive' : undefined
      return isOverdue ? 'still listed' : undefined
    }
    if (state !== 'dropped') return isNamed ? 'wrongly suspected' : undefined
    return outageAt === undefined || (node !== member && at >= since + rejoinWithinMs)
      ? 'wrongly removed'
      : undefined
  }

  function describeMark({ column, mark }: MarkedColumn, where: string): string {
    if (mark === 'wrongly alive' || mark === 'still listed')
      return `${nodes[column]} crashed, but is still listed by ${where}`
    return `${nodes[column]} is alive, but ${mark === 'wrongly removed' ? "isn't listed" : 'is suspected'} by ${where}`
  }

  function getCell(node: string, column: number): PropagationCell {
    if (isDown(node)) return { state: 'down' }
    const entry = getEntry(node, column)
    if (entry === undefined) return { state: 'absent' }
    const state = entry.state === 'alive' || entry.state === 'suspect' ? entry.state : 'removed'
    const incarnation = entry.incarnation > 0 ? String(entry.incarnation) : ''
    const isCorrect = isUpToDate(node, column)
    return {
      state: findMark(node, column) ?? (isCorrect || state === 'suspect' ? state : 'stale'),
      isCorrect,
      text: `${state} ${incarnation}`.trimEnd(),
      shortText: incarnation,
      // The initial membership list isn't a change.
      ...(entry.at > 0 && { changedAt: entry.at }),
    }
  }

  function describeCell(node: string, column: number): string {
    if (isDown(node)) return `${node} is down.`
    const entry = getEntry(node, column)
    if (entry === undefined) return 'not in the membership list.'
    const cause = trace.events[entry.cause ?? -1]
    const source = cause?.kind === 'deliver' ? `, learned from ${cause.src}` : ''
    const state = entry.state === 'dropped' ? 'removed' : sanitize(entry.state)
    const health = healthAt(propagation, entry.member, at)
    const actual = state === 'alive' && health === 'up' ? '' : ` ${entry.member} is ${health}.`
    return `${state} since ${formatExactTime(entry.at)} (incarnation ${entry.incarnation})${source}.${actual}`
  }

  const live = listRunningNodes(propagation, at)
  const accurate = live.filter((node) =>
    nodes.every((member, column) => member === node || isUpToDate(node, column)),
  )
  return {
    noun: 'member',
    columns: nodes.map((label) => {
      const digits = getMemberHistory(network, label).reduce(
        (max, { incarnation }) => Math.max(max, String(incarnation).length),
        1,
      )
      return { label, textWidth: 'suspect '.length + digits, shortTextWidth: digits }
    }),
    focusColumn: Math.max(0, nodes.indexOf(selected ?? firstFaulty ?? '')),
    summary: `Accurate views: ${accurate.length} of ${pluralize(live.length, 'live node')}`,
    listEvents: (column) => listMemberEvents(network, nodes[column] ?? ''),
    writtenColumns: [...nodes.keys()],
    totals: { row: 'accurate', column: 'accurate' },
    describeExpected: (column) => (isDown(nodes[column] ?? '') ? 'gone' : 'alive'),
    findMark,
    describeMark,
    isUpToDate,
    getCell,
    describeCell,
  }
}
