import {
  type Finding,
  fail,
  formatValue,
  getMemberHistory,
  holds,
  membershipEntryAt,
  parseMembershipEntry,
  type Run,
  step,
} from '#checks'
import type { TraceEvent } from '#trace'

/** Every membership list must be readable and well formed, and must initially contain all nodes. */
export function checkMembershipLists(run: Run): Finding {
  const { events, plan } = run.trace
  const countsByObserver = new Map<string, Map<string, number>>()
  const duplicates = new Map<string, Finding>()
  for (const event of events) {
    if (event.kind === 'unreadable') return failAt(event, 'unreadable-state', event.problem)
    if (event.kind === 'crash') countsByObserver.delete(event.node)
    if (event.kind !== 'learn' && event.kind !== 'forget' && event.kind !== 'repeat') {
      // An update is a `learn` followed by a `forget`, so a duplicate counts only if it outlasts those events.
      for (const finding of duplicates.values()) return finding
      continue
    }
    const { member, state, incarnation } = parseMembershipEntry(event)
    if (!plan.nodes.includes(member))
      return failAt(event, 'unknown-member', `${formatValue(member)} is not a node`)
    if (state !== 'alive' && state !== 'suspect')
      return failAt(
        event,
        'invalid-member-state',
        `${member} is ${formatValue(state)}. Use "alive" or "suspect", and omit dropped nodes`,
      )
    if (!Number.isInteger(incarnation))
      return failAt(event, 'invalid-incarnation', `${member}'s incarnation is not an integer`)
    const pair = `${event.node} ${member}`
    const counts = countsByObserver.get(event.node) ?? new Map<string, number>()
    const count = (counts.get(member) ?? 0) + (event.kind === 'forget' ? -1 : 1)
    countsByObserver.set(event.node, counts.set(member, count))
    if (count > 1)
      duplicates.set(pair, {
        ...failAt(event, 'duplicate-member', `${member} is listed twice`),
        value: member,
      })
    else duplicates.delete(pair)
  }
  for (const member of plan.nodes) {
    const node = plan.nodes.find(
      (observer) => membershipEntryAt(getMemberHistory(run, member), observer, 0) === undefined,
    )
    if (node === undefined) continue
    return fail({
      reason: 'initial-member-missing',
      message: `${node}'s membership list should start with every node.`,
      value: member,
      steps: [step.missing(0, `${node} didn't list ${member}.`, { node })],
    })
  }
  return holds
}

function failAt(event: TraceEvent & { node: string }, reason: string, problem: string) {
  return fail({
    reason,
    message: `${event.node}'s membership list is invalid: ${problem}.`,
    steps: [step.event(event, `The workbench read ${event.node}'s list.`)],
  })
}
