import type { CliContext } from '../process/context.ts'
import { createProgressLog } from './progress-log.ts'
import { createStatusLine } from './status-line.ts'

type ShowStatus = (status: string) => void

/**
 * Returns a function that shows a status on stderr: redrawn on a terminal, and at an interval in a pipe. An empty string
 * clears it. `activity` completes "Still ... after 5 s".
 */
export function createStatusDisplay(context: CliContext, activity: string): ShowStatus {
  if (context.stderrIsTty) return createStatusLine(context)
  const log = createProgressLog(context, activity)
  return (status) => (status === '' ? log.clear() : log.show({ status }))
}

/** Shows `status` until `work` ends or the command is interrupted. `work` can replace the status, and must print nothing. */
export async function withStatus<Result>(
  context: CliContext,
  { activity, status }: { activity: string; status: string },
  work: (showStatus: ShowStatus) => Promise<Result>,
): Promise<Result> {
  const showStatus = createStatusDisplay(context, activity)
  const clear = (): void => showStatus('')
  // An interrupted command isn't awaited.
  context.signal.addEventListener('abort', clear)
  showStatus(status)
  try {
    return await work((next) => {
      if (!context.signal.aborted) showStatus(next)
    })
  } finally {
    context.signal.removeEventListener('abort', clear)
    if (!context.signal.aborted) clear()
  }
}
