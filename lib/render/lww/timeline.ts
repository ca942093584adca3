import { sum } from '../../common/collections.ts'
import { fastClockNode } from '../../demos/lww/config.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { raceTimeline } from '../../demos/lww/race.ts'
import { findDroppedItems, type RaceScene } from '../../demos/lww/scenes.ts'
import type { Tone } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import type { Symbols } from '../format/symbols.ts'
import { makeNonBreaking, truncate, wrap } from '../format/text.ts'

type Cell = { text: string; tone?: Tone; fill?: string }

const labelWidth = 9
const minColumnWidth = 7

/** A lane and a clock for each of two replicas. Every event gets a column, since some are only milliseconds apart. */
export function renderRaceTimeline(
  { demo, scenes }: { demo: LwwDemo; scenes: RaceScene[] },
  current: RaceScene,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const events = scenes.slice(1, -1)
  const position = scenes.indexOf(current) - 1
  // The result counts the writes, which come first.
  const widths = fitColumns(events, current.kind === 'end' ? 0 : position, width - labelWidth)
  const visible = events.filter((scene) => widths.has(scene))
  const getWidth = (scene: RaceScene) => widths.get(scene) ?? 0
  const lost = events.slice(0, position + 1).flatMap((scene) => findDroppedItems(demo, scene, 'lww'))

  const renderRow = (label: string, getCell: (scene: RaceScene) => Cell) => {
    const cells = visible.map((scene) => {
      const columnWidth = getWidth(scene)
      const { text: fullText, tone, fill = ' ' } = getCell(scene)
      const text = truncate(fullText, columnWidth, symbols.ellipsis)
      const padding = fill.repeat(Math.max(0, columnWidth - text.length))
      // The first scene previews the whole race, so nothing is dimmed.
      if (position >= 0 && events.indexOf(scene) > position) return paint('quiet', text + padding)
      return (tone ? paint(tone, text) : text) + padding
    })
    return label.padEnd(labelWidth) + cells.join('')
  }
  const renderLane = (node: string) =>
    renderRow(node, (scene) => ({ ...getLaneCell(scene, node, lost, symbols), fill: symbols.rule }))
  const renderClock = (node: string) =>
    renderRow(`${node} clock`, (scene) => {
      const skewMs = node === fastClockNode(demo.config) ? demo.config.skewMs : 0
      const text = ((scene.at + skewMs) / 1000).toFixed(3).slice(0, getWidth(scene) - 1)
      if (getWrite(scene)?.node === node) return { text, tone: 'strong' }
      return { text: scene === current || scene === events[0] ? text : '' }
    })

  const partitioned = visible.filter(({ at }) => at >= raceTimeline.partitionAt && at < raceTimeline.healAt)
  const dash = symbols.dashed
  const bandWidth = sum(partitioned.map(getWidth))
  const bandLabel = [' partition ', ' split '].find(({ length }) => length <= bandWidth) ?? ''
  const band = bandLabel.padStart((bandWidth + bandLabel.length) / 2, dash).padEnd(bandWidth, dash)
  const { up, down, left, right } = symbols.arrows
  const getNetworkCell = (scene: RaceScene): Cell => {
    if (partitioned.includes(scene)) {
      const offset = sum(partitioned.slice(0, partitioned.indexOf(scene)).map(getWidth))
      return { text: band.slice(offset, offset + getWidth(scene)), tone: 'warn' }
    }
    if (scene.kind === 'gossip') return { text: scene.node === 'n1' ? up : down, tone: 'title' }
    return { text: scene.kind === 'heal' ? 'heal' : '', tone: 'good' }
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
    renderRow('', (scene) => ({
      text: scene === current ? `${symbols.arrows.up} now` : '',
      tone: 'selected',
    })),
    ...wrap(legend.map(makeNonBreaking).join('   '), width),
  ]
}

/** The events that fit in `width` around the one at `position`, each with the width of its column. */
function fitColumns(events: RaceScene[], position: number, width: number): Map<RaceScene, number> {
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
  return new Map(visible.map((scene) => [scene, measureColumn(scene) + padding]))
}

/** Leaves room for a glyph and a space beside the item. */
function measureColumn(scene: RaceScene): number {
  const label = getWrite(scene)?.name ?? ''
  return Math.max(minColumnWidth, label.length + 2)
}

function getLaneCell(scene: RaceScene, node: string, lost: string[], symbols: Symbols): Cell {
  const write = getWrite(scene)
  if (write?.node === node) {
    return lost.includes(write.name)
      ? { text: `${symbols.failed} ${write.name}`, tone: 'bad' }
      : { text: symbols.network.origin + write.name, tone: 'title' }
  }
  if (scene.kind === 'gossip' && scene.node === node) return { text: 'merge' }
  return { text: scene.kind === 'read' ? 'read' : '' }
}

function getWrite(scene: RaceScene) {
  if (scene.kind === 'write') return scene.write.lww
  return scene.kind === 'resolve' ? scene.write : undefined
}
