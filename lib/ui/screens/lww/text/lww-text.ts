import { formatDuration, formatPortion, formatTimestamp, pluralize } from '../../../../common/format.ts'
import { fastClockNode } from '../../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../../demos/lww/demo.ts'
import type { LostWriteStats } from '../../../../demos/lww/lost-writes.ts'
import { buildRaceSteps, type RaceStep } from '../../../../demos/lww/steps.ts'
import type { ConflictMode } from '../../../../grading/checks/versions/versions.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { wrapIndentedSimple, wrapSimple } from '../../../format/simple-line.ts'
import { renderTable } from '../../../format/simple-table.ts'
import { formatReplicaStates, formatVersions, strategyNames } from './format.ts'
import { describeRaceStep } from './steps.ts'
import { renderRaceSummary, renderWriteOutcomeTable } from './summary.ts'

/** Shows the same race under last writer wins and version vectors, side by side. */
export function renderLwwDemo(demo: LwwDemo, style: RenderOptions): string[] {
  const { width } = style
  return [
    ...wrapSimple(describeConfig(demo), width),
    '',
    ...wrapIndentedSimple('  ', describeStrategy(demo, 'lww'), width),
    ...wrapIndentedSimple('  ', describeStrategy(demo, 'vv'), width),
    '',
    ...renderEventTable(demo, style),
    '',
    ...renderRaceSummary(demo, style),
    '',
    ...renderWriteOutcomeTable(demo, style),
  ]
}

export function renderLossRates(
  losses: LostWriteStats[],
  seeds: number,
  replicas: number,
  { width, paint }: RenderOptions,
): string[] {
  const skews = [...new Set(losses.map(({ skewMs }) => skewMs))]
  const skewLabels = skews.filter((ms) => ms > 0).map((ms) => formatDuration(ms))
  const clientCounts = [...new Set(losses.map(({ clients }) => clients))]
  const rows = clientCounts.map((clients) => {
    const row = losses.filter((loss) => loss.clients === clients)
    const rates = row.map(({ acknowledged, lost }) => formatPercent(lost.lww, acknowledged))
    const total = row.reduce((sum, { acknowledged }) => sum + acknowledged, 0)
    const lost = row.reduce((sum, loss) => sum + loss.lost.vv, 0)
    return [pluralize(clients, 'client'), ...rates, formatPercent(lost, total)]
  })
  const head = [
    '',
    ...skews.map((ms) => (ms === 0 ? 'lww, no skew' : `≤ ${formatDuration(ms)} ahead`)),
    strategyNames.vv,
  ]
  return [
    ...wrapSimple(describeExperiment(seeds, replicas, skewLabels), width),
    '',
    ...renderTable({ head, rows, align: ['left'] }, width, paint),
    ...wrapSimple(describeSamplingError(losses, seeds), width).map((line) => paint('quiet', line)),
  ]
}

function describeSamplingError(losses: LostWriteStats[], seeds: number): string {
  const errors = losses.flatMap(({ standardError }) => (standardError === null ? [] : [standardError]))
  const hint = `--trials ${10 * seeds} is more precise.`
  if (errors.length === 0) return `One run per cell is mostly noise; ${hint}`
  return `Sampling error is up to ${(200 * Math.max(...errors)).toFixed(0)} points (two standard errors), so ignore smaller differences; ${hint}`
}

function renderEventTable(demo: LwwDemo, { width, paint }: RenderOptions): string[] {
  const rows = buildLwwRows(demo).map(({ at, event, lww, vv }) => [formatTimestamp(at), event, lww, vv])
  const head = ['time', 'what happens', strategyNames.lww, strategyNames.vv]
  return renderTable({ head, rows, align: ['right', 'left', 'left', 'left'] }, width, paint)
}

function describeConfig({ config }: LwwDemo): string {
  const { clients, writes, replicas, skewMs, seed } = config
  const skew =
    skewMs === 0
      ? 'There is no clock skew'
      : `${fastClockNode(config)}'s clock is ${formatDuration(skewMs)} ahead`
  return `${pluralize(clients, 'client')} ${clients === 1 ? 'writes' : 'write'} the key "cart" ${pluralize(writes, 'time')} each, at ${pluralize(replicas, 'replica')} that are partitioned from 0.5 s to 3 s. A client reads at its replica before it writes. ${skew}. Seed ${seed}. The same requests at the same times go to two stores:`
}

function describeStrategy({ stores }: LwwDemo, mode: ConflictMode): string {
  return `${rules[mode]} (${stores[mode].isSubmission ? 'Yours.' : 'The reference solution.'})`
}

const rules: { [mode in ConflictMode]: string } = {
  lww: 'Last writer wins: a replica timestamps each write with its own clock, and the later timestamp wins.',
  vv: 'Version vectors: a write records the versions that its client had read, and replaces only those.',
}

const describeExperiment = (seeds: number, replicas: number, skewLabels: string[]) =>
  `How often does it happen without a partition? ${pluralize(replicas, 'replica')} gossip every 200 ms; clients read and then write one key within two seconds; clocks are exact, or each is ahead by up to ${skewLabels.join(' or ')}; a write always beats the value that it overwrites; ${pluralize(seeds, 'run')} per cell. The share of acknowledged writes lost before any later writer read them:`

function formatPercent(part: number, whole: number): string {
  return whole === 0 ? '-' : `${formatPortion((100 * part) / whole, 100, 1)} %`
}

/** An event in the race and the resulting replica state under each strategy. */
export type LwwRow = { at: number; event: string } & { [mode in ConflictMode]: string }

/** The gossip steps before the clients read are collapsed into one row. */
function buildLwwRows(demo: LwwDemo): LwwRow[] {
  return buildRaceSteps(demo).flatMap((step, index, steps) => buildRow(step, steps[index - 1]?.at ?? 0, demo))
}

function buildRow(step: RaceStep, previousAt: number, demo: LwwDemo): LwwRow[] {
  const { at, after } = step
  const { event } = describeRaceStep(step, demo)
  // Includes timestamps but not vectors, which are too wide for the table.
  const formats = {
    lww: (names: string[]) => formatVersions(names, 'lww', demo.outcomes.lww),
    vv: (names: string[]) => names.join(' | ') || 'nothing',
  }
  const formatReplica = (mode: ConflictMode, { node }: { node: string }) =>
    `${node}: ${formats[mode](after[mode][node] ?? [])}`
  const formatAll = (mode: ConflictMode) => formatReplicaStates(after[mode], formats[mode])
  switch (step.kind) {
    case 'begin':
    case 'gossip':
    case 'end':
      return []
    case 'partition':
    case 'heal':
      return [{ at, event, lww: '', vv: '' }]
    case 'write':
      return [
        { at, event, lww: formatReplica('lww', step.write.lww), vv: formatReplica('vv', step.write.vv) },
      ]
    case 'read':
      return [{ at: previousAt, event: 'the replicas converge', lww: formatAll('lww'), vv: formatAll('vv') }]
    case 'resolve':
      return [{ at, event, lww: 'nothing to resolve', vv: formatReplica('vv', step.write) }]
  }
}
