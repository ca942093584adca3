import { formatBytes, formatFullList, formatPercent } from '../../../common/format.ts'
import type { ComparisonProgress } from '../../../demos/compare/comparison.ts'
import { type BroadcastCosts, broadcastFaults, broadcastLoad } from '../../../demos/compare/own-broadcasts.ts'
import { crdtLoad } from '../../../demos/compare/own-crdts.ts'
import type { OwnComparison, OwnProgramRow } from '../../../demos/compare/own-programs.ts'
import { type OwnProgramProblem, ownSeedCount } from '../../../demos/compare/own-runs.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { formatDuration, formatMetric, padEnd, padStart, wrap } from '../../format/text.ts'
import { type BarCell, renderBarTable } from './bar-table.ts'

const plotRows = 13
const axisWidth = 9
/** The plot is omitted if it would be narrower than `min`. */
const plotWidth = { min: 30, max: 66 }

const nodeCount = broadcastLoad.side ** 2
const unfinished: BarCell = { text: 'stopped' }
const unfinishedLegend = `"${unfinished.text}" means that the program crashed or hit a limit.`

const getName = ({ task, slug }: OwnProgramRow<unknown>) => `${task} ${slug}`

export function renderOwnComparison(comparison: OwnComparison, style: RenderOptions): string[] {
  const { broadcasts, crdts, escrow } = comparison
  const sections = [
    ...(broadcasts.length > 0 ? [renderBroadcastCosts, renderBroadcastFaults] : []),
    ...(crdts.length + escrow.length > 0 ? [renderCrdtFigures] : []),
  ]
  return sections.flatMap((render) => ['', ...render(comparison, style)]).slice(1)
}

export function formatOwnProgress(progress: ComparisonProgress | undefined): string {
  return `Measuring your programs${progress ? `: ${progress.finished} of ${progress.total} done` : ''}.`
}

/** A table of the learner's broadcast programs, and a plot of their cost against their latency. */
export function renderBroadcastCosts({ broadcasts }: OwnComparison, style: RenderOptions): string[] {
  const { everyMs, latencyMs, costMs, idleMs } = broadcastLoad
  const valuesPerSecond = 1000 / everyMs
  const table = renderSection(
    {
      title: 'What your broadcasts cost without faults',
      head: [...costHeadings, 'idle messages per node'],
      rows: broadcasts,
      getName: ({ task, slug }, index) => `${getMarker(index)} ${task} ${slug}`,
      getCells: ({ costs, idleMessages }) => [
        ...toCostCells(costs.faultFree),
        { text: `${formatMetric(idleMessages)}/s`, value: idleMessages },
      ],
      notes: [
        `${describeRuns(broadcasts)} on ${nodeCount} nodes, with ${latencyMs} ms per hop. ` +
          `Programs that use a topology get a grid. Each node gets one value, ${everyMs} ms apart. ` +
          'Latency is the time until every node has a value.',
        `Costs include replies, and cover ${formatDuration(costMs)} or until the last delivery, whichever is later. ` +
          `Idle traffic is measured for ${formatDuration(idleMs)} after the first ${formatDuration(costMs)}.`,
        `At ${valuesPerSecond} values/s, few values share a batch or a round. ` +
          'So batching saves little, and its acks can cost more than it saves.',
      ],
    },
    style,
  )
  const points = broadcasts.flatMap(({ result }, index) =>
    result === null || result.costs.faultFree.medianMs === null
      ? []
      : [
          {
            label: getMarker(index),
            cost: result.costs.faultFree.messagesPerValue,
            ms: result.costs.faultFree.medianMs,
          },
        ],
  )
  const columns = Math.min(plotWidth.max, style.width - axisWidth - 1)
  if (points.length === 0 || columns < plotWidth.min) return table
  const omitted =
    points.length < broadcasts.length
      ? wrap("Programs without a median time aren't plotted.", style.width)
      : []
  return [...table, '', ...renderPlot(points, columns, style), ...omitted]
}

