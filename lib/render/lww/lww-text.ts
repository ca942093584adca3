import { formatDuration, formatPercent, formatTimestamp, pluralize } from '../../common/format.ts'
import type { Cart } from '../../demos/lww/cart.ts'
import { fastClockNode } from '../../demos/lww/config.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { type LostWriteStats, lossWorkload, referenceGossipMs } from '../../demos/lww/lost-writes.ts'
import { buildRaceScenes, type RaceScene } from '../../demos/lww/scenes.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { wrapSimple } from '../format/simple-line.ts'
import { renderTable } from '../format/simple-table.ts'
import { renderBar } from '../pictures/comparison/bar-table.ts'
import { formatCarts, formatReplicaStates, modes, strategyNames } from './format.ts'
import { describeRaceScene } from './scenes.ts'
import { renderRaceResult } from './summary.ts'

/** Shows the same race under last writer wins and version vectors, side by side. */
export function renderLwwDemo(demo: LwwDemo, style: RenderOptions): string[] {
  const head = ['time', '', strategyNames.lww, strategyNames.vv]
  const rows = buildRaceScenes(demo).flatMap((scene, index, scenes) =>
    buildRow(scene, scenes[index - 1]?.at ?? 0, demo),
  )
  return [
    ...wrapSimple(describeConfig(demo) + describeStores(demo), style.width),
    '',
    ...renderTable({ head, rows, align: ['right', 'left', 'left', 'left'] }, style.width, style.paint),
    '',
    ...modes.flatMap((mode) => renderRaceResult(demo, mode, style)),
  ]
}

// The chart of loss against contention takes seconds to measure, so it's printed row by row, on a fixed scale.

export function renderLossHeading({ stores }: LwwDemo, style: RenderOptions): string[] {
  const { replicas, writesPerClient, writesFrom, writesTo } = lossWorkload
  const gossip = stores.lww.isSubmission ? '' : ` that gossip every ${formatDuration(referenceGossipMs)}`
  const duration = formatDuration(writesTo - writesFrom)
  const caption =
    'Acknowledged items lost with no partition and exact clocks, ' +
    `when each client adds ${writesPerClient} items in ${duration} at one of ${replicas} replicas${gossip}:`
  const heading =
    style.width < chartWidth
      ? []
      : [
          formatChartRow(
            '',
            modes.map((mode) => strategyNames[mode]),
          ),
        ]
  return [...wrapSimple(caption, style.width), ...heading.map((line) => style.paint('strong', line))]
}

/** The losses must have been measured without clock skew. */
export function renderLossRow(
  { clients, acknowledged, lost }: LostWriteStats,
  { width, symbols }: RenderOptions,
): string[] {
  const name = pluralize(clients, 'client')
  if (width < chartWidth) {
    const shares = modes.map((mode) => `${strategyNames[mode]} ${formatPercent(lost[mode] / acknowledged)}`)
    return wrapSimple(`${name}: ${shares.join(', ')}`, width)
  }
  const cells = modes.map((mode) => {
    const share = lost[mode] / acknowledged
    const bar = share > 0 && symbols.lengths.length > 0 ? renderBar(share, barWidth, symbols.lengths) : ''
    return `${formatPercent(share).padStart('100%'.length)} ${bar}`
  })
  return [formatChartRow(name, cells)]
}

const barWidth = 16
const nameWidth = '8 clients  '.length
const columnWidth = '100% '.length + barWidth + 1
const chartWidth = nameWidth + 2 * columnWidth

function formatChartRow(name: string, cells: string[]): string {
  return [name.padEnd(nameWidth), ...cells.map((cell) => cell.padEnd(columnWidth))].join('').trimEnd()
}

export function renderSamplingError(
  losses: LostWriteStats[],
  trials: number,
  style: RenderOptions,
): string[] {
  return wrapSimple(describeSamplingError(losses, trials), style.width).map((line) =>
    style.paint('quiet', line),
  )
}

/** With fewer runs, the standard error is itself too uncertain to quote. */
const minTrialsForError = 10

function describeSamplingError(losses: LostWriteStats[], trials: number): string {
  const runs = `${pluralize(trials, 'run')} each`
  if (trials < minTrialsForError) return `${runs}: too few to estimate the sampling error.`
  const points = 200 * Math.max(...losses.map(({ standardError }) => standardError ?? 0))
  return `${runs}. Sampling error: up to ${points.toFixed(1)} points (two standard errors).`
}

function describeConfig({ config }: LwwDemo): string {
  const { clients, replicas, skewMs, seed } = config
  const skew =
    skewMs === 0
      ? 'The clocks are exact'
      : `${fastClockNode(config)}'s clock is ${formatDuration(skewMs)} ahead`
  return (
    `A shopping cart has ${replicas} replicas and ${pluralize(clients, 'client')}. ` +
    `A client reads the cart, adds an item and writes it back. ${skew}. Seed ${seed}.`
  )
}

function describeStores({ stores: { lww, vv } }: LwwDemo): string {
  if (!lww.isSubmission) return ''
  return vv.isSubmission
    ? ' Both stores are yours.'
    : ' The last-writer-wins store is yours, and the other is ours.'
}

/** The gossip scenes before the clients read are collapsed into one row. */
function buildRow(scene: RaceScene, previousAt: number, demo: LwwDemo): string[][] {
  const label = [formatTimestamp(scene.at), describeRaceScene(scene, demo).event]
  switch (scene.kind) {
    case 'begin':
    case 'gossip':
    case 'resolve':
    case 'end':
      return []
    case 'partition':
    case 'heal':
      return [label]
    case 'write': {
      const { node } = scene.write.lww
      return [[...label, ...modes.map((mode) => abbreviate(scene.after[mode][node] ?? [], `${node}: `))]]
    }
    case 'read': {
      const states = modes.map((mode) => formatReplicaStates(scene.after[mode], abbreviate))
      return [[formatTimestamp(previousAt), 'the replicas merge', ...states]]
    }
  }
}

/** Two such cells fit beside the event in 80 columns. */
const maxCellWidth = 22

function abbreviate(carts: Cart[], prefix = ''): string {
  const text = prefix + formatCarts(carts)
  if (text.length <= maxCellWidth) return text
  const items = pluralize(new Set(carts.flat()).size, 'item')
  return prefix + (carts.length > 1 ? `${items} in ${carts.length} siblings` : items)
}
