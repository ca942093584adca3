import { formatMetric, pluralize } from '../../../grading/checks/format.ts'
import type { EpidemicConfig, EpidemicResult, GossipMode } from '../../../theory/epidemic/epidemic.ts'
import { computeExpectedRounds } from '../../../theory/exact/expected-rounds.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapIndentedSimple, wrapSimple } from '../../format/simple-line.ts'
import { renderTable } from '../../format/simple-table.ts'
import { renderRoundCurve } from '../chart/round-curve.ts'
import { formatClusterSize, formatLossClause } from './format.ts'

const maxListedNodes = 40
/** Computing the exact expectation is too slow for larger clusters. */
const maxExactNodes = 1000
/** Longer tables omit their middle rows. */
const maxRows = 30

/** Shows an epidemic round by round. Small clusters list each infection, and large ones only the counts. */
export function renderEpidemic(
  epidemic: EpidemicConfig,
  seed: number,
  result: EpidemicResult,
  style: RenderOptions,
): string[] {
  const { nodes, crashed } = epidemic
  const { width } = style
  const alive = nodes - crashed
  const isSmall = nodes <= maxListedNodes && result.informed.length <= maxRows
  const table = isSmall ? renderInfections(result, style) : renderCounts(result, alive, style)
  return [
    ...wrapSimple(describeConfig(epidemic, seed), width),
    '',
    ...table,
    '',
    ...renderRoundCurve(result.informed, alive, style),
    '',
    ...wrapSimple(summarize(epidemic, result), width).map((line) => style.paint('title', line)),
    ...describeExpectation(epidemic).flatMap((text) => wrapSimple(text, width)),
  ]
}

function describeConfig({ nodes, crashed, loss, fanout, mode }: EpidemicConfig, seed: number): string {
  return `${formatClusterSize({ nodes, crashed })}; ${modeDescriptions[mode]} ${formatMetric(fanout)} distinct peers per round${formatLossClause(loss)}. Seed ${seed}.`
}

function renderInfections(
  { informed, messages, informedInRound, informedBy }: EpidemicResult,
  { width, paint }: RenderOptions,
): string[] {
  const lines = informed.map((count, round) => {
    const learned = [...informedInRound.keys()].filter((node) => informedInRound[node] === round)
    const names = learned.map((node) =>
      round === 0 ? toNodeId(node) : `${toNodeId(node)} from ${toNodeId(informedBy[node])}`,
    )
    const cells = [round, count, messages[round] ?? 0].map((value, column) =>
      formatMetric(value).padStart(headings[column]?.length ?? 0),
    )
    return wrapIndentedSimple(`  ${cells.join('  ')}  `, names.join(', '), width).map((line) =>
      line.trimEnd(),
    )
  })
  return [paint('strong', `  ${headings.join('  ')}  learned it`), ...lines.flat()]
}

const toNodeId = (index = 0) => `n${index + 1}`

const headings = ['round', 'informed', 'messages']

function renderCounts(
  { informed, messages }: EpidemicResult,
  alive: number,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const rows = informed.map((count, round) => [
    formatMetric(round),
    formatMetric(count),
    formatMetric(count - (informed[round - 1] ?? 0)),
    `${((100 * count) / alive).toFixed(2)} %`,
    formatMetric(messages[round] ?? 0),
  ])
  const visibleRows =
    rows.length <= maxRows
      ? rows
      : [...rows.slice(0, maxRows - 4), rows[0]?.map(() => symbols.ellipsis) ?? [], ...rows.slice(-3)]
  const head = ['round', 'informed', 'new', 'share', 'messages']
  return renderTable({ head, rows: visibleRows }, width, paint)
}

function summarize({ nodes, crashed }: EpidemicConfig, { informed, messages }: EpidemicResult): string {
  const [alive, reached] = [nodes - crashed, informed.at(-1) ?? 0]
  const rounds = pluralize(informed.length - 1, 'round')
  const cost = `${pluralize(messages.at(-1) ?? 0, 'message')} (${formatMetric((messages.at(-1) ?? 0) / alive)} per live node)`
  return reached === alive
    ? `All nodes are informed after ${rounds} and ${cost}.`
    : `${formatMetric(reached)} of ${formatMetric(alive)} live nodes are informed after ${rounds} and ${cost}; ${formatMetric(alive - reached)} are not.`
}

/** The theoretical number of rounds, for the configurations that have a formula. */
function describeExpectation({ nodes, fanout, loss, crashed, mode }: EpidemicConfig): string[] {
  if (mode === 'once' || fanout !== 1 || loss > 0 || crashed > 0) return []
  if (nodes <= maxExactNodes)
    return [`The exact expectation is ${computeExpectedRounds(nodes, mode).toFixed(3)} rounds.`]
  if (mode !== 'push') return []
  const rounds = Math.log2(nodes) + Math.log(nodes)
  return [`Large clusters take log2 n + ln n + O(1) rounds (Pittel, 1987): here ${rounds.toFixed(1)}.`]
}

const modeDescriptions: { [mode in GossipMode]: string } = {
  push: 'every informed node sends to',
  pull: 'every uninformed node pulls from',
  'push-pull': 'every node pushes to or pulls from',
  once: 'a node sends once, in the round after it is informed, to',
}