export function renderBroadcastFaults({ broadcasts }: OwnComparison, style: RenderOptions): string[] {
  const { loss, partitionMs, repairMs } = broadcastLoad
  const shares = renderSection(
    {
      title: 'The share of values that arrived at the live nodes',
      head: [
        'no faults',
        `with ${formatPercent(loss)} loss`,
        'worst crash',
        'after restart',
        'after partition',
      ],
      rows: broadcasts,
      getName,
      getCells: ({ delivered }) =>
        [delivered.faultFree, ...broadcastFaults.map((fault) => delivered[fault])].map((fraction) => {
          if (fraction === null) return unfinished
          const text = fraction === 1 ? `${style.symbols.passed} all` : formatPercent(fraction)
          return { text, value: fraction, max: 1 }
        }),
      notes: [
        describeFaultRuns(broadcasts),
        'Restart: one node restarts empty after the last value, and only that node counts.',
        `Partition: the cluster is split in half for ${formatDuration(partitionMs)}. ` +
          `Programs have ${formatDuration(repairMs)} to repair a fault.`,
      ],
    },
    style,
  )
  const rows = broadcasts.filter(({ result }) => result?.delivered.loss === 1)
  if (rows.length === 0) return shares
  const lossCosts = renderSection(
    {
      title: `What it cost to deliver every value with ${formatPercent(loss)} loss`,
      head: costHeadings,
      rows,
      getName,
      getCells: ({ costs }) => (costs.loss ? toCostCells(costs.loss) : []),
      notes: ['Measured like the costs without faults. Only the loss differs.'],
    },
    style,
  )
  return [...shares, '', ...lossCosts]
}

export function renderCrdtFigures({ crdts, escrow }: OwnComparison, style: RenderOptions): string[] {
  const { nodes, updates, everyMs, costMs, reAdds, seats } = crdtLoad
  const shared = renderSection(
    {
      title: 'What your CRDTs cost, and which updates they keep',
      head: [
        'messages per update',
        'bytes per update',
        'concurrent kept',
        'time to converge',
        're-adds kept',
      ],
      rows: crdts,
      getName,
      getCells: ({ messagesPerUpdate, bytesPerUpdate, partition, reAdded }) => [
        toCountCell(messagesPerUpdate),
        toBytesCell(bytesPerUpdate),
        partition?.kept === null ? { text: '-' } : toShareCell(partition?.kept ?? null, updates),
        partition ? toTimeCell(partition.agreeMs) : unfinished,
        reAdded === undefined ? { text: '-' } : toShareCell(reAdded, reAdds),
      ],
      notes: [
        `${describeRuns(crdts)} on ${nodes} replicas. ` +
          `Each program gets ${updates} updates, ${everyMs} ms apart: new elements, writes or increments. ` +
          `Costs cover ${formatDuration(costMs)} without faults or removes.`,
        'Concurrent updates are made on opposite sides of a partition, where a store gets two writes to each key. ' +
          'The time to converge starts at the heal. ' +
          'A re-add follows a remove of the same element, in one separate run.',
      ],
    },
    style,
  )
  if (escrow.length === 0) return shared
  const bounded = renderSection(
    {
      title: 'What a limit costs during a partition',
      head: ['seats sold', 'buyers rejected'],
      rows: escrow,
      getName,
      getCells: ({ sold, rejected }) => [sold, rejected].map((count) => toShareCell(count, seats)),
      notes: [`One run on ${nodes} replicas. Every buyer arrives on the smaller side.`],
    },
    style,
  )
  return crdts.length === 0 ? bounded : [...shared, '', ...bounded]
}

/** The tasks whose figures are each from one run, and whether those are all the tasks with figures. */
function findSingleRuns(rows: OwnProgramRow<unknown>[]): { tasks: string[]; isAll: boolean } {
  const measured = rows.filter(({ result }) => result !== null)
  const tasks = measured.filter((row) => 'runs' in row).map(({ task }) => task)
  return { tasks, isAll: tasks.length > 0 && tasks.length === measured.length }
}

function describeRuns(rows: OwnProgramRow<unknown>[]): string {
  const { tasks, isAll } = findSingleRuns(rows)
  if (isAll) return 'One run of each program'
  const exceptions = tasks.length === 0 ? '' : ` (one run for ${formatFullList(tasks)}, in Go)`
  return `Means of ${ownSeedCount} runs${exceptions}`
}

function describeFaultRuns(rows: OwnProgramRow<unknown>[]): string {
  const { tasks, isAll } = findSingleRuns(rows)
  if (isAll)
    return 'Each figure is from one run. Worst crash: the node that relayed the most deliveries is down throughout.'
  const exceptions =
    tasks.length === 0 ? '' : ` For ${formatFullList(tasks)}, in Go, every figure is from one run.`
  return (
    'Worst crash: one node is down throughout, ' +
    `and this is the worst of ${ownSeedCount} runs, one for each of the nodes that relayed the most deliveries. ` +
    `The other columns are means of ${ownSeedCount} runs.${exceptions}`
  )
}

type FigureSection<Figures> = {
  title: string
  head: string[]
  rows: OwnProgramRow<Figures>[]
  getName(row: OwnProgramRow<Figures>, index: number): string
  getCells(figures: Figures): BarCell[]
  notes: string[]
}

