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

/** A column of the table. Its width does not depend on the moment shown, so that nothing jumps as time passes. */
export type PropagationColumn = {
  heading: string
  width: number
  align: 'left' | 'right'
  cell(node: string): { text: string; tone?: Tone }
}

export function createNodeColumn(propagation: Propagation, at: number): PropagationColumn {
  const troubled = (node: string) =>
    (propagation.health.get(node) ?? []).map(({ state }) => `${node} ${state}`)
  return {
    heading: 'node',
    width: widest(['node', ...propagation.nodes, ...propagation.nodes.flatMap(troubled)]),
    align: 'left',
    cell(node) {
      const state = healthAt(propagation, node, at)
      return state === 'up' ? { text: node } : { text: `${node} ${state}`, tone: 'bad' }
    },
  }
}

/** For a run with many values: how long after its broadcast each node learned this one. */
export function createValueColumn(
  value: PropagatedValue,
  at: number,
  canvas: PropagationCanvas,
): PropagationColumn {
  const heading = truncate(sanitize(JSON.stringify(value.value)), 8, canvas.symbols.ellipsis)
  const texts = stretches(value).map((known) => delay(value, known))
  return {
    // The last character of a cell is its mark.
    heading: `${heading} `,
    width: widest([heading, canvas.symbols.failed, ...texts]) + 1,
    align: 'right',
    cell(node) {
      const known = presenceAt(value, node, at)
      return known ? marked(delay(value, known), known, canvas) : missing(value, node, at, canvas)
    },
  }
}

/** For a run with one value: when each node learned it, over how many hops, from whom. */
export function createArrivalColumns(
  value: PropagatedValue,
  at: number,
  canvas: PropagationCanvas,
): PropagationColumn[] {
  const known = (node: string) => presenceAt(value, node, at)
  const elapsed = (knowledge: PresenceInterval) => formatDuration(sinceWritten(value, knowledge))
  return [
    {
      heading: 'after ',
      width: widest(['after', ...stretches(value).map(elapsed)]) + 1,
      align: 'right',
      cell(node) {
        const knowledge = known(node)
        return knowledge ? marked(elapsed(knowledge), knowledge, canvas) : missing(value, node, at, canvas)
      },
    },
    {
      heading: 'hops',
      width: 4,
      align: 'right',
      cell: (node) => ({ text: String(known(node)?.hops ?? '') }),
    },
    {
      heading: 'from',
      width: widest(['from', ...stretches(value).map(({ source }) => source ?? '')]),
      align: 'left',
      cell: (node) => ({ text: known(node)?.source ?? '' }),
    },
  ]
}

/** A line of time for each node, drawn up to the moment shown: where it is solid the node knew the value. */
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

function marked(
  text: string,
  { from }: PresenceInterval,
  { since, symbols }: PropagationCanvas,
): { text: string; tone?: Tone } {
  return from > since ? { text: `${text}${symbols.fresh}`, tone: 'fresh' } : { text: `${text} ` }
}

function missing(
  value: PropagatedValue,
  node: string,
  at: number,
  { symbols }: PropagationCanvas,
): { text: string; tone: Tone } {
  return hasDroppedValue(value, node, at)
    ? { text: `${symbols.failed} `, tone: 'bad' }
    : { text: `${symbols.empty} `, tone: 'quiet' }
}

/** Milliseconds without their unit, to be narrow; the table says what they are. */
function delay(value: PropagatedValue, knowledge: PresenceInterval): string {
  return formatMetric(sinceWritten(value, knowledge)).replaceAll(',', '')
}

function sinceWritten({ written }: PropagatedValue, { from }: PresenceInterval): number {
  return Math.round(from - (written?.at ?? 0))
}

function stretches({ presence }: PropagatedValue): PresenceInterval[] {
  return [...presence.values()].flat()
}

function widest(texts: string[]): number {
  return Math.max(...texts.map((text) => stringWidth(text)))
}
