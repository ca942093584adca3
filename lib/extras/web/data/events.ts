import { takeWhile } from 'es-toolkit/array'
import { describeEntry, listTimeline, type TimelineEntry } from '../../../analysis/explain/timeline.ts'
import type { NetworkView } from '../../../analysis/propagation/network-view.ts'
import { abbreviateLine } from '../../../common/abbreviate.ts'
import { formatTime, pluralize } from '../../../common/format.ts'
import { sanitizeLog } from '../../../common/sanitize.ts'
import { listLogs } from '../../../render/viewer/logs.ts'
import { describeLogCut } from '../../../report/log-cut.ts'
import { Run } from '../../../rules/checks/run.ts'
import type { PageEvent } from '../player/run-data.ts'
import { clip } from './sampling.ts'

const maxEvents = 500
const maxLogs = 100
/** A page can be shared, and the folders in a Go stack trace name the learner's home. */
const goFrameFolder = /(?<=^\t).*\/(?=[^/]+\.(go|s):\d+)/gm

/**
 * The run's timeline and logs, up to `until`. If there are too many, keeps those nearest to the `anchors` times, with a
 * note in each gap. No event then has a flight, because an animation of some messages would show a network that falls silent.
 */
export function pickPageEvents(
  { trace, index }: NetworkView,
  anchors: number[],
  until: number,
  omit: (note: string) => void,
): { events: PageEvent[]; hasFlights: boolean } {
  if (trace.logCut && trace.logCut.at <= until) omit(describeLogCut(trace.logCut))
  const run = new Run(trace, index)
  const allEntries = listTimeline(run)
  const allLogs = listLogs(run)
  const entries = allEntries.filter((entry) => (findMessage(entry, run)?.event ?? entry).at <= until)
  const logs = allLogs.filter(({ at }) => at <= until)
  if (entries.length < allEntries.length || logs.length < allLogs.length)
    omit(`The run is truncated at ${formatTime(until)}, after the failure.`)
  const hasFlights = entries.length <= maxEvents
  const events = [
    ...pickNearest(entries, anchors, maxEvents, 'event', (entry) => toPageEvent(entry, run, hasFlights)),
    ...pickNearest(logs, anchors, maxLogs, 'log', ({ id, at, node, text }) => ({
      id,
      at,
      kind: 'note',
      text: abbreviateLine(`${node} logged: ${sanitizeLog(text.replace(goFrameFolder, ''))}`, 160),
    })),
  ]
  return { events: events.sort((a, b) => a.id - b.id), hasFlights }
}

/** Describes the `limit` items nearest to the anchors, and replaces each series of other items with a note. */
function pickNearest<Item extends { at: number }>(
  items: Item[],
  anchors: number[],
  limit: number,
  noun: string,
  describe: (item: Item) => PageEvent,
): PageEvent[] {
  const nearest = items
    .map((item) => ({ item, distance: Math.min(...anchors.map((at) => Math.abs(item.at - at))) }))
    .sort((a, b) => a.distance - b.distance)
  const kept = new Set(nearest.slice(0, limit).map(({ item }) => item))
  return items.flatMap((item, index) => {
    if (kept.has(item)) return describe(item)
    if (index > 0 && !kept.has(items[index - 1] as Item)) return []
    const gap = takeWhile(items.slice(index), (other) => !kept.has(other))
    const text = `${pluralize(gap.length, noun)} left out, up to ${formatTime((gap.at(-1) ?? item).at)}`
    return { id: describe(item).id, at: item.at, kind: 'gap', text }
  })
}

function findMessage({ event }: TimelineEntry, run: Run): Run['index']['sent'][number] | undefined {
  return event && 'message' in event ? run.index.sent[event.message] : undefined
}

function toPageEvent(entry: TimelineEntry, run: Run, hasFlight: boolean): PageEvent {
  const { at, kind, text, arrow, eventId: id = 0 } = describeEntry(entry, run)
  const sent = hasFlight ? findMessage(entry, run) : undefined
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
