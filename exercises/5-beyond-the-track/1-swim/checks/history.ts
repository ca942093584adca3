import { type Belief, beliefsAbout } from '../../../../lib/check/membership.ts'
import { onceARun } from '../../../../lib/check/once-a-run.ts'
import type { Run } from '../../../../lib/check/run.ts'
import { aType, time } from '../../../../lib/check/words.ts'
import type { Json } from '../../../../lib/protocol/message.ts'
import { carries, type Sent } from '../../../../lib/trace/facts.ts'

/** No graded scenario has more than one. */
export function crashOf({ trace }: Run) {
  return trace.plan.faults.find((fault) => fault.kind === 'crash')
}

/** The nodes that never crash. */
export function survivors(run: Run): string[] {
  return run.trace.plan.nodes.filter((node) => node !== crashOf(run)?.node)
}

/** All changes to all lists, in order. */
export const allBeliefs = onceARun((run) =>
  run.trace.plan.nodes.flatMap((member) => beliefsAbout(run, member)).sort((one, two) => one.at - two.at),
)

/** When a node first showed a higher incarnation of its own than this. */
export function denialOf(run: Run, node: string, above: number): Belief | undefined {
  return beliefsAbout(run, node).find(({ holder, incarnation }) => holder === node && incarnation > above)
}

/** The message that changed a list, if a message did. */
export function messageBehind({ trace, facts }: Run, { cause }: Belief): Sent | undefined {
  const event = trace.events[cause ?? -1]
  return event?.kind === 'deliver' ? facts.sent[event.message] : undefined
}

/** A change to a list as a step of an explanation. */
export function told(run: Run, belief: Belief): string {
  const { holder, member, state, incarnation, at } = belief
  const message = messageBehind(run, belief)?.event
  const why = message === undefined ? 'on a timer' : `on ${aType(message.body.type)} from ${message.src}`
  const whom = member === holder ? 'itself' : member
  const what =
    state === 'dropped' ? `dropped ${whom}` : `listed ${whom} as ${state} with incarnation ${incarnation}`
  return `${holder} ${what} at ${time(at)}, ${why}.`
}

/** Whether a message has the word beside the node's name. Formats are free, so "no" proves nothing. */
export function says(
  part: Json | Sent['event']['body'] | undefined,
  node: string,
  word: string | number,
): boolean {
  if (typeof part !== 'object' || part === null) return false
  const items = Object.values(part)
  if (items.includes(node) && items.includes(word)) return true
  return Object.entries(part).some(
    ([key, item]) => (key === node && carries(item, word)) || says(item, node, word),
  )
}
