import { type Finding, holds } from '../../../../lib/check/finding.ts'
import type { Run } from '../../../../lib/check/run.ts'
import { aType, count, time } from '../../../../lib/check/words.ts'
import { transfersOf } from './seats.ts'

/** The observer could use every answer to "left", and asking did nothing else. */
export function leftIsTold({ trace }: Run): Finding {
  const first = trace.events.find((event) => event.kind === 'unreadable')
  if (first === undefined) return holds
  return {
    kind: 'fails',
    at: first.at,
    message: `On ${first.node}, at ${time(first.at)}: ${first.problem}.`,
  }
}

/** A node with less than nothing has sold or given away seats that it doesn't count as its own any more. */
export function neverOverdrawn(run: Run): Finding {
  const move = transfersOf(run).find(({ left }) => left < 0)
  if (move === undefined) return holds
  const { node, at, cause, before, left } = move
  const sent = cause.kind === 'deliver' ? run.facts.sent[cause.message]?.event : undefined
  return {
    kind: 'fails',
    at,
    message: `${node} had ${count(before, 'seat')} left, and at ${time(at)} it had ${left}.`,
    chain: sent
      ? [`It had just got ${aType(sent.body.type)} that ${sent.src} sent at ${time(sent.at)}.`]
      : [],
  }
}
