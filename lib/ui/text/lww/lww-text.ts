import { fastClockNode } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import type { LostWriteStats } from '../../../demos/lww/lost-writes.ts'
import { formatDuration, formatTimestamp, pluralize } from '../../../grading/checks/format.ts'
import type { ConflictMode } from '../../../grading/checks/versions/versions.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderTable } from '../simple-table.ts'
import { strategyNames } from './format.ts'
import { buildLwwRows } from './rows.ts'
import { renderRaceSummary, renderWriteOutcomeTable } from './summary.ts'

/** The race under both rules side by side, what became of every write, and why. */
export function renderLwwDemo(demo: LwwDemo, pen: RenderOptions): string[] {
  const { width } = pen
  return [
    ...wrapIndentedSimple('', settingText(demo), width),
    '',
    ...wrapIndentedSimple('  ', rulesText(demo, 'lww'), width),
    ...wrapIndentedSimple('  ', rulesText(demo, 'vv'), width),
    '',
    ...timeline(demo, pen),
    '',
    ...renderRaceSummary(demo, pen),
    '',
    ...renderWriteOutcomeTable(demo, pen),
  ]
}

/** How often, over many runs. */
export function renderLossRates(
  losses: LostWriteStats[],
  seeds: number,
  replicas: number,
  { width, paint }: RenderOptions,
): string[] {
  const skews = [...new Set(losses.map(({ skewMs }) => skewMs))]
  const ahead = skews.filter((ms) => ms > 0).map((ms) => formatDuration(ms))
  const clientCounts = [...new Set(losses.map(({ clients }) => clients))]
  const rows = clientCounts.map((clients) => {
    const row = losses.filter((loss) => loss.clients === clients)
    const shares = row.map(({ acknowledged, lost }) => share(lost.lww, acknowledged))
    const all = row.reduce((sum, { acknowledged }) => sum + acknowledged, 0)
    const lost = row.reduce((sum, loss) => sum + loss.lost.vv, 0)
    return [pluralize(clients, 'client'), ...shares, share(lost, all)]
  })
  const head = [
    '',
    ...skews.map((ms) => (ms === 0 ? 'lww, clocks true' : `≤ ${formatDuration(ms)} ahead`)),
    strategyNames.vv,
  ]
  return [
    ...wrapIndentedSimple('', howOften(seeds, replicas, ahead), width),
    '',
    ...renderTable({ head, rows, align: ['left'] }, width, paint),
    ...wrapIndentedSimple('', chanceText(losses, seeds), width).map((line) => paint('quiet', line)),
  ]
}

/** How much of the differences between shares may be chance. */
function chanceText(losses: LostWriteStats[], seeds: number): string {
  const errors = losses.flatMap(({ standardError }) => (standardError === null ? [] : [standardError]))
  const more = `--trials ${10 * seeds} tells more exactly.`
  if (errors.length === 0) return `One run a cell shows little but chance; ${more}`
  return `Chance alone moves a share by up to ${(200 * Math.max(...errors)).toFixed(0)} points (two standard errors), so smaller differences mean nothing; ${more}`
}

function timeline(demo: LwwDemo, { width, paint }: RenderOptions): string[] {
  const rows = buildLwwRows(demo).map(({ at, event, lww, vv }) => [formatTimestamp(at), event, lww, vv])
  const head = ['time', 'what happens', strategyNames.lww, strategyNames.vv]
  return renderTable({ head, rows, align: ['right', 'left', 'left', 'left'] }, width, paint)
}

function settingText({ config }: LwwDemo): string {
  const { clients, writes, replicas, skewMs, seed } = config
  const skew =
    skewMs === 0
      ? 'All clocks are right'
      : `${fastClockNode(config)}'s clock is ${formatDuration(skewMs)} ahead`
  return `${pluralize(clients, 'client')} ${clients === 1 ? 'writes' : 'write'} the key "cart" ${pluralize(writes, 'time')} each, at ${pluralize(replicas, 'replica')} that are cut off from each other from 0.5 s to 3 s. A client reads at its replica before it writes. ${skew}. Seed ${seed}. The same requests at the same times go to two stores:`
}

/** How a store decides, and whose program it is. */
function rulesText({ stores }: LwwDemo, mode: ConflictMode): string {
  return `${rules[mode]} (${stores[mode].isSubmission ? 'Yours.' : 'The model solution.'})`
}

const rules: { [mode in ConflictMode]: string } = {
  lww: 'Last writer wins: a replica dates each write by its own clock, and of two versions the one with the later date stays.',
  vv: 'Version vectors: a write carries what its client had read, and a version is dropped only for one whose writer had read it.',
}

const howOften = (seeds: number, replicas: number, ahead: string[]) =>
  `And how often, without any cut? ${pluralize(replicas, 'replica')} gossip every 200 ms; clients write the one key within two seconds, each after reading; clocks are true, or each is ahead by anything up to ${ahead.join(' or ')}; ${pluralize(seeds, 'run')} a cell. The share of acknowledged writes that are gone without a later writer having read them:`

function share(part: number, whole: number): string {
  return whole === 0 ? '-' : `${((100 * part) / whole).toFixed(1)} %`
}
