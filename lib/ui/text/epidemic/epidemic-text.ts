import { formatMetric, pluralize } from '../../../grading/checks/format.ts'
import type { EpidemicConfig, EpidemicResult, GossipMode } from '../../../theory/epidemic/epidemic.ts'
import { computeExpectedRounds } from '../../../theory/expected-rounds.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderTable } from '../simple-table.ts'
import { formatClusterSize, formatLossClause } from './cluster-text.ts'
import { renderRoundCurve } from './round-curve.ts'

/** More nodes than this are counted, not listed. */
const mostListed = 40
/** The exact expectation takes too long for more. */
const mostExpected = 1000
/** Rounds beyond these are left out in the middle of the table. */
const mostRounds = 30

/** An epidemic round by round: who learned from whom where that can be read, and the curve where not. */
export function renderEpidemic(
  epidemic: EpidemicConfig,
  seed: number,
  course: EpidemicResult,
  pen: RenderOptions,
): string[] {
  const { nodes, crashed } = epidemic
  const { width } = pen
  const alive = nodes - crashed
  const listed = nodes <= mostListed && course.informed.length <= mostRounds
  const table = listed ? whoLearned(course, pen) : howMany(course, alive, pen)
  const shape = { ...pen, width: Math.min(width, 72), height: 10, caption: 'nodes informed' }
  return [
    ...wrapIndentedSimple('', settingText(epidemic, seed), width),
    '',
    ...table,
    '',
    ...renderRoundCurve(course.informed, alive, shape),
    '',
    ...wrapIndentedSimple('', summary(epidemic, course), width).map((line) => pen.paint('title', line)),
    ...expectation(epidemic).flatMap((text) => wrapIndentedSimple('', text, width)),
  ]
}

function settingText({ nodes, crashed, loss, fanout, mode }: EpidemicConfig, seed: number): string {
  return `${formatClusterSize({ nodes, crashed })}; ${whoCalls[mode]} ${formatMetric(fanout)} distinct others in a round${formatLossClause(loss)}. Seed ${seed}.`
}

function whoLearned(
  { informed, messages, learnedIn, from }: EpidemicResult,
  { width, paint }: RenderOptions,
): string[] {
  const lines = informed.map((number, round) => {
    const learned = [...learnedIn.keys()].filter((node) => learnedIn[node] === round)
    const names = learned.map((node) => (round === 0 ? idOf(node) : `${idOf(node)} from ${idOf(from[node])}`))
    const first = [round, number, messages[round] ?? 0].map((one, column) =>
      formatMetric(one).padStart(wideAs(heads[column])),
    )
    return wrapIndentedSimple(`  ${first.join('  ')}  `, names.join(', '), width).map((line) =>
      line.trimEnd(),
    )
  })
  return [paint('strong', `  ${heads.join('  ')}  learned it`), ...lines.flat()]
}

/** Arrays count from 0, nodes from n1 on. */
const idOf = (index = 0) => `n${index + 1}`

const heads = ['round', 'informed', 'messages']
const wideAs = (head = '') => head.length

function howMany(
  { informed, messages }: EpidemicResult,
  alive: number,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const rows = informed.map((number, round) => [
    ...[formatMetric(round), formatMetric(number), formatMetric(number - (informed[round - 1] ?? 0))],
    ...[`${((100 * number) / alive).toFixed(2)} %`, formatMetric(messages[round] ?? 0)],
  ])
  const shown =
    rows.length <= mostRounds
      ? rows
      : [...rows.slice(0, mostRounds - 4), rows[0]?.map(() => symbols.ellipsis) ?? [], ...rows.slice(-3)]
  const head = ['round', 'informed', 'new', 'share', 'messages']
  return renderTable({ head, rows: shown }, width, paint)
}

function summary({ nodes, crashed }: EpidemicConfig, { informed, messages }: EpidemicResult): string {
  const [alive, reached] = [nodes - crashed, informed.at(-1) ?? 0]
  const rounds = pluralize(informed.length - 1, 'round')
  const cost = `${pluralize(messages.at(-1) ?? 0, 'message')} (${formatMetric((messages.at(-1) ?? 0) / alive)} a live node)`
  return reached === alive
    ? `Everybody is informed after ${rounds} and ${cost}.`
    : `${formatMetric(reached)} of ${formatMetric(alive)} live nodes are informed after ${rounds} and ${cost}; ${formatMetric(alive - reached)} are not.`
}

/** How long it should take, where that can be worked out. */
function expectation({ nodes, fanout, loss, crashed, mode }: EpidemicConfig): string[] {
  if (mode === 'once' || fanout !== 1 || loss > 0 || crashed > 0) return []
  if (nodes <= mostExpected) return [exactRounds(computeExpectedRounds(nodes, mode))]
  return mode === 'push' ? [pittel(Math.log2(nodes) + Math.log(nodes))] : []
}

const whoCalls: { [calls in GossipMode]: string } = {
  push: 'every informed node sends to',
  pull: 'every uninformed node asks',
  'push-pull': 'every node calls, to tell or to ask,',
  once: 'a node sends, in the round after it learned and no other, to',
}
const exactRounds = (rounds: number) => `The exact expectation is ${rounds.toFixed(3)} rounds.`
const pittel = (rounds: number) =>
  `The law for many nodes is log2 n + ln n + O(1) rounds (Pittel, 1987): here ${rounds.toFixed(1)}.`
