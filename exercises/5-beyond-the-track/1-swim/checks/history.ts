import {
  formatTime,
  formatType,
  getMemberHistory,
  type MembershipEntry,
  memoizePerRun,
  type Run,
} from '#checks'
import { containsValue, type Json, type SentMessage } from '#trace'

/** No graded scenario has more than one. */
export function crashOf({ trace }: Run) {
  return trace.plan.faults.find((fault) => fault.kind === 'crash')
}

/** The nodes that never crash. */
export function survivors(run: Run): string[] {
  return run.trace.plan.nodes.filter((node) => node !== crashOf(run)?.node)
}

/** All changes to all lists, in order. */
export const allBeliefs = memoizePerRun((run) =>
  run.trace.plan.nodes.flatMap((member) => getMemberHistory(run, member)).sort((one, two) => one.at - two.at),
)

/** When a node first showed a higher incarnation of its own than this. */
export function denialOf(run: Run, node: string, above: number): MembershipEntry | undefined {
  return getMemberHistory(run, node).find(
    ({ observer, incarnation }) => observer === node && incarnation > above,
  )
}

/** The message that changed a list, if a message did. */
export function messageBehind({ trace, index }: Run, { cause }: MembershipEntry): SentMessage | undefined {
  const event = trace.events[cause ?? -1]
  return event?.kind === 'deliver' ? index.sent[event.message] : undefined
}

/** A change to a list as a step of an explanation. */
export function told(run: Run, belief: MembershipEntry): string {
  const { observer, member, state, incarnation, at } = belief
  const message = messageBehind(run, belief)?.event
  const why = message === undefined ? 'on a timer' : `on ${formatType(message.body.type)} from ${message.src}`
  const whom = member === observer ? 'itself' : member
  const what =
    state === 'dropped' ? `dropped ${whom}` : `listed ${whom} as ${state} with incarnation ${incarnation}`
  return `${observer} ${what} at ${formatTime(at)}, ${why}.`
}

/** Whether a message has the word beside the node's name. Formats are free, so "no" proves nothing. */
export function says(
  part: Json | SentMessage['event']['body'] | undefined,
  node: string,
  word: string | number,
): boolean {
  if (typeof part !== 'object' || part === null) return false
  const items = Object.values(part)
  if (items.includes(node) && items.includes(word)) return true
  return Object.entries(part).some(
    ([key, item]) => (key === node && containsValue(item, word)) || says(item, node, word),
  )
}
