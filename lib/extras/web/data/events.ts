import { describeEntry, listTimeline, type TimelineEntry } from '../../../analysis/explain/timeline.ts'
import type { NetworkView } from '../../../analysis/propagation/network-view.ts'
import { abbreviateLine } from '../../../common/abbreviate.ts'
import { formatNumber, formatTime } from '../../../common/format.ts'
import { sanitizeLog } from '../../../common/sanitize.ts'
import { listLogs } from '../../../render/viewer/logs.ts'
import { describeLogCut } from '../../../report/log-cut.ts'
import { Run } from '../../../rules/checks/run.ts'
import type { PageEvent } from '../player/run-data.ts'
import { clip } from './sampling.ts'

const maxEvents = 500
const maxLogs = 100

/** The run's timeline and logs, up to `until`. If there are too many, keeps those nearest to the `anchors` times. */
export function pickPageEvents(
  { trace, index }: NetworkView,
  anchors: number[],
  until: number,
  omit: (note: string) => void,
): PageEvent[] {
  function pick<T extends { at: number }>(all: readonly T[], limit: number, noun: string): T[] {
    const items = all.filter(({ at }) => at <= until)
    if (items.length < all.length) omit(`The run is truncated at ${formatTime(until)}, after the failure.`)
    if (items.length <= limit) return items
    omit(`Only ${limit} of ${formatNumber(items.length)} ${noun} are shown, from around the key moments.`)
    return items
      .map((item, order) => ({
        item,
        order,
        distance: Math.min(...anchors.map((at) => Math.abs(item.at - at))),
      }))
      .sort((a, b) => a.distance - b.distance)
      .slice(0, limit)
      .sort((a, b) => a.order - b.order)
      .map(({ item }) => item)
  }
  if (trace.logCut && trace.logCut.at <= until) omit(describeLogCut(trace.logCut))
  const run = new Run(trace, index)
  const logs = pick(listLogs(run), maxLogs, 'logs').map(({ id, at, node, text }) => ({
    id,
    at,
    kind: 'note' as const,
    text: abbreviateLine(`${node} logged: ${sanitizeLog(text)}`, 160),
  }))
  const events = pick(listTimeline(run), maxEvents, 'events').map((entry) => toPageEvent(entry, run))
  return [...events, ...logs].sort((a, b) => a.id - b.id)
}

function toPageEvent(entry: TimelineEntry, run: Run): PageEvent {
  const { at, kind, text, arrow, eventId: id = 0 } = describeEntry(entry, run)
  const sent = entry.event && 'message' in entry.event ? run.index.sent[entry.event.message] : undefined
  // A message that is still in flight when the run ends has no known speed to animate.
  const end = arrow?.outcome === 'dropped' ? sent?.drops[0] : sent?.deliveries[0] && entry
  const flight = arrow &&
    sent &&
    end && {
      from: arrow.from,
      to: clip(arrow.to, 24),
      sentAt: sent.event.at,
      endsAt: end.at,
      isDropped: arrow.outcome === 'dropped',
    }
  return { id, at, kind, text: abbreviateLine(text, 160), flight }
}
