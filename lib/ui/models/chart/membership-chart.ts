import { pluralize } from '../../../common/format.ts'
import { getMemberHistory, membershipEntryAt } from '../../../grading/checks/membership.ts'
import type { NetworkView } from '../../../grading/cluster/network-view.ts'
import { healthAt } from '../../../grading/cluster/propagation.ts'
import { getChartEnd, type RunChart } from './chart-model.ts'

export const memberStates = ['alive', 'suspect', 'dropped']
/** Elsewhere on the screen, "dropped" describes a message. */
export const formatMemberState = (state: string) => (state === 'dropped' ? 'removed' : state)
/** Shown before the first change and after the last. */
const marginMs = 2000

/** Each node's view of `subject` over time. Undefined if no membership list was observed. */
export function createMembershipChart(
  network: NetworkView,
  subject: string,
  failedAt?: number,
): RunChart | undefined {
  const { propagation } = network
  const { nodes, end } = propagation
  const history = getMemberHistory(network, subject)
  if (history.length === 0) return undefined
  const changes = [...history.filter(({ at }) => at > 0), ...(propagation.health.get(subject) ?? [])].map(
    ({ at }) => at,
  )
  const times = changes.length === 0 ? [0, end] : [...changes, ...(failedAt === undefined ? [] : [failedAt])]
  const from = network.isLive ? 0 : Math.max(0, Math.min(...times) - marginMs)
  const to = network.isLive ? getChartEnd(network) : Math.min(end, Math.max(...times) + marginMs)
  const others = nodes.filter((node) => node !== subject)

  function summary(at: number): string {
    // The row of a node that is paused or down shows that instead of its view.
    const views = others
      .filter((node) => healthAt(propagation, node, at) === 'up')
      .map((node) => membershipEntryAt(history, node, at)?.state)
    const counts = memberStates
      .filter((state) => views.includes(state))
      .map((state) => `${views.filter((view) => view === state).length} ${formatMemberState(state)}`)
    return `${subject} as its running peers see it: ${counts.join(', ')}`
  }

  function listStates(node: string): [number, string][] {
    const entries = history.filter(({ observer }) => observer === node)
    const healthChanges = [node, subject].flatMap((member) => propagation.health.get(member) ?? [])
    const times = new Set([...entries, ...healthChanges].map(({ at }) => at))
    return [...times]
      .sort((a, b) => a - b)
      .map((at): [number, string] => {
        const health = healthAt(propagation, node, at)
        if (health !== 'up') return [at, health]
        const state = membershipEntryAt(entries, node, at)?.state ?? 'unknown'
        const isStale = state === 'alive' && healthAt(propagation, subject, at) === 'down'
        return [at, isStale ? 'stale' : formatMemberState(state)]
      })
      .filter(([, state], index, all) => state !== all[index - 1]?.[1])
  }

  return {
    kind: 'membership',
    subject,
    from,
    to,
    history,
    propagation,
    keyframes: [from, ...changes, to],
    summary,
    plot: () => ({
      kind: 'lanes',
      title: `Each node's view of ${subject}`,
      lanes: [subject, ...others].map((label) => ({ label, states: listStates(label) })),
    }),
    describeState: (at, node) => describeMembers(network, node, at),
  }
}

function describeMembers(network: NetworkView, node: string, at: number): string {
  const { propagation } = network
  if (healthAt(propagation, node, at) === 'down') return ''
  const entries = propagation.nodes.flatMap(
    (member) => membershipEntryAt(getMemberHistory(network, member), node, at) ?? [],
  )
  const changed = entries
    .filter(({ state, incarnation }) => state !== 'alive' || incarnation !== 0)
    .map(
      ({ member, state, incarnation }) =>
        `${member} ${formatMemberState(state)} (incarnation ${incarnation})`,
    )
  const rest = entries.length - changed.length
  const alive = changed.length > 0 ? `${rest} more alive` : `${pluralize(rest, 'member')} alive`
  return [...changed, ...(rest > 0 ? [alive] : [])].join(', ')
}
