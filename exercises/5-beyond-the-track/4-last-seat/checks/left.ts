import { type Finding, formatTime, formatType, holds, pluralize, type Run } from '#checks'
import { findTransfers } from './seats.ts'

/** The observer could use every answer to "left", and asking did nothing else. */
export function leftIsTold({ trace }: Run): Finding {
  const first = trace.events.find((event) => event.kind === 'unreadable')
  if (first === undefined) return holds
  return {
    kind: 'fails',
    at: first.at,
    message: `On ${first.node}, at ${formatTime(first.at)}: ${first.problem}.`,
  }
}

/** A node with less than nothing has sold or given away seats that it doesn't count as its own any more. */
export function neverOverdrawn(run: Run): Finding {
  const move = findTransfers(run).find(({ left }) => left < 0)
  if (move === undefined) return holds
  const { node, at, cause, before, left } = move
  const sent = cause.kind === 'deliver' ? run.index.sent[cause.message]?.event : undefined
  return {
    kind: 'fails',
    at,
    message: `${node} had ${pluralize(before, 'seat')} left, and at ${formatTime(at)} it had ${left}.`,
    chain: sent
      ? [`It had just got ${formatType(sent.body.type)} that ${sent.src} sent at ${formatTime(sent.at)}.`]
      : [],
  }
}
