import type { EventOf } from '../../simulator/trace/event.ts'
import { memoizePerRun } from './memoize-per-run.ts'
import type { Run } from './run.ts'

/** What `holder`'s list says of `member` from `at` (ms) on. A member that left the list is "dropped". */
export type MembershipEntry = {
  at: number
  observer: string
  member: string
  state: string
  incarnation: number
  /** The event that changed the list. */
  cause: number | undefined
}

/** Reads a record that was observed by the columns node, state and incarnation. */
export function parseMembershipEntry({
  at,
  node,
  value,
  cause,
}: EventOf<'learn' | 'forget' | 'repeat'>): MembershipEntry {
  const [member = '', state = '', incarnation] = String(value).split(' ')
  return { at, observer: node, member, state, incarnation: Number(incarnation), cause }
}

/** Every change to any node's entry for this member, in order. */
export function getMemberHistory(run: Run, member: string): MembershipEntry[] {
  return beliefsByMember(run).get(member) ?? []
}

/** The last of one member's changes on this node's list by then. */
export function membershipEntryAt(
  beliefs: MembershipEntry[],
  holder: string,
  at: number,
): MembershipEntry | undefined {
  return beliefs.findLast((belief) => belief.observer === holder && belief.at <= at)
}

const beliefsByMember = memoizePerRun(({ trace }) => {
  const beliefs = new Map(trace.plan.nodes.map((node): [string, MembershipEntry[]] => [node, []]))
  const latest = new Map<string, unknown>()
  for (const event of trace.events) {
    if (event.kind !== 'learn' && event.kind !== 'forget') continue
    const belief = parseMembershipEntry(event)
    const pair = `${belief.observer} ${belief.member}`
    if (event.kind === 'learn') latest.set(pair, event.value)
    // The observer reports a new record before it reports that the old one is gone.
    else if (latest.get(pair) === event.value) belief.state = 'dropped'
    else continue
    beliefs.get(belief.member)?.push(belief)
  }
  return beliefs
})
