import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { type IndexedTrace, memoizeFold } from './memoize-per-run.ts'

/** `observer`'s view of `member`, starting at `at`. The state is "dropped" once the member leaves the list. */
export type MembershipEntry = {
  at: number
  observer: string
  member: string
  state: string
  incarnation: number
  /** The `learn` or `forget` event that reported the change. */
  event: EventOf<'learn' | 'forget' | 'repeat'>
  /** The ID of the event that triggered the change. */
  cause: number | undefined
}

export function parseMembershipEntry(event: MembershipEntry['event']): MembershipEntry {
  const { node = '', state = '', incarnation } = event.record ?? {}
  return {
    at: event.at,
    observer: event.node,
    member: String(node),
    state: String(state),
    incarnation: Number(incarnation),
    event,
    cause: event.cause,
  }
}

/** Every change to any node's entry for this member, in order. */
export function getMemberHistory(run: IndexedTrace, member: string): MembershipEntry[] {
  return getHistoriesByMember(run).get(member) ?? []
}

/** The entry in a member's history that `observer` had at time `at`. */
export function membershipEntryAt(
  history: MembershipEntry[],
  observer: string,
  at: number,
): MembershipEntry | undefined {
  return history.findLast((entry) => entry.observer === observer && entry.at <= at)
}

const getHistoriesByMember = memoizeFold(({ trace }) => {
  const histories = new Map(trace.plan.nodes.map((node): [string, MembershipEntry[]] => [node, []]))
  const latest = new Map<string, unknown>()
  function append(event: TraceEvent): void {
    if (event.kind !== 'learn' && event.kind !== 'forget') return
    const entry = parseMembershipEntry(event)
    const pair = `${entry.observer} ${entry.member}`
    if (event.kind === 'learn') latest.set(pair, event.value)
    // An update appears as a `learn` and then a `forget`, so only forgetting the latest record is a removal.
    else if (latest.get(pair) === event.value) entry.state = 'dropped'
    else return
    histories.get(entry.member)?.push(entry)
  }
  return { append, read: () => histories }
})
