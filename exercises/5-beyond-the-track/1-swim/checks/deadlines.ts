import {
  type Finding,
  formatList,
  formatTime,
  getMemberHistory,
  holds,
  type MembershipEntry,
  membershipEntryAt,
  type Run,
} from '#checks'
import { backWithinMs, droppedWithinMs, togetherWithinMs } from '../bounds.ts'
import { crashOf, survivors, told } from './history.ts'

export function dropsTheCrashed(run: Run): Finding {
  const crash = crashOf(run)
  if (crash === undefined) return holds
  const since = `${crash.node} crashed at ${formatTime(crash.at)}`
  return everyList(run, crash.node, 'off', since, crash.at + droppedWithinMs, crash.restartAt)
}

export function dropsTogether(run: Run): Finding {
  const crash = crashOf(run)
  const first =
    crash && getMemberHistory(run, crash.node).find(({ state, at }) => state === 'dropped' && at >= crash.at)
  if (crash === undefined || first === undefined)
    return { kind: 'idle', why: 'Not judged: nobody dropped the crashed node.' }
  const since = `${crash.node} was first dropped by ${first.observer} at ${formatTime(first.at)}`
  return everyList(run, crash.node, 'off', since, first.at + togetherWithinMs, crash.restartAt)
}

export function listsTheReturned(run: Run): Finding {
  const crash = crashOf(run)
  if (crash?.restartAt === undefined) return holds
  return everyList(
    run,
    crash.node,
    'on',
    `${crash.node} came back at ${formatTime(crash.restartAt)}`,
    crash.restartAt + backWithinMs,
  )
}

/** The member is on, or off, the list of every other node for all of this time. */
function everyList(
  run: Run,
  member: string,
  wanted: 'on' | 'off',
  since: string,
  from: number,
  to = run.trace.plan.until,
): Finding {
  if (from >= to) return holds
  const beliefs = getMemberHistory(run, member)
  const isWrong = ({ state }: MembershipEntry) => (state === 'dropped') === (wanted === 'on')
  const late = survivors(run)
    .flatMap((holder) => membershipEntryAt(beliefs, holder, from) ?? [])
    .filter(isWrong)
  const first = late[0] ?? beliefs.find((one) => from < one.at && one.at < to && isWrong(one))
  if (first === undefined) return holds
  const at = Math.max(from, first.at)
  const who = late.length === 0 ? first.observer : formatList(late.map(({ observer }) => observer))
  const own = wanted === 'on' ? membershipEntryAt(beliefs, member, at) : undefined
  return {
    kind: 'fails',
    at,
    message: `${since} and should be ${wanted} every list from ${formatTime(from)} on, but ${who} ${wanted === 'on' ? "didn't list" : 'listed'} it at ${formatTime(at)}.`,
    chain: [
      first.at === 0
        ? `${first.observer} had not changed its entry for ${member} by ${formatTime(at)}.`
        : told(run, first),
      ...(own ? [`${member} had incarnation ${own.incarnation} on its own list at ${formatTime(at)}.`] : []),
    ],
  }
}
