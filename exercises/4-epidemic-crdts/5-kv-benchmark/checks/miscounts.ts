import { cite, formatTime, type Mistake, type Run, type Violation } from '#checks'
import { type EventOf, isForward } from '#trace'
import {
  type Counter,
  createSendCounter,
  findWrongCounter,
  getReports,
  type RunningCount,
  toReason,
} from './cost-reports.ts'

/** The first report with a wrong counter, provided that the counter is `field` and that `finding` is about it. */
export function findWrongReport(run: Run, field: Counter, finding: Violation | undefined) {
  const report = getReports(run).find(findWrongCounter)
  if (report === undefined || findWrongCounter(report) !== field) return undefined
  return finding && finding.reason !== toReason(field) ? undefined : report
}

/** Detects a counter that always matches one of the wrong counts from `listCounts`, which are keyed by description. */
export function detectMiscount(
  field: Counter,
  listCounts: (run: Run) => { [description: string]: RunningCount },
): Pick<Mistake, 'evidence' | 'isRefutedBy'> {
  const findMatchingCount = (run: Run) =>
    Object.entries(listCounts(run)).find(([, count]) =>
      getReports(run).every(
        ({ node, received, replied, reported: { [field]: actual } }) =>
          typeof actual === 'number' &&
          actual >= count(node, received.id) &&
          actual <= count(node, replied.id),
      ),
    )?.[0]
  return {
    *evidence(run, finding) {
      const report = findWrongReport(run, field, finding)
      const description = report && findMatchingCount(run)
      if (report === undefined || description === undefined) return
      const { operation, node, received, reported, min } = report
      yield cite(
        [operation],
        `At ${formatTime(received.at)}, ${node} reported ${field}: ${reported[field]} instead of ${min[field]}. The reported value is the number of ${description}.`,
      )
    },
    isRefutedBy: (run) =>
      findWrongReport(run, field, undefined) !== undefined && findMatchingCount(run) === undefined,
  }
}

/** Like `createSendCounter`, but skips replies and counts messages with the same key only once. */
export function createDistinctSendCounter(
  run: Run,
  getKey: (event: EventOf<'send'>) => string,
): RunningCount {
  const seen = new Set<string>()
  return createSendCounter(run, (message) => {
    const key = `${message.event.src} ${getKey(message.event)}`
    if (!isForward(message) || seen.has(key)) return false
    seen.add(key)
    return true
  })
}
