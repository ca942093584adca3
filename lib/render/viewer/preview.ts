import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import { isUnusualKey } from '../../analysis/propagation/propagation.ts'
import { buildValueFlow } from '../../analysis/propagation/value-flow.ts'
import { getReplicaModel } from '../../analysis/replicas/models.ts'
import { measureConcurrency } from '../../analysis/table/latency.ts'
import type { CheckResult } from '../../report/report.ts'
import { getWritten } from '../../simulator/protocol/message.ts'
import { createCutoffEnd } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { listFailureTimes } from './keyframes.ts'
import { buildTimeline, positionToTime, type Timeline } from './timeline.ts'
import { createViewer, type RunViewerState } from './viewer-state.ts'

/** A short playback of a run's table while grading continues. `source` is the whole run, and `elapsedMs` is real time. */
export type RunPreview = { source: Trace; viewer: RunViewerState; elapsedMs: number; isRepeat?: boolean }

const playMs = 1600
/** The last frame stays for a moment, so that it can be read. */
const holdMs = { passing: 600, failing: 1200 }
/** Indexing a longer trace during grading would delay key presses. */
export const maxLiveEvents = 20_000
/** About as many values as the table has rows. */
const shownValues = 12
const minFollowedValues = 5
/** The most nodes that fit across 80 columns. */
const maxVisibleNodes = 50
/** The most nodes whose cells have room for text. */
const maxTextNodes = 6

/** How worthwhile a run is to watch: 0 if nothing can spread in it, and more for a larger cluster that still fits. */
export function ratePreview({ plan, events }: Trace): number {
  const { length } = plan.nodes
  const model = getReplicaModel(plan)
  if (length === 1 || !model || !events.some(({ kind }) => kind === 'learn')) return 0
  return length > (model.hasText ? maxTextNodes : maxVisibleNodes) ? 1 : length
}

/**
 * Graders write odd data to find bugs, but it only distracts from a run that passed. Writes to unusual keys don't count,
 * because a preview leaves those keys out.
 */
export function hasReadableData({ plan }: Trace): boolean {
  const writes = plan.operations.filter(({ body }) => getWritten(body) !== undefined)
  const shown = writes.filter(({ body }) => !isUnusualKey(body.key))
  if (shown.length === 0) return writes.length === 0
  return shown.every(({ body }) => [body.key ?? [], getWritten(body)].flat().every(isReadable))
}

function isReadable(datum: unknown): boolean {
  if (typeof datum === 'number') return Number.isInteger(datum) && Math.abs(datum) < 1e9
  return typeof datum === 'string' && /^[a-z][\w -]{0,15}$/i.test(datum) && !(datum in Object.prototype)
}

/** A store's table has the unusual keys last, so this many columns leave them out. Other tables have no keys. */
function countOrdinaryKeys({ trace, propagation }: NetworkView): number | undefined {
  if (trace.plan.replicas?.kind !== 'register-store') return undefined
  const keys = propagation.values.map(({ record }) => record?.key)
  return new Set(keys.filter((key) => !isUnusualKey(key))).size || undefined
}

/** A preview that is still playing gives way only to a much larger cluster. */
export function isWorthPlaying(trace: Trace, playing: RunPreview | undefined): boolean {
  return ratePreview(trace) > (playing ? 2 * ratePreview(playing.source) : 0)
}

/** Of a long run that passed, this indexes only the beginning. A failing run is played up to its failure. */
export function createPreview(source: Trace, check?: CheckResult): RunPreview {
  return toPreview(createViewer(check ? source : truncateTrace(source), check), source)
}

export function toPreview(viewer: RunViewerState, source = viewer.network.trace): RunPreview {
  const followed = viewer.focus ? undefined : pickFollowedValues(viewer.network, source)
  const valueCount = viewer.focus ? undefined : (followed?.count ?? countOrdinaryKeys(viewer.network))
  const timeline = buildPreviewTimeline(viewer, followed?.completedAt)
  // A passing run isn't about any one value.
  const flow = viewer.focus ? viewer.flow : buildValueFlow(viewer.network, undefined)
  return advancePreview(
    {
      source,
      viewer: { ...viewer, flow, timeline, valueCount },
      elapsedMs: 0,
    },
    0,
  )
}

export function advancePreview(preview: RunPreview, ms: number): RunPreview {
  const elapsedMs = preview.elapsedMs + ms
  const at = positionToTime(preview.viewer.timeline, Math.min(1, elapsedMs / playMs))
  return { ...preview, elapsedMs, viewer: { ...preview.viewer, at, isPlaying: true } }
}

export const hasPreviewEnded = ({ elapsedMs, viewer }: RunPreview) =>
  elapsedMs >= playMs + (viewer.focus ? holdMs.failing : holdMs.passing)

function truncateTrace(trace: Trace): Trace {
  const cutAt = trace.events[maxLiveEvents]?.at
  if (cutAt === undefined) return trace
  // Cutting between two instants keeps each handler together with its changes.
  const events = trace.events.slice(0, maxLiveEvents).filter(({ at }) => at < cutAt)
  return { ...trace, events, end: createCutoffEnd('work', maxLiveEvents, events.at(-1)?.at ?? 0) }
}

/** How many values a preview has time for. */
function countPlayableValues(network: NetworkView): number {
  return getReplicaModel(network.trace.plan)?.isWriteOnce
    ? Math.ceil(2 * (shownValues + measureConcurrency(network)))
    : Infinity
}

/**
 * Steady traffic always has values in flight, which would look like a failure in the last frame. So the preview of a
 * long run that passed follows its first values until every node has them.
 */
function pickFollowedValues(
  network: NetworkView,
  source: Trace,
): { count: number; completedAt: number } | undefined {
  const { values, nodes, end } = network.propagation
  const maxCount = countPlayableValues(network)
  const playable = values.slice(0, maxCount)
  if (maxCount === Infinity || (network.trace === source && playable.length === values.length))
    return undefined
  const completions = playable.map(({ presence }) =>
    Math.max(...nodes.map((node) => presence.get(node)?.[0]?.from ?? Infinity)),
  )
  const unfinished = completions.findIndex((at) => at > end)
  const count = unfinished === -1 ? playable.length : unfinished
  return count < minFollowedValues
    ? undefined
    : { count, completedAt: Math.max(...completions.slice(0, count)) }
}

/**
 * Spaces the changes evenly, so that every frame shows one. Under load, it covers a screenful or two of values: the first
 * ones, or those around the value that failed.
 */
function buildPreviewTimeline({ network, focus }: RunViewerState, endsAt: number | undefined): Timeline {
  const { changeTimes, values, end } = network.propagation
  const valueCount = countPlayableValues(network)
  const failureTimes = focus ? listFailureTimes(focus) : []
  const failed = focus?.value ? values.indexOf(focus.value) : 0
  const first = failed < valueCount ? 0 : failed - Math.floor(valueCount / 3)
  const from = first === 0 ? 0 : (values[first]?.written?.at ?? 0)
  // The replicas may recover later, and the last frame should show the failure.
  const until =
    endsAt ??
    Math.min(values[first + valueCount]?.written?.at ?? end, focus ? Math.max(...failureTimes) : end)
  const times = [...changeTimes.filter((at) => from <= at && at <= until), ...failureTimes]
  // The quiet interval before a missed deadline is part of the failure, so it gets a share of the playback too.
  const clockWeight = focus ? 0.5 : 0
  return buildTimeline(times.length > 0 ? times : [end], clockWeight)
}
