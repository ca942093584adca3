import { formatNumber, formatTime } from '../../../common/format.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import type { DiagramEvent } from '../../models/playback/message-events.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { PageEvent } from '../player/run-data.ts'
import { clip } from './sampling.ts'

const maxPageMessages = 500
const limits = { messages: maxPageMessages, logs: 100, 'other events': 100 }

const classify = ({ message, kind }: DiagramEvent): keyof typeof limits =>
  message !== undefined ? 'messages' : kind === 'note' ? 'logs' : 'other events'

/** The diagram's events and the logs, up to `until`. If there are too many, keeps those nearest to the `anchors` times. */
export function pickPageEvents(
  { diagram, events, network, focus, showsAllMessages }: RunViewerState,
  anchors: number[],
  until: number,
  omit: (note: string) => void,
): { events: PageEvent[]; hasGaps: boolean } {
  const drawn = new Set(
    diagram.rows.flatMap((row) => (row.kind === 'event' ? [row.event.message ?? row.event] : [])),
  )
  // Every later read returns the followed value, which would bury how it spread.
  const hidesReplies = focus === undefined && !showsAllMessages
  const candidates = events.filter(
    (event) =>
      event.kind === 'note' ||
      (drawn.has(event.message ?? event) && !(hidesReplies && isClient(event.to ?? ''))),
  )
  if (candidates.some(({ at }) => at > until))
    omit(`The run is truncated at ${formatTime(until)}, after the failure.`)
  let hasGaps = false
  const kept = new Set(
    Object.entries(limits).flatMap(([group, limit]) => {
      const members = candidates.filter((event) => classify(event) === group && event.at <= until)
      if (members.length <= limit) return members
      hasGaps ||= group === 'messages'
      omit(
        `Only ${limit} of ${formatNumber(members.length)} ${group} are shown, from around the key moments.`,
      )
      const measure = ({ at }: DiagramEvent) =>
        anchors.reduce((min, time) => Math.min(min, Math.abs(at - time)), Infinity)
      return members
        .map((event) => ({ event, distance: measure(event) }))
        .sort((a, b) => a.distance - b.distance)
        .slice(0, limit)
        .map(({ event }) => event)
    }),
  )
  const picked = candidates
    .filter((event) => kept.has(event))
    .map(({ at, from, to, kind, text, message = -1 }) => ({
      at,
      from,
      to: to && clip(to, 24),
      kind,
      text: clip(text, 160),
      sentAt: network.index.sent[message]?.event.at,
    }))
  return { events: picked, hasGaps }
}
