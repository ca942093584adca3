import { inspect } from 'node:util'
import { formatExactTime } from '../../../common/format.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { DiagramEvent } from '../../models/playback/message-events.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

type ShownMessage = { send: EventOf<'send'>; outcome: DiagramEvent }

const maxBodies = 50

/** The full bodies of the diagram's messages up to the clock, newest first. */
export function renderMessageBodies(viewer: RunViewerState, style: RenderOptions): string[] {
  const messages = listMessages(viewer)
  const lines = messages.slice(0, maxBodies).flatMap((message) => renderMessage(message, style))
  const omitted = messages.length - maxBodies
  return omitted > 0 ? [...lines, '', `Step back to see ${pluralize(omitted, 'earlier message')}.`] : lines
}

/** Newest first. */
function listMessages({ diagram, network, at }: RunViewerState): ShownMessage[] {
  return diagram.rows
    .flatMap((row) => {
      if (row.kind !== 'event' || row.at > at) return []
      const send = network.index.sent[row.event.message ?? -1]?.event
      return send ? [{ send, outcome: row.event }] : []
    })
    .reverse()
}

const outcomeLabels: Record<string, string> = {
  arrival: 'delivered',
  loss: 'dropped',
  'in-flight': 'still in flight',
}

function renderMessage({ send, outcome }: ShownMessage, { width, paint, symbols }: RenderOptions): string[] {
  const link = paint('title', sanitize(`${send.src} ${symbols.arrows.right} ${send.dest}`))
  const result = paint(
    outcome.kind === 'loss' ? 'bad' : 'good',
    `${outcomeLabels[outcome.kind]} at ${formatExactTime(outcome.at)}`,
  )
  const body = inspect(send.body, {
    depth: null,
    maxArrayLength: null,
    compact: true,
    breakLength: width - 2,
  })
  return [
    `${link} sent at ${formatExactTime(send.at)}, ${result}`,
    ...sanitize(body)
      .split('\n')
      .map((line) => `  ${line}`),
  ]
}
