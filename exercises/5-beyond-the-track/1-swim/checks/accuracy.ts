import { type Finding, holds } from '../../../../lib/check/finding.ts'
import { type Belief, beliefsAbout } from '../../../../lib/check/membership.ts'
import type { Run } from '../../../../lib/check/run.ts'
import { aType, time } from '../../../../lib/check/words.ts'
import { allBeliefs, crashOf, denialOf, told } from './history.ts'

// A message names the member first: the chart of the run is about the first node named.

/** The first drop in which neither of the two nodes had ever crashed. */
export function wrongDrop(run: Run): Belief | undefined {
  const crash = crashOf(run)
  return allBeliefs(run).find(
    ({ state, holder, member, at }) =>
      state === 'dropped' && (crash === undefined || at < crash.at || ![holder, member].includes(crash.node)),
  )
}

export function keepsTheLiving(run: Run): Finding {
  const drop = wrongDrop(run)
  if (drop === undefined) return holds
  const { member, holder, incarnation, at } = drop
  const stalls = run.trace.plan.faults.flatMap((fault) =>
    fault.kind === 'pause' && fault.node === member && fault.from <= at
      ? [`${member} stalled for ${time(fault.to - fault.from)} at ${time(fault.from)}.`]
      : [],
  )
  const suspicion = beliefsAbout(run, member).findLast(
    (one) => one.holder === holder && one.state === 'suspect' && one.at <= at,
  )
  const steps = [suspicion, denialOf(run, member, incarnation), drop].filter((step) => step !== undefined)
  return {
    kind: 'fails',
    at,
    message: `${member} had not crashed, but ${holder} dropped it at ${time(at)}.`,
    chain: [...stalls, ...steps.sort((one, two) => one.at - two.at).map((step) => told(run, step))],
  }
}

/** The first entry that isn't "alive", and the last message between the two that was lost before it. */
export function firstDoubt(run: Run) {
  const doubt = allBeliefs(run).find(({ state }) => state !== 'alive')
  if (doubt === undefined) return undefined
  const lost = run.facts.serverMessages.findLast(
    ({ event, drops }) =>
      event.src === doubt.holder &&
      event.dest === doubt.member &&
      event.at < doubt.at &&
      drops[0]?.reason === 'cut',
  )
  return { doubt, lost: lost?.event }
}

export function suspectsNobody(run: Run): Finding {
  const { doubt, lost } = firstDoubt(run) ?? {}
  if (doubt === undefined) return holds
  const { member, holder, state, at } = doubt
  return {
    kind: 'fails',
    at,
    message: `${member} was running and others could reach it, but ${holder} ${state === 'suspect' ? 'suspected' : state} it at ${time(at)}.`,
    chain: [
      ...(lost
        ? [
            `${holder} sent ${aType(lost.body.type)} to ${member} at ${time(lost.at)}, over the link that is cut.`,
          ]
        : []),
      told(run, doubt),
    ],
  }
}

/** The first entry with a number that its member hadn't reached. */
export function madeUpNumber(run: Run): Belief | undefined {
  return allBeliefs(run).find(
    ({ member, incarnation, at }) =>
      incarnation > 0 && (denialOf(run, member, incarnation - 1)?.at ?? Number.POSITIVE_INFINITY) > at,
  )
}

export function onlyOwnersRaise(run: Run): Finding {
  const belief = madeUpNumber(run)
  if (belief === undefined) return holds
  const { member, holder, incarnation, at } = belief
  return {
    kind: 'fails',
    at,
    message: `${member} had not reached incarnation ${incarnation} on its own list, but ${holder} listed it with that at ${time(at)}.`,
    chain: [told(run, belief)],
  }
}
