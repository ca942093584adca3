import { type Finding, formatTime, holds, type Run, runEndTime } from '#checks'
import { beginningsOf } from './exchanges.ts'

/** Clocks here are exact; this forgives sums of fractions of a millisecond. */
const slackMs = 1

/** Every node that is up begins an exchange at least every `everyMs`, whoever answers. */
export function beginsOften(run: Run, everyMs: number): Finding {
  const end = runEndTime(run)
  for (const [node, times] of beginningsOf(run)) {
    let from = 0
    for (const at of [...times, end]) {
      if (at - from > everyMs + slackMs) {
        const [last, due] =
          from === 0
            ? ['started at 0 ms', 'Its first']
            : [`began an exchange at ${formatTime(from)}`, 'Another']
        const next =
          at === end
            ? 'none came'
            : from === 0
              ? `it came at ${formatTime(at)}`
              : `the next one came at ${formatTime(at)}`
        return {
          kind: 'fails',
          at: from + everyMs,
          message: `${node} ${last}. ${due} exchange was due by ${formatTime(from + everyMs)}: each node begins one at least every ${everyMs} ms, of its own accord; ${next}.`,
        }
      }
      from = at
    }
  }
  return holds
}
