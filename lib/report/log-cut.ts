import { formatTime, formatTimeClause, pluralize } from '../common/format.ts'
import type { LogCut } from '../simulator/trace/trace.ts'

export function describeLogCut({ at, limit, scope }: LogCut): string {
  const when = formatTimeClause(at, `at ${formatTime(at)}`)
  return scope === 'run'
    ? `Logs were cut off ${when}: a run keeps only its first ${pluralize(limit, 'log')}.`
    : `Logs were cut off ${when}: a stdin/stdout node in this run keeps at most ${pluralize(limit, 'console log')}.`
}
