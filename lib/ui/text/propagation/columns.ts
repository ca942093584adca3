import stringWidth from 'string-width'
import type { Tone } from '../paint.ts'
import { formatDuration, formatMetric, padStart, sanitize, truncate } from '../text.ts'
import {
  hasDroppedValue,
  healthAt,
  lastChangeTime,
  type PresenceInterval,
  type PropagatedValue,
  type Propagation,
  type PropagationCanvas,
  presenceAt,
} from './propagation.ts'

/** `width` is fixed for the whole run, so the table doesn't shift during playback. */
export type PropagationColumn = {
  heading: string
  width: number
  align: 'left' | 'right'
  cell(node: string): { text: string; tone?: Tone }
}

export function createNodeColumn(propagation: Propagation, at: number): PropagationColumn {
  const healthLabels = (node: string) =>
    (propagation.health.get(node) ?? []).map(({ state }) => `${node} ${state}`)
  return {
    heading: 'node',
    width: maxWidth(['node', ...propagation.nodes, ...propagation.nodes.flatMap(healthLabels)]),
    align: 'left',
    cell(node) {
      const state = healthAt(propagation, node, at)
      return state === 'up' ? { text: node } : { text: `${node} ${state}`, tone: 'bad' }
    },
  }
}

/** For runs with several values: the delay until each node learned this value. */
export function createValueColumn(
  value: PropagatedValue,
  at: number,
  canvas: PropagationCanvas,
): PropagationColumn {
  const heading = truncate(sanitize(JSON.stringify(value.value)), 8, canvas.symbols.ellipsis)
  const texts = listIntervals(value).map((interval) => formatDelay(value, interval))
  return {
    // Cells reserve their last character for the "new" marker.
    heading: `${heading} `,
    width: maxWidth([heading, canvas.symbols.failed, ...texts]) + 1,
    align: 'right',
    cell(node) {
      const interval = presenceAt(value, node, at)
      return interval
        ? presentCell(formatDelay(value, interval), interval, canvas)
        : absentCell(value, node, at, canvas)
    },
  }
}

/** For runs with one value: each node's delay, hop count and source. */
export function createArrivalColumns(
  value: PropagatedValue,
  at: number,
  canvas: PropagationCanvas,
): PropagationColumn[] {
  const intervalOf = (node: string) => presenceAt(value, node, at)
  const elapsed = (interval: PresenceInterval) => formatDuration(sinceWritten(value, interval))
  return [
    {
      heading: 'after ',
      width: maxWidth(['after', ...listIntervals(value).map(elapsed)]) + 1,
      align: 'right',
      cell(node) {
        const interval = intervalOf(node)
        return interval
          ? presentCell(elapsed(interval), interval, canvas)
          : absentCell(value, node, at, canvas)
      },
    },
    {
      heading: 'hops',
      width: 4,
      align: 'right',
      cell: (node) => ({ text: String(intervalOf(node)?.hops ?? '') }),
    },
    {
      heading: 'from',
      width: maxWidth(['from', ...listIntervals(value).map(({ source }) => source ?? '')]),
      align: 'left',
      cell: (node) => ({ text: intervalOf(node)?.source ?? '' }),
    },
  ]
}

/** A timeline for each node up to `at`, solid while the node has the value. */
export function createTimeColumn(
  propagation: Propagation,
  value: PropagatedValue,
  at: number,
  width: number,
  canvas: PropagationCanvas,
): PropagationColumn {
  const { symbols } = canvas
  const start = value.written?.at ?? 0
  const length = Math.max(1, lastChangeTime(propagation) - start)
  const scale = `0 ms${padStart(formatDuration(Math.round(length)), width - 4)}`
  return {
    heading: scale,
    width,
    align: 'left',
    cell(node) {
      let text = ''
      for (let column = 0; column < width; column++) {
        const time = start + (column / (width - 1)) * length
        if (time > at) break
        text += presenceAt(value, node, time) ? symbols.span : symbols.empty
      }
      return { text, tone: 'accent' }
    },
  }
}

function presentCell(
  text: string,
  { from }: PresenceInterval,
  { since, symbols }: PropagationCanvas,
): { text: string; tone?: Tone } {
  return from > since ? { text: `${text}${symbols.fresh}`, tone: 'fresh' } : { text: `${text} ` }
}

function absentCell(
  value: PropagatedValue,
  node: string,
  at: number,
  { symbols }: PropagationCanvas,
): { text: string; tone: Tone } {
  return hasDroppedValue(value, node, at)
    ? { text: `${symbols.failed} `, tone: 'bad' }
    : { text: `${symbols.empty} `, tone: 'quiet' }
}

/** Omits the unit to save space. The legend supplies it. */
function formatDelay(value: PropagatedValue, interval: PresenceInterval): string {
  return formatMetric(sinceWritten(value, interval)).replaceAll(',', '')
}

function sinceWritten({ written }: PropagatedValue, { from }: PresenceInterval): number {
  return Math.round(from - (written?.at ?? 0))
}

function listIntervals({ presence }: PropagatedValue): PresenceInterval[] {
  return [...presence.values()].flat()
}

function maxWidth(texts: string[]): number {
  return Math.max(...texts.map((text) => stringWidth(text)))
}
