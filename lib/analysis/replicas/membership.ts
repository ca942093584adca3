import { pluralize } from '../../common/format.ts'
import { getMemberHistory, type MembershipEntry, membershipEntryAt } from '../../rules/checks/membership.ts'
import type { MembershipSpec } from '../../simulator/trace/replica-spec.ts'
import { healthAt, listRunningNodes } from '../propagation/propagation.ts'
import type { Mark, Moment, ReplicaItem, ReplicaModel } from './model.ts'
import { withoutJudgment } from './undecided.ts'

/** SWIM: each node's list must show the running members as alive, and omit those that crashed. */
export function createMembershipModel(spec: MembershipSpec): ReplicaModel {
  return {
    noun: 'member',
    detailLegend: '# incarnation',
    listItems: (moment) =>
      moment.network.propagation.nodes.map((member) => compareMember(member, spec, moment)),
    summarize(members, running) {
      const accurate = running.filter((_, index) =>
        members.every(({ replicas }) => replicas[index]?.isExpected),
      )
      return `${accurate.length} of ${pluralize(running.length, 'running node')} have an accurate list`
    },
  }
}

function compareMember(member: string, spec: MembershipSpec, { network, at }: Moment): ReplicaItem {
  const { propagation } = network
  const history = getMemberHistory(network, member)
  const isDown = healthAt(propagation, member, at) === 'down'
  /** When the node last crashed or restarted. */
  const findOutage = (node: string) =>
    propagation.health
      .get(node)
      ?.findLast(
        (change, index, all) =>
          change.at <= at && (change.state === 'down' || all[index - 1]?.state === 'down'),
      )?.at

  function findMark({ observer, state }: MembershipEntry): Mark | undefined {
    const outageAt = findOutage(member)
    // A node that restarts gets as long to catch up as the others had.
    const since = Math.max(outageAt ?? 0, findOutage(observer) ?? 0)
    if (isDown) {
      const isOverdue = at >= since + spec.dropWithinMs
      if (state === 'alive') return isOverdue ? 'wrongly alive' : undefined
      return isOverdue ? 'still listed' : undefined
    }
    if (state !== 'dropped') return undefined
    const isOverdue = observer !== member && at >= since + spec.rejoinWithinMs
    return outageAt === undefined || isOverdue ? 'wrongly removed' : undefined
  }

  // A playground can silence a node, which its peers can't tell from a crash.
  const isExcused =
    network.isLive &&
    network.trace.plan.faults.some((fault) => {
      if (fault.kind === 'crash') return false
      const from = 'at' in fault ? fault.at : fault.from
      return from <= at && at < ('to' in fault ? fault.to : from) + spec.rejoinWithinMs
    })

  /** A list need not include the node itself, which then counts as alive, in the incarnation that its peers list. */
  function getReading(node: string): string {
    const entry = membershipEntryAt(history, node, at)
    if (entry) return entry.state === 'dropped' ? '' : `${entry.state} ${entry.incarnation}`
    if (node !== member) return ''
    const [peer = node] = listRunningNodes(propagation, at).filter((other) => other !== node)
    return `alive ${membershipEntryAt(history, peer, at)?.incarnation}`
  }

  const item: ReplicaItem = {
    label: member,
    entries: [],
    exists: true,
    expected: isDown ? 'gone' : 'alive',
    width: 'alive'.length,
    read(node) {
      const entry = membershipEntryAt(history, node, at)
      const reading = getReading(node)
      if (entry === undefined) return { state: 'absent', isExpected: node === member, reading }
      const isExpected = entry.state === (isDown ? 'dropped' : 'alive')
      const listed = isDown ? 'stale' : 'present'
      return {
        state: entry.state === 'alive' ? listed : entry.state === 'suspect' ? 'suspect' : 'absent',
        isExpected,
        reading,
        mark: isExpected || isExcused ? undefined : findMark(entry),
        detail: entry.incarnation > 0 && entry.state !== 'dropped' ? `#${entry.incarnation}` : undefined,
      }
    },
    describeMark: (_mark, where) =>
      isDown
        ? `${member} crashed, but is still listed by ${where}`
        : `${member} is alive, but isn't listed by ${where}`,
  }
  const mayBeSilenced =
    isExcused && !isDown && listRunningNodes(propagation, at).some((node) => !item.read(node).isExpected)
  return mayBeSilenced ? withoutJudgment(item, { network, at }, false) : item
}
