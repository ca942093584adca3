import { formatNumber } from '../../../common/format.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth } from '../../format/text.ts'
import { formatShortTime } from '../../models/cluster/delivery.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { getLatencyScale, getMedian, type SpreadTime } from '../../models/table/latency.ts'

/** The heading of the bars, which labels their scale. */
export function formatBarHeading(network: NetworkView, width: number): string {
  const limitMs = network.trace.plan.expects?.latency?.maxMs
  if (limitMs !== undefined)
    return `limit ${formatShortTime(limitMs)}`.padStart(countBarCells(network, limitMs, width) + 1)
  return `0${formatShortTime(getLatencyScale(network).maxMs).padStart(width - 1)}`
}

const countBarCells = (network: NetworkView, ms: number, width: number) =>
  Math.ceil(Math.min(1, Math.max(0, ms) / getLatencyScale(network).maxMs) * (width - 1))

/** A bar on the run's scale. If latency is limited, a line marks the limit, and the part beyond it is red. */
export function renderLatencyBar(
  network: NetworkView,
  { ms }: SpreadTime,
  isLate: boolean,
  { width, paint, symbols }: RenderOptions,
): string {
  const limitMs = network.trace.plan.expects?.latency?.maxMs
  const length = countBarCells(network, ms, width)
  // The scale only covers arrivals, so a value that stops spreading outgrows it.
  const tip = ms > getLatencyScale(network).maxMs ? symbols.network.arrivals.right : ''
  if (limitMs === undefined) return paint(isLate ? 'bad' : 'accent', symbols.span.repeat(length) + tip)
  const limit = countBarCells(network, limitMs, width)
  const within = paint('accent', symbols.span.repeat(Math.min(length, limit)).padEnd(limit))
  if (ms <= limitMs) return within + symbols.axis.vertical
  return within + paint(isLate ? 'bad' : 'accent', symbols.axis.cross + symbols.span.repeat(length - limit))
}

const histogramBins = 10

/** The distribution of the values that have reached every node, against the limits. */
export function renderLatencySummary(
  network: NetworkView,
  spreads: SpreadTime[],
  { width, paint, symbols }: RenderOptions,
): string {
  const times = spreads.flatMap(({ ms, isComplete }) => (isComplete ? ms : [])).sort((a, b) => a - b)
  const slowest = times.at(-1)
  if (slowest === undefined) return paint('quiet', 'No value has reached every node yet.')
  const { maxMs, medianMs } = network.trace.plan.expects?.latency ?? {}
  const describe = (name: string, ms: number, limit: number | undefined) => {
    const text = `${name} ${formatShortTime(ms)}`
    if (limit === undefined) return text
    return ms > limit ? paint('bad', `${text} > ${formatShortTime(limit)}`) : `${text} (limit ${limit})`
  }
  const figures = `${describe('median', getMedian(times), medianMs)}  ${describe('max', slowest, maxMs)}`
  const scaleMs = getLatencyScale(network).maxMs
  const counts = Array.from(
    { length: histogramBins },
    (_, bin) =>
      times.filter((ms) => Math.max(1, Math.ceil((ms / scaleMs) * histogramBins)) === bin + 1).length,
  )
  const histogram = counts
    .map((count) => (count === 0 ? symbols.empty : formatLevel(count / Math.max(...counts), symbols.levels)))
    .join('')
  const title = paint('strong', `${formatNumber(times.length)} complete:`)
  const full = `${title} ${figures}   histogram 0 ${paint('accent', histogram)} ${formatShortTime(scaleMs)}`
  return times.length >= histogramBins && measureWidth(full) <= width ? full : `${title} ${figures}`
}

/** A one-character bar for a fraction from 0 to 1. Only 0 is blank. */
export function formatLevel(fraction: number, levels: readonly string[]): string {
  return levels[Math.ceil(fraction * levels.length) - 1] ?? ' '
}
