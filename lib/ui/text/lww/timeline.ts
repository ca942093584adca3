import { fastClockNode } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import { raceTimeline } from '../../../demos/lww/race.ts'
import type { RaceStep } from '../../../demos/lww/steps.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { makeNonBreaking, truncate, wrap } from '../../format/text.ts'
import { findDroppedWrites } from './replicas.ts'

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
  const columns = Math.max(1, Math.min(events.length, Math.floor((width - labelWidth) / minColumnWidth)))
  const columnWidth = Math.floor((width - labelWidth) / columns)
  const first = Math.max(0, Math.min(position - columns + 2, events.length - columns))
  const lost = events.slice(0, position + 1).flatMap((step) => findDroppedWrites(demo, step, 'lww'))

  const renderRow = (label: string, getCell: (step: RaceStep) => Cell) => {
    const cells = events.slice(first, first + columns).map((step, column) => {
      const { text: fullText, tone, fill = ' ' } = getCell(step)
      const text = truncate(fullText, columnWidth, symbols.ellipsis)
      const padding = fill.repeat(Math.max(0, columnWidth - text.length))
      // The first step previews the whole race, so nothing is dimmed.
      if (position >= 0 && first + column > position) return paint('quiet', text + padding)
      return (tone ? paint(tone, text) : text) + padding
    })
    return label.padEnd(labelWidth) + cells.join('')
  }
  const renderLane = (node: string) =>
    renderRow(node, (step) => ({ ...getLaneCell(step, node, lost, symbols), fill: symbols.rule }))
  const renderClock = (node: string) =>
    renderRow(`${node} clock`, (step) => {
      const skewMs = node === fastClockNode(demo.config) ? demo.config.skewMs : 0
      const text = ((step.at + skewMs) / 1000).toFixed(3).slice(0, columnWidth - 1)
      if (getWrite(step)?.node === node) return { text, tone: 'strong' }
      return { text: step === current || step === events[0] ? text : '' }
    })

  const partitioned = events.filter(({ at }) => at >= raceTimeline.partitionAt && at < raceTimeline.healAt)
  const dash = symbols.network.missing[0]
  const bandWidth = partitioned.length * columnWidth
  const band = ' partition '.padStart(bandWidth / 2 + 5, dash).padEnd(bandWidth, dash)
  const { up, down } = symbols.arrows
  const getNetworkCell = (step: RaceStep): Cell => {
    const offset = partitioned.indexOf(step) * columnWidth
    if (offset >= 0) return { text: band.slice(offset, offset + columnWidth), tone: 'warn' }
    if (step.kind === 'gossip') return { text: step.node === 'n1' ? up : down, tone: 'title' }
    return { text: step.kind === 'heal' ? 'heal' : '', tone: 'good' }
  }
  const legend = [
    `${paint('title', symbols.network.origin)} write`,
    `${paint('title', up + down)} gossip`,
    `${paint('bad', symbols.failed)} lost by last writer wins`,
    columns < events.length ? `${columns} of ${events.length} events` : 'seconds, not to scale',
  ]
  return [
    renderClock('n1'),
    renderLane('n1'),
    renderRow('network', getNetworkCell),
    renderLane('n2'),
    renderClock('n2'),
    renderRow('', (step) => ({
      text: step === current ? `${symbols.network.arrowheads.up} now` : '',
      tone: 'selected',
    })),
    ...wrap(legend.map(makeNonBreaking).join('   '), width),
  ]
}

function getLaneCell(step: RaceStep, node: string, lost: string[], symbols: Symbols): Cell {
  const write = getWrite(step)
  if (write?.node === node) {
    return lost.includes(write.name)
      ? { text: `${symbols.failed} ${write.name}`, tone: 'bad' }
      : { text: symbols.network.origin + write.name, tone: 'title' }
  }
  if (step.kind === 'gossip' && step.node === node) return { text: step.newValues.join(',') }
  return { text: step.kind === 'read' ? 'read' : '' }
}

function getWrite(step: RaceStep) {
  if (step.kind === 'write') return step.write.lww
  return step.kind === 'resolve' ? step.write : undefined
}
