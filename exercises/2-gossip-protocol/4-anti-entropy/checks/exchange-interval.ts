import { type Finding, fail, formatTime, holds, type Run, runEndTime, step } from '#checks'
import { findExchangeStarts } from './exchanges.ts'

/** Allows for floating-point error in timestamps. */
const slackMs = 1

/** Every node must initiate an exchange at least every `everyMs`, whether or not its peers reply. */
export function checkExchangeInterval(run: Run, everyMs: number): Finding {
  const end = runEndTime(run)
  for (const [node, times] of findExchangeStarts(run)) {
    let from = 0
    for (const at of [...times, end]) {
      if (at - from > everyMs + slackMs) {
        return fail({
          reason: at === end ? 'missing-exchange' : 'late-exchange',
          message: `${node} went ${formatTime(at - from)} without initiating an exchange. Its timer should start one at least every ${everyMs} ms.`,
          expected: everyMs,
          actual: at - from,
          steps: [
            step.note(from, `${node} ${from === 0 ? 'started' : 'initiated an exchange'}.`, { node }),
            step.missing(from + everyMs, `${node} should have initiated an exchange by now.`, { node }),
          ],
        })
      }
      from = at
    }
  }
  return holds
}