function renderSection<Figures>(
  { title, head, rows, getName, getCells, notes }: FigureSection<Figures>,
  style: RenderOptions,
): string[] {
  const { width, paint } = style
  const heading = wrap(paint('title', title), width)
  if (rows.length === 0) return [...heading, ...wrap("You haven't passed one of these tasks yet.", width)]
  const tableRows = rows.map((row, index) => ({
    name: getName(row, index),
    cells: row.result === null ? head.map(() => ({ text: '?' })) : getCells(row.result),
  }))
  const hasUnfinished = tableRows.some(({ cells }) => cells.includes(unfinished))
  const legend = [...notes, ...(hasUnfinished ? [unfinishedLegend] : [])].join(' ')
  return [
    ...heading,
    ...renderBarTable({ head, rows: tableRows }, style),
    ...renderProblems(rows, style),
    '',
    ...wrap(paint('quiet', legend), width),
  ]
}

const problemTexts: Record<OwnProgramProblem, string> = {
  'other-language': "this comparison doesn't run --bin programs",
  missing: 'the file is missing',
  'build-error': 'the program no longer builds',
  unfinished: 'the program crashed or hit a limit in a run without faults',
  'wrong-reads': "the program didn't return the expected results in a run without faults",
}

/** Names the programs that have no figures, and says why. */
function renderProblems(rows: OwnProgramRow<unknown>[], { width, paint }: RenderOptions): string[] {
  return Object.entries(problemTexts).flatMap(([problem, text]) => {
    const tasks = rows.filter((row) => 'problem' in row && row.problem === problem).map(({ task }) => task)
    return tasks.length === 0
      ? []
      : wrap(`${paint('warn', `Not measured: ${formatFullList(tasks)}`)}, because ${text}.`, width)
  })
}

const toCountCell = (value: number): BarCell => ({ text: formatMetric(value), value })

const toBytesCell = (value: number): BarCell => ({ text: formatBytes(value), value })

const toTimeCell = (ms: number | null): BarCell => ({
  text: ms === null ? 'never' : formatDuration(Math.round(ms)),
  value: ms,
})

const costHeadings = ['messages per value', 'bytes per value', 'median latency']

const toCostCells = (costs: BroadcastCosts): BarCell[] => [
  toCountCell(costs.messagesPerValue),
  toBytesCell(costs.bytesPerValue),
  toTimeCell(costs.medianMs),
]

const toShareCell = (value: number | null, max: number): BarCell =>
  value === null ? unfinished : { text: `${formatMetric(value)} of ${max}`, value, max }

/** One character, so that close points stay where they belong in the plot. */
const getMarker = (index: number) => String.fromCharCode('A'.charCodeAt(0) + index)

type Point = { label: string; cost: number; ms: number }

/** Both axes are logarithmic, and span whole powers of ten. */
function renderPlot(points: Point[], columns: number, { symbols: { axis } }: RenderOptions): string[] {
  const x = createLogScale(
    points.map(({ cost }) => cost),
    columns - 5,
  )
  const y = createLogScale(
    points.map(({ ms }) => ms),
    plotRows - 1,
  )
  /** A label starts at its value, unless an earlier label is in the way. */
  const place = (line: string, cost: number, label: string) =>
    padEnd(line && `${line} `, x.locate(cost)) + label
  const lines = new Array<string>(plotRows).fill('')
  for (const { label, cost, ms } of points.toSorted((a, b) => a.cost - b.cost))
    lines[y.locate(ms)] = place(lines[y.locate(ms)] ?? '', cost, label)
  const ticks = x.ticks.reduce((line, cost) => place(line, cost, formatMetric(cost)), '')
  const getTick = (row: number) => y.ticks.filter((ms) => y.locate(ms) === row).map(formatDuration)[0] ?? ''
  const indent = ' '.repeat(axisWidth)
  return [
    padStart('latency', axisWidth - 2),
    ...lines.map((line, row) => `${padStart(getTick(row), axisWidth - 2)} ${axis.vertical}${line}`).reverse(),
    `${indent.slice(1)}${axis.corner}${axis.horizontal.repeat(columns)}`,
    indent + ticks,
    `${indent}messages per value (log-log)`,
  ]
}

/** `locate` maps a value to a cell from 0 to `maxCell`. Values below 1 count as 1. */
function createLogScale(values: number[], maxCell: number) {
  const getPower = (value: number) => Math.log10(Math.max(value, 1))
  const min = Math.floor(Math.min(...values.map(getPower)))
  const span = Math.max(1, Math.ceil(Math.max(...values.map(getPower))) - min)
  return {
    locate: (value: number) => Math.round(((getPower(value) - min) / span) * maxCell),
    ticks: Array.from({ length: span + 1 }, (_, index) => 10 ** (min + index)),
  }
}
