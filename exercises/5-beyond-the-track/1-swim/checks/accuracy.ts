import {
  type Finding,
  formatTime,
  formatType,
  getMemberHistory,
  holds,
  type MembershipEntry,
  type Run,
} from '#checks'
import { allBeliefs, crashOf, denialOf, told } from './history.ts'

// A message names the member first: the chart of the run is about the first node named.

/** The first drop in which neither of the two nodes had ever crashed. */
export function wrongDrop(run: Run): MembershipEntry | undefined {
  const crash = crashOf(run)
  return allBeliefs(run).find(
    ({ state, observer, member, at }) =>
      state === 'dropped' &&
      (crash === undefined || at < crash.at || ![observer, member].includes(crash.node)),
  )
}

export function keepsTheLiving(run: Run): Finding {
  const drop = wrongDrop(run)
  if (drop === undefined) return holds
  const { member, observer, incarnation, at } = drop
  const stalls = run.trace.plan.faults.flatMap((fault) =>
    fault.kind === 'pause' && fault.node === member && fault.from <= at
      ? [`${member} stalled for ${formatTime(fault.to - fault.from)} at ${formatTime(fault.from)}.`]
      : [],
  )
  const suspicion = getMemberHistory(run, member).findLast(
    (one) => one.observer === observer && one.state === 'suspect' && one.at <= at,
  )
  const steps = [suspicion, denialOf(run, member, incarnation), drop].filter((step) => step !== undefined)
  return {
    kind: 'fails',
    at,
    message: `${member} had not crashed, but ${observer} dropped it at ${formatTime(at)}.`,
    chain: [...stalls, ...steps.sort((one, two) => one.at - two.at).map((step) => told(run, step))],
  }
}

/** The first entry that isn't "alive", and the last message between the two that was lost before it. */
export function firstDoubt(run: Run) {
  const doubt = allBeliefs(run).find(({ state }) => state !== 'alive')
  if (doubt === undefined) return undefined
  const lost = run.index.serverMessages.findLast(
    ({ event, drops }) =>
      event.src === doubt.observer &&
      event.dest === doubt.member &&
      event.at < doubt.at &&
      drops[0]?.reason === 'cut',
  )
  return { doubt, lost: lost?.event }
}

export function suspectsNobody(run: Run): Finding {
  const { doubt, lost } = firstDoubt(run) ?? {}
  if (doubt === undefined) return holds
  const { member, observer, state, at } = doubt
  return {
    kind: 'fails',
    at,
    message: `${member} was running and others could reach it, but ${observer} ${state === 'suspect' ? 'suspected' : state} it at ${formatTime(at)}.`,
    chain: [
      ...(lost
        ? [
            `${observer} sent ${formatType(lost.body.type)} to ${member} at ${formatTime(lost.at)}, over the link that is cut.`,
          ]
        : []),
      told(run, doubt),
    ],
  }
}

/** The first entry with a number that its member hadn't reached. */
export function madeUpNumber(run: Run): MembershipEntry | undefined {
  return allBeliefs(run).find(
    ({ member, incarnation, at }) =>
      incarnation > 0 && (denialOf(run, member, incarnation - 1)?.at ?? Number.POSITIVE_INFINITY) > at,
  )
}

export function onlyOwnersRaise(run: Run): Finding {
  const belief = madeUpNumber(run)
  if (belief === undefined) return holds
  const { member, observer, incarnation, at } = belief
  return {
    kind: 'fails',
    at,
    message: `${member} had not reached incarnation ${incarnation} on its own list, but ${observer} listed it with that at ${formatTime(at)}.`,
    chain: [told(run, belief)],
  }
}
