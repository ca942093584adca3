import { sanitize } from '../../common/sanitize.ts'
import type { CheckResult } from '../../report/report.ts'
import { crashCheckId } from '../../rules/checks/crash-steps.ts'
import type { CliContext } from '../process/context.ts'

const defaultIntervalSeconds = 5

/**
 * Prints the latest status on stderr at an interval, so that a long grading in a pipe or in CI doesn't look hung.
 * A missed budget's numbers are printed at once, because a learner who is tuning needs nothing else. So is an error.
 * `WORKBENCH_PROGRESS_SECONDS` sets the interval, and 0 turns the lines off.
 */
export function createProgressLog(
  { env, now, notify }: Pick<CliContext, 'env' | 'now' | 'notify'>,
  activity = 'grading',
) {
  const seconds = Number(env.WORKBENCH_PROGRESS_SECONDS || Number.NaN)
  const intervalMs = 1000 * (seconds >= 0 ? Math.min(seconds, 3600) : defaultIntervalSeconds)
  let latest = ''
  let news = ''
  let timer: NodeJS.Timeout | undefined
  let startedAt = 0
  let hasPrintedStatus = false
  let hasPrintedFailure = false
  function printStatus(): void {
    hasPrintedStatus = true
    const elapsed = `Still ${activity} after ${Math.round((now() - startedAt) / 1000)} s.`
    notify([elapsed, news, latest].filter(Boolean).join(' '))
    news = ''
  }
  return {
    show({ status, failure }: { status: string; failure?: CheckResult | undefined }): void {
      latest = status.trim().replace(/([^.])$/, '$1.')
      if (intervalMs === 0) return
      if ((failure?.traffic || failure?.id === crashCheckId) && !hasPrintedFailure) {
        hasPrintedFailure = true
        notify(`Still grading. ${sanitize(failure.message)}`)
      }
      if (timer !== undefined) return
      startedAt = now()
      timer = setInterval(printStatus, intervalMs).unref()
    },
    /** Adds `text` to one line, and prints that line at once. Work that has been quick so far waits for its first line. */
    announce(text: string): void {
      news = text
      if (!hasPrintedStatus) return
      printStatus()
      timer?.refresh()
    },
    clear(): void {
      clearInterval(timer)
      timer = undefined
      news = ''
      hasPrintedStatus = false
      hasPrintedFailure = false
    },
  }
}
