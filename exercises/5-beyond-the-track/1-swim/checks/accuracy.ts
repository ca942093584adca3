import { type Finding, fail, getMemberHistory, holds, type MembershipEntry, type Run, step } from '#checks'
import { describeChange, findCrash, findRefutation, getAllChanges } from './history.ts'

// An observer is the node that owns a membership list. A finding's `value` selects the member to show in the chart.

/** The first drop where neither the observer nor the member had crashed. */
export function findFalseDrop(run: Run): MembershipEntry | undefined {
  const crash = findCrash(run)
  return getAllChanges(run).find(
    ({ state, observer, member, at }) =>
      state === 'dropped' &&
      (crash === undefined || at < crash.at || ![observer, member].includes(crash.node)),
  )
}

export function checkNoFalseDrops(run: Run): Finding {
  const drop = findFalseDrop(run)
  if (drop === undefined) return holds
  const { member, observer, incarnation, at } = drop
  const pauses = run.trace.events
    .filter((event) => event.kind === 'pause' || event.kind === 'resume')
    .filter((event) => event.node === member && event.at <= at)
  const suspicion = getMemberHistory(run, member).findLast(
    (entry) => entry.observer === observer && entry.state === 'suspect' && entry.at <= at,
  )
  const refutation = findRefutation(run, member, incarnation)
  return fail({
    reason: 'live-member-dropped',
    message: `${observer} dropped ${member}, which hadn't crashed.`,
    at,
    value: member,
    steps: [
      ...pauses.map(step.fault),
      suspicion && describeChange(run, suspicion),
      refutation && describeChange(run, refutation),
      step.cause(describeChange(run, drop)),
    ],
  })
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
      drops[0]?.reason === 'cut',
  )
  return { suspicion, lost }
}

export function checkNoFalseSuspicions(run: Run): Finding {
  const { suspicion, lost } = findFirstSuspicion(run) ?? {}
  if (suspicion === undefined) return holds
  const { member, observer, state, at } = suspicion
  return fail({
    reason: 'reachable-member-suspected',
    message: `${observer} ${state === 'suspect' ? 'suspected' : state} ${member}, although ${member} was running and other nodes could reach it.`,
    at,
    value: member,
    steps: [lost && step.sent(lost), describeChange(run, suspicion)],
  })
}

/** The first entry whose incarnation is higher than the member's own. */
export function findForgedIncarnation(run: Run): MembershipEntry | undefined {
  return getAllChanges(run).find(
    ({ member, incarnation, at }) =>
      incarnation > 0 && (findRefutation(run, member, incarnation - 1)?.at ?? Number.POSITIVE_INFINITY) > at,
  )
}

export function checkIncarnations(run: Run): Finding {
  const entry = findForgedIncarnation(run)
  if (entry === undefined) return holds
  const { member, observer, incarnation, at } = entry
  return fail({
    reason: 'incarnation-raised-by-peer',
    message: `${observer} listed ${member} with incarnation ${incarnation} before ${member} did. Only a node itself may raise its incarnation.`,
    at,
    value: member,
    steps: [describeChange(run, entry)],
  })
}
