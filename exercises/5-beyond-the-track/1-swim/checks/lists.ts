import {
  type Finding,
  formatTime,
  formatValue,
  getMemberHistory,
  holds,
  membershipEntryAt,
  parseMembershipEntry,
  type Run,
} from '#checks'

/** Every list could be read, has only well-formed entries, and began with everybody. */
export function listsAreSound(run: Run): Finding {
  const { events, plan } = run.trace
  let listed = new Map<string, number>()
  const doubled = new Map<string, Finding>()
  for (const event of events) {
    if (event.kind === 'unreadable') return wrong(event, event.problem)
    if (event.kind === 'crash')
      listed = new Map([...listed].filter(([pair]) => !pair.startsWith(`${event.node} `)))
    if (event.kind !== 'learn' && event.kind !== 'forget' && event.kind !== 'repeat') {
      // While one answer is reported, the new entry stands beside the old one. Afterwards it mustn't.
      for (const finding of doubled.values()) return finding
      continue
    }
    const { member, state, incarnation } = parseMembershipEntry(event)
    if (!plan.nodes.includes(member))
      return wrong(event, `the list has ${formatValue(member)}, which is not a node`)
    if (state !== 'alive' && state !== 'suspect')
      return wrong(
        event,
        `${member} is listed as ${formatValue(state)}. Only "alive" and "suspect" are listed; leave dropped nodes out`,
      )
    if (!Number.isInteger(incarnation))
      return wrong(event, `the incarnation of ${member} is not a whole number`)
    const pair = `${event.node} ${member}`
    const times = (listed.get(pair) ?? 0) + (event.kind === 'forget' ? -1 : 1)
    listed.set(pair, times)
    if (times > 1) doubled.set(pair, wrong(event, `${member} is listed twice`))
    else doubled.delete(pair)
  }
  // In real time a node that is down from the start is never asked.
  const started = plan.nodes.filter(
    (node) => !plan.faults.some((fault) => fault.kind === 'crash' && fault.node === node && fault.at === 0),
  )
  for (const member of plan.nodes) {
    const node = started.find(
      (holder) => membershipEntryAt(getMemberHistory(run, member), holder, 0) === undefined,
    )
    if (node !== undefined) return wrong({ node, at: 0 }, `the list lacks ${member}`)
  }
  return holds
}

function wrong({ node, at }: { node: string; at: number }, problem: string): Finding {
  return { kind: 'fails', at, message: `On ${node}, at ${formatTime(at)}: ${problem}.` }
}
