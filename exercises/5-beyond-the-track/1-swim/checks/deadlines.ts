import { type Finding, holds } from '../../../../lib/check/finding.ts'
import { type Belief, beliefAt, beliefsAbout } from '../../../../lib/check/membership.ts'
import type { Run } from '../../../../lib/check/run.ts'
import { names, time } from '../../../../lib/check/words.ts'
import { backWithinMs, droppedWithinMs, togetherWithinMs } from '../bounds.ts'
import { crashOf, survivors, told } from './history.ts'

export function dropsTheCrashed(run: Run): Finding {
  const crash = crashOf(run)
  if (crash === undefined) return holds
  const since = `${crash.node} crashed at ${time(crash.at)}`
  return everyList(run, crash.node, 'off', since, crash.at + droppedWithinMs, crash.restartAt)
}

export function dropsTogether(run: Run): Finding {
  const crash = crashOf(run)
  const first =
    crash && beliefsAbout(run, crash.node).find(({ state, at }) => state === 'dropped' && at >= crash.at)
  if (crash === undefined || first === undefined)
    return { kind: 'idle', why: 'Not judged: nobody dropped the crashed node.' }
  const since = `${crash.node} was first dropped by ${first.holder} at ${time(first.at)}`
  return everyList(run, crash.node, 'off', since, first.at + togetherWithinMs, crash.restartAt)
}

export function listsTheReturned(run: Run): Finding {
  const crash = crashOf(run)
  if (crash?.restartAt === undefined) return holds
  return everyList(
    run,
    crash.node,
    'on',
    `${crash.node} came back at ${time(crash.restartAt)}`,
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
  const beliefs = beliefsAbout(run, member)
  const isWrong = ({ state }: Belief) => (state === 'dropped') === (wanted === 'on')
  const late = survivors(run)
    .flatMap((holder) => beliefAt(beliefs, holder, from) ?? [])
    .filter(isWrong)
  const first = late[0] ?? beliefs.find((one) => from < one.at && one.at < to && isWrong(one))
  if (first === undefined) return holds
  const at = Math.max(from, first.at)
  const who = late.length === 0 ? first.holder : names(late.map(({ holder }) => holder))
  const own = wanted === 'on' ? beliefAt(beliefs, member, at) : undefined
  return {
    kind: 'fails',
    at,
    message: `${since} and should be ${wanted} every list from ${time(from)} on, but ${who} ${wanted === 'on' ? "didn't list" : 'listed'} it at ${time(at)}.`,
    chain: [
      first.at === 0
        ? `${first.holder} had not changed its entry for ${member} by ${time(at)}.`
        : told(run, first),
      ...(own ? [`${member} had incarnation ${own.incarnation} on its own list at ${time(at)}.`] : []),
    ],
  }
}
