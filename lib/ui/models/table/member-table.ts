import { formatExactTime } from '../../../common/format.ts'
import { getMemberHistory, membershipEntryAt } from '../../../grading/checks/membership.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { healthAt, listRunningNodes } from '../cluster/propagation.ts'
import { listMemberEvents } from './column-history.ts'
import type { PropagationCell, PropagationModel, TableCursor } from './table-model.ts'

/** For SWIM: each node's view of each member. It follows the selected member, or else the first faulty one. */
export function buildMemberModel(
  network: NetworkView,
  { at, member: selected }: TableCursor,
): PropagationModel {
  const { propagation, trace } = network
  const { nodes } = propagation
  const [firstFaulty] = propagation.health.keys()
  const isDown = (node: string) => healthAt(propagation, node, at) === 'down'
  const getEntry = (node: string, column: number) =>
    membershipEntryAt(getMemberHistory(network, nodes[column] ?? ''), node, at)

  function getCell(node: string, column: number): PropagationCell {
    if (isDown(node)) return { state: 'down' }
    const entry = getEntry(node, column)
    if (entry === undefined) return { state: 'absent' }
    const state = entry.state === 'alive' || entry.state === 'suspect' ? entry.state : 'removed'
    const incarnation = entry.incarnation > 0 ? String(entry.incarnation) : ''
    return {
      state,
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

  const isAlive = (node: string, column: number) => getCell(node, column).state === 'alive'
  const live = listRunningNodes(propagation, at)
  const accurate = live.filter((node) =>
    nodes.every((member, column) => member === node || isAlive(node, column) !== isDown(member)),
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
    caption: 'members as each node sees them (number: incarnation)',
    listEvents: (column) => listMemberEvents(network, nodes[column] ?? ''),
    totals: { row: 'alive', column: 'alive' },
    isUpToDate: isAlive,
    getCell,
    describeCell,
  }
}
