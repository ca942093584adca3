import { sum } from '../../common/collections.ts'
import { fastClockNode } from '../../demos/lww/config.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { raceTimeline } from '../../demos/lww/race.ts'
import { findDroppedItems, type RaceStep } from '../../demos/lww/steps.ts'
import type { Tone } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import type { Symbols } from '../format/symbols.ts'
import { makeNonBreaking, truncate, wrap } from '../format/text.ts'

type Cell = { text: string; tone?: Tone; fill?: string }

const labelWidth = 9
const minColumnWidth = 7

/** A lane and a clock for each of two replicas. Every event gets a column, since some are only milliseconds apart. */
export function renderRaceTimeline(
  { demo, steps }: { demo: LwwDemo; steps: RaceStep[] },
  current: RaceStep,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const events = steps.slice(1, -1)
  const position = steps.indexOf(current) - 1
  const widths = fitColumns(events, position, width - labelWidth)
  const visible = events.filter((step) => widths.has(step))
  const getWidth = (step: RaceStep) => widths.get(step) ?? 0
  const lost = events.slice(0, position + 1).flatMap((step) => findDroppedItems(demo, step, 'lww'))

  const renderRow = (label: string, getCell: (step: RaceStep) => Cell) => {
    const cells = visible.map((step) => {
      const columnWidth = getWidth(step)
      const { text: fullText, tone, fill = ' ' } = getCell(step)
      const text = truncate(fullText, columnWidth, symbols.ellipsis)
      const padding = fill.repeat(Math.max(0, columnWidth - text.length))
      // The first step previews the whole race, so nothing is dimmed.
      if (position >= 0 && events.indexOf(step) > position) return paint('quiet', text + padding)
      return (tone ? paint(tone, text) : text) + padding
    })
    return label.padEnd(labelWidth) + cells.join('')
  }
  const renderLane = (node: string) =>
    renderRow(node, (step) => ({ ...getLaneCell(step, node, lost, symbols), fill: symbols.rule }))
  const renderClock = (node: string) =>
    renderRow(`${node} clock`, (step) => {
      const skewMs = node === fastClockNode(demo.config) ? demo.config.skewMs : 0
      const text = ((step.at + skewMs) / 1000).toFixed(3).slice(0, getWidth(step) - 1)
      if (getWrite(step)?.node === node) return { text, tone: 'strong' }
      return { text: step === current || step === events[0] ? text : '' }
    })

  const partitioned = visible.filter(({ at }) => at >= raceTimeline.partitionAt && at < raceTimeline.healAt)
  const dash = symbols.dashed
  const bandWidth = sum(partitioned.map(getWidth))
  const bandLabel = [' partition ', ' split '].find(({ length }) => length <= bandWidth) ?? ''
  const band = bandLabel.padStart((bandWidth + bandLabel.length) / 2, dash).padEnd(bandWidth, dash)
  const { up, down, left, right } = symbols.arrows
  const getNetworkCell = (step: RaceStep): Cell => {
    if (partitioned.includes(step)) {
      const offset = sum(partitioned.slice(0, partitioned.indexOf(step)).map(getWidth))
      return { text: band.slice(offset, offset + getWidth(step)), tone: 'warn' }
    }
    if (step.kind === 'gossip') return { text: step.node === 'n1' ? up : down, tone: 'title' }
    return { text: step.kind === 'heal' ? 'heal' : '', tone: 'good' }
  }
  const overflow = (visible[0] === events[0] ? '' : left) + (visible.at(-1) === events.at(-1) ? '' : right)
  const legend = [
    `${paint('title', symbols.network.origin)} write`,
    `${paint('title', up + down)} gossip`,
    `${paint('bad', symbols.failed)} lost by last writer wins`,
    overflow ? `${overflow} more events` : 'seconds, not to scale',
  ]
  return [
    renderClock('n1'),
    renderLane('n1'),
    renderRow('network', getNetworkCell),
    renderLane('n2'),
    renderClock('n2'),
    renderRow('', (step) => ({
      text: step === current ? `${symbols.arrows.up} now` : '',
      tone: 'selected',
    })),
    ...wrap(legend.map(makeNonBreaking).join('   '), width),
  ]
}

/** The events that fit in `width` around the one at `position`, each with the width of its column. */
function fitColumns(events: RaceStep[], position: number, width: number): Map<RaceStep, number> {
  const current = Math.max(0, Math.min(position, events.length - 1))
  const measure = (from: number, to: number) => sum(events.slice(from, to).map(measureColumn))
  let start = current
  let end = current + 1
  // The next event matters most, then the past, and then the rest of the future.
  if (measure(start, end + 1) <= width) end++
  while (start > 0 && measure(start - 1, end) <= width) start--
  while (end < events.length && measure(start, end + 1) <= width) end++
  const visible = events.slice(start, end)
  const padding = Math.floor((width - measure(start, end)) / visible.length)
  return new Map(visible.map((step) => [step, measureColumn(step) + padding]))
}

/** Leaves room for a glyph and a space beside the item. */
function measureColumn(step: RaceStep): number {
  const label = getWrite(step)?.name ?? ''
  return Math.max(minColumnWidth, label.length + 2)
}

function getLaneCell(step: RaceStep, node: string, lost: string[], symbols: Symbols): Cell {
  const write = getWrite(step)
  if (write?.node === node) {
    return lost.includes(write.name)
      ? { text: `${symbols.failed} ${write.name}`, tone: 'bad' }
      : { text: symbols.network.origin + write.name, tone: 'title' }
  }
  if (step.kind === 'gossip' && step.node === node) return { text: 'merge' }
  return { text: step.kind === 'read' ? 'read' : '' }
}

function getWrite(step: RaceStep) {
  if (step.kind === 'write') return step.write.lww
  return step.kind === 'resolve' ? step.write : undefined
}
