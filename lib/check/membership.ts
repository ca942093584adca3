import type { EventOf } from '../trace/event.ts'
import { onceARun } from './once-a-run.ts'
import type { Run } from './run.ts'

/** What `holder`'s list says of `member` from `at` (ms) on. A member that left the list is "dropped". */
export type Belief = {
  at: number
  holder: string
  member: string
  state: string
  incarnation: number
  /** The event that changed the list. */
  cause: number | undefined
}

/** Reads a record that was observed by the columns node, state and incarnation. */
export function beliefIn({ at, node, value, cause }: EventOf<'learn' | 'forget' | 'repeat'>): Belief {
  const [member = '', state = '', incarnation] = String(value).split(' ')
  return { at, holder: node, member, state, incarnation: Number(incarnation), cause }
}

/** Every change to any node's entry for this member, in order. */
export function beliefsAbout(run: Run, member: string): Belief[] {
  return beliefsByMember(run).get(member) ?? []
}

/** The last of one member's changes on this node's list by then. */
export function beliefAt(beliefs: Belief[], holder: string, at: number): Belief | undefined {
  return beliefs.findLast((belief) => belief.holder === holder && belief.at <= at)
}

const beliefsByMember = onceARun(({ trace }) => {
  const beliefs = new Map(trace.plan.nodes.map((node): [string, Belief[]] => [node, []]))
  const latest = new Map<string, unknown>()
  for (const event of trace.events) {
    if (event.kind !== 'learn' && event.kind !== 'forget') continue
    const belief = beliefIn(event)
    const pair = `${belief.holder} ${belief.member}`
    if (event.kind === 'learn') latest.set(pair, event.value)
    // The observer reports a new record before it reports that the old one is gone.
    else if (latest.get(pair) === event.value) belief.state = 'dropped'
    else continue
    beliefs.get(belief.member)?.push(belief)
  }
  return beliefs
})
