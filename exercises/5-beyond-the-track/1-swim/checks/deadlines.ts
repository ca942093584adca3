import {
  type Finding,
  fail,
  formatList,
  formatTime,
  getMemberHistory,
  holds,
  type MembershipEntry,
  membershipEntryAt,
  type Run,
  type Step,
  step,
} from '#checks'
import { disseminateWithinMs, dropWithinMs, rejoinWithinMs } from '../bounds.ts'
import { describeChange, findCrash, getSurvivors } from './history.ts'

export function checkCrashDetected(run: Run): Finding {
  const crash = findCrash(run)
  if (crash === undefined) return holds
  return checkAllLists(run, {
    reason: 'crashed-member-listed',
    member: crash.node,
    expected: 'dropped',
    trigger: describeLastEvent(run, 'crash', crash.node),
    from: crash.at + dropWithinMs,
    to: crash.restartAt,
  })
}

export function checkDropPropagated(run: Run): Finding {
  const crash = findCrash(run)
  const first =
    crash && getMemberHistory(run, crash.node).find(({ state, at }) => state === 'dropped' && at >= crash.at)
  if (crash === undefined || first === undefined)
    return { kind: 'skipped', skipReason: 'Not checked: no node dropped the crashed node.' }
  return checkAllLists(run, {
    reason: 'drop-not-propagated',
    member: crash.node,
    expected: 'dropped',
    trigger: describeChange(run, first),
    from: first.at + disseminateWithinMs,
    to: crash.restartAt,
  })
}

export function checkRejoin(run: Run): Finding {
  const crash = findCrash(run)
  if (crash?.restartAt === undefined) return holds
  return checkAllLists(run, {
    reason: 'restarted-member-missing',
    member: crash.node,
    expected: 'listed',
    trigger: describeLastEvent(run, 'start', crash.node),
    from: crash.restartAt + rejoinWithinMs,
  })
}

function describeLastEvent({ trace }: Run, kind: 'crash' | 'start', node: string): Step | undefined {
  const event = trace.events.findLast((event) => event.kind === kind && event.node === node)
  return event?.kind === kind ? step.fault(event) : undefined
}

/** After `trigger`, every other node must have `member` in the `expected` state between `from` and `to`. */
type Expectation = {
  reason: string
  member: string
  expected: 'listed' | 'dropped'
  trigger: Step | undefined
  from: number
  to?: number | undefined
}

function checkAllLists(run: Run, expectation: Expectation): Finding {
  const { reason, member, expected, trigger, from, to = run.trace.plan.until } = expectation
  if (from >= to) return holds
  const history = getMemberHistory(run, member)
  const isWrong = ({ state }: MembershipEntry) => (state === 'dropped') !== (expected === 'dropped')
  const late = getSurvivors(run)
    .flatMap((observer) => membershipEntryAt(history, observer, from) ?? [])
    .filter(isWrong)
  const first = late[0] ?? history.find((entry) => from < entry.at && entry.at < to && isWrong(entry))
  if (first === undefined) return holds
  const at = Math.max(from, first.at)
  const node = first.observer
  const observers = late.length === 0 ? node : formatList(late.map(({ observer }) => observer))
  const ownEntry = expected === 'listed' && membershipEntryAt(history, member, at)
  const problem = expected === 'listed' ? "didn't list" : 'still listed'
  return fail({
    reason,
    message: `${member} should be ${expected} by every node from ${formatTime(from)} on, but ${observers} ${problem} it.`,
    at,
    value: member,
    steps: [
      trigger,
      first.at > 0 && describeChange(run, first),
      ownEntry && step.note(at, `${member}'s own incarnation was ${ownEntry.incarnation}.`, { node: member }),
      step.missing(at, `${node} ${problem} ${member}.`, { node }),
    ],
  })
}
