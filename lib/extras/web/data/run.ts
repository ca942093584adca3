import { findPartitionSides } from '../../../analysis/propagation/partition-sides.ts'
import { listHolders } from '../../../analysis/propagation/propagation.ts'
import { downsample } from '../../../common/collections.ts'
import type { ChartPlot } from '../../../render/chart/chart-model.ts'
import { findKeyframes } from '../../../render/viewer/keyframes.ts'
import { hasHistory } from '../../../render/viewer/table-view.ts'
import { buildTimeline } from '../../../render/viewer/timeline.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { getBlameTime } from '../../../report/blame.ts'
import type { Bundle } from '../../../runtime/program/bundle.ts'
import type { PageChart, PageStep, RunData, TimeSeries } from '../player/run-data.ts'
import { pickPageEvents } from './events.ts'
import { buildPageNetwork } from './network.ts'
import { formatValueName, sampleSeries, sortTimes } from './sampling.ts'
import { listPageSources } from './sources.ts'
import { buildPageHistory, buildPageTable, maxRows } from './table.ts'

type RunDataInput = {
  viewer: RunViewerState
  steps: PageStep[]
  bundle: Bundle | undefined
}

const maxKeyframes = 120
const afterFailureMs = 2000

/** Turns the viewer's models, which need the whole trace, into plain data of a bounded size. */
export function buildRunData({ viewer, steps, bundle }: RunDataInput): RunData {
  const { network, focus, chart, flow } = viewer
  const omissions = new Set<string>()
  const omit = (note: string) => omissions.add(note)
  const anchors = sortTimes([viewer.at, ...steps.map(({ at }) => at)])
  const failureTimes = focus ? [focus.at] : []
  // If the run continues long after the failure, the failure would get too little of the time axis.
  const until = focus ? Math.max((anchors.at(-1) ?? 0) * 1.25 + afterFailureMs, ...failureTimes) : Infinity
  // The viewer's keyframes also cover the other values, but the table has room for few of them.
  const hasManyValues = flow.value !== undefined && network.propagation.values.length > maxRows
  const allKeyframes = hasManyValues
    ? findKeyframes(network, flow, focus)
    : viewer.timeline.map(({ at }) => at)
  const keyframes = downsample(sortTimes(allKeyframes.map((at) => Math.min(at, until))), maxKeyframes)
  const keyMoments = focus
    ? anchors
    : [...downsample(keyframes, 6), ...downsample(steps, 12).map(({ at }) => at)]
  const { events, hasFlights } = pickPageEvents(network, keyMoments, until, omit)
  const plot = chart?.plot(viewer.node)
  // The axis is stretched around messages so that they visibly travel, unless that would distort a line chart.
  const eventTimes =
    plot?.kind === 'lines'
      ? []
      : sortTimes(events.flatMap(({ at, flight }) => (flight ? [flight.sentAt, flight.endsAt] : [at])))
  const timeline = buildTimeline([
    ...anchors,
    ...failureTimes,
    ...keyframes,
    ...downsample(
      eventTimes.filter((at) => at <= until),
      maxKeyframes,
    ),
  ])
  // JSON has no Infinity.
  const never = Math.max(network.trace.end.at, timeline.at(-1)?.at ?? 0) + 1
  const times = timeline.map(({ at }) => at)
  const history = hasHistory(viewer) ? buildPageHistory(viewer) : undefined
  const table = history ? undefined : buildPageTable(viewer, times)
  return {
    timeline,
    initial: { at: viewer.at },
    failedAt: focus && getBlameTime(focus.blame),
    status: buildStatus(viewer) ?? table?.frames.map(([at, { headline }]) => [at, headline]) ?? [],
    steps,
    events,
    partitions: network.partitions.map(({ name, from, to, links }) => ({
      name,
      from,
      to: Math.min(to, never),
      links: [...links],
    })),
    sides: sampleSeries(
      network.partitions.flatMap(({ from, to }) => [from, to]),
      (at) => findPartitionSides(network, at),
    ),
    network: buildPageNetwork(viewer, hasFlights),
    history,
    table,
    chart: plot && trimPlot(plot, until),
    sources: listPageSources(bundle, steps),
    omissions: [...omissions],
  }
}

const maxChartPoints = 1500

function trimPlot(plot: ChartPlot, until: number): PageChart {
  let note: string | undefined
  const limit = Math.floor(maxChartPoints / (plot.kind === 'lines' ? plot.lines : plot.lanes).length)
  function trim<T>(series: TimeSeries<T>): TimeSeries<T> {
    const visible = series.filter(([at]) => at <= until)
    if (visible.length > limit) note = 'The chart skips some changes.'
    return downsample(visible, limit)
  }
  return plot.kind === 'lines'
    ? { ...plot, lines: plot.lines.map(({ label, points }) => ({ label, points: trim(points) })), note }
    : { ...plot, lanes: plot.lanes.map(({ node, cells }) => ({ node, cells: trim(cells) })), note }
}

function buildStatus({
  network,
  chart,
  flow: { value },
  node,
}: RunViewerState): TimeSeries<string> | undefined {
  if (chart)
    return sampleSeries(downsample(sortTimes(chart.keyframes), 1000), (at) => chart.summary(at, node))
  if (value === undefined) return undefined
  const times = [...value.presence.values()].flat().flatMap(({ from, to }) => [from, to])
  const total = network.propagation.nodes.length
  const name = formatValueName(value)
  return sampleSeries(times, (at) => {
    const count = listHolders(value, at).length
    return `${count} of ${total} ${count === 1 ? 'has' : 'have'} ${name}`
  })
}
