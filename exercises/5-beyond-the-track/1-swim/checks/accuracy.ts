import {
  type Finding,
  fail,
  formatTime,
  getMemberHistory,
  holds,
  type MembershipEntry,
  type Run,
  step,
} from '#checks'
import { suspicionMs } from '../bounds.ts'
import { describeChange, findRefutation, getAllChanges, getCrashes } from './history.ts'

// An observer is the node that owns a membership list. A finding's `value` selects the member to show in the chart.

export function checkNoFalseDrops(run: Run): Finding {
  const drop = getAllChanges(run).find(
    ({ state, member, at }) =>
      state === 'dropped' && !getCrashes(run).some((crash) => crash.node === member && crash.at <= at),
  )
  if (drop === undefined) return holds
  const { member, observer, at } = drop
  // The window includes any earlier suspicion whose timer could have caused the drop.
  const recent = getMemberHistory(run, member).filter(
    (entry) =>
      entry.observer === observer && entry.event.id < drop.event.id && entry.at >= at - 1.5 * suspicionMs,
  )
  const suspicion = recent.findLast(({ state }) => state === 'suspect')
  const since = (recent.find(({ state }) => state === 'suspect')?.at ?? at) - suspicionMs / 2
  const pauses = run.trace.events
    .filter((event) => event.kind === 'pause' || event.kind === 'resume')
    .filter((event) => event.node === member && since <= event.at && event.at <= at)
  const refutation = suspicion && findRefutation(run, member, suspicion.incarnation)
  return fail({
    reason: 'live-member-dropped',
    message: `${observer} dropped ${member}, which hadn't crashed. ${describeStateBefore(drop, suspicion)}`,
    value: member,
    steps: [
      ...pauses.map(step.fault),
      refutation && refutation.at <= at && describeChange(run, refutation),
      ...recent.filter((entry) => entry.at > Math.max(0, since)).map((entry) => describeChange(run, entry)),
      step.cause(describeChange(run, drop)),
    ],
  })
}

function describeStateBefore(drop: MembershipEntry, suspicion: MembershipEntry | undefined): string {
  const { member, at, incarnation, event } = drop
  const held = `${member} as ${event.record?.state} with incarnation ${incarnation}`
  if (suspicion === undefined || event.record?.state !== 'suspect')
    return `It ${suspicion && suspicion.incarnation < incarnation ? 'already had the refutation, and ' : ''}listed ${held}.`
  const isEarly = at - suspicion.at < suspicionMs
  return `It had listed ${held} for ${formatTime(at - suspicion.at)}${isEarly ? ', but a suspect has 10 s to refute the suspicion' : ''}.`
}

/** The first entry that isn't "alive", and the observer's last message to that member that a partition dropped. */
export function findFirstSuspicion(run: Run) {
  const suspicion = getAllChanges(run).find(({ state }) => state !== 'alive')
  if (suspicion === undefined) return undefined
  const lost = run.index.serverMessages.findLast(
    ({ event, drops }) =>
      event.src === suspicion.observer &&
      event.dest === suspicion.member &&
      event.at < suspicion.at &&
      drops[0]?.reason === 'partition',
  )
  return { suspicion, lost }
}

export function checkNoFalseSuspicions(run: Run): Finding {
  const { suspicion, lost } = findFirstSuspicion(run) ?? {}
  if (suspicion === undefined) return holds
  const { member, observer, state } = suspicion
  return fail({
    reason: 'reachable-member-suspected',
    message: `${observer} ${state === 'suspect' ? 'suspected' : state} ${member}, although ${member} was running and other nodes could reach it.`,
    value: member,
    steps: [lost && step.sent(lost), describeChange(run, suspicion)],
  })
}
