import {
  formatType,
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
  memoizePerRun,
  type Run,
  type Step,
  step,
  type Violation,
} from '#checks'
import { containsValue, type Json, type SentMessage } from '#trace'

export function getCrashes({ trace }: Run) {
  return trace.plan.faults.filter((fault) => fault.kind === 'crash')
}

/** The entry that a finding is about: the last step's node is the observer, and the finding's value is the member. */
export function findFailingEntry(run: Run, finding: Violation | undefined, reason: string) {
  if (finding?.reason !== reason) return undefined
  const history = getMemberHistory(run, String(finding.value))
  return membershipEntryAt(history, finding.steps.at(-1)?.node ?? '', finding.at)
}

/** Every change to any membership list, in time order. */
export const getAllChanges = memoizePerRun((run) =>
  run.trace.plan.nodes.flatMap((member) => getMemberHistory(run, member)).sort((a, b) => a.at - b.at),
)

/** The first time that `node` raised its own incarnation past `above`. */
export function findRefutation(run: Run, node: string, above: number): MembershipEntry | undefined {
  return getMemberHistory(run, node).find(
    ({ observer, incarnation }) => observer === node && incarnation > above,
  )
}

export function findTriggerMessage(
  { trace, index }: Run,
  { cause }: MembershipEntry,
): SentMessage | undefined {
  const event = trace.events[cause ?? -1]
  return event?.kind === 'deliver' ? index.sent[event.message] : undefined
}

export function getDeliveries({ index }: Run) {
  return index.serverMessages.flatMap(({ event, deliveries }) =>
    deliveries.map((delivery) => ({ ...event, delivery })),
  )
}

export function getTimerSends({ trace, index }: Run, node: string | undefined) {
  const sends = index.serverMessages.map(({ event }) => event)
  return sends.filter(({ src, cause }) => src === node && trace.events[cause ?? -1]?.kind !== 'deliver')
}

export function describeChange(run: Run, entry: MembershipEntry): Step {
  const { observer, member, state, incarnation, event } = entry
  const message = findTriggerMessage(run, entry)?.event
  const trigger = message === undefined ? '' : ` after ${formatType(message.body.type)} from ${message.src}`
  const target = member === observer ? 'itself' : member
  const action =
    state === 'dropped' ? `dropped ${target}` : `listed ${target} as ${state} with incarnation ${incarnation}`
  return step.event(event, `${observer} ${action}${trigger}.`)
}

/** Whether a message pairs `node` with `value`. Programs choose their own formats, so this can miss a match. */
export function mentionsPair(
  json: Json | SentMessage['event']['body'] | undefined,
  node: string,
  value: string | number,
): boolean {
  if (typeof json !== 'object' || json === null) return false
  const items = Object.values(json)
  if (items.includes(node) && items.includes(value)) return true
  return Object.entries(json).some(
    ([key, item]) => (key === node && containsValue(item, value)) || mentionsPair(item, node, value),
  )
}
