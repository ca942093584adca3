import type { History } from '../../../analysis/history/history.ts'
import { buildRunHistory } from '../../../analysis/history/run-history.ts'
import type { HistorySubject } from '../../../analysis/history/subject.ts'
import { compareReplicas } from '../../../analysis/replicas/compare.ts'
import { hasUnreadKeys } from '../../../simulator/trace/observed-keys.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrap } from '../../format/text.ts'
import type { RunViewerState } from '../../viewer/viewer-state.ts'
import { maxSmallTableNodes } from './captions.ts'
import { measureCells } from './history-text.ts'

/** The room that the cells should leave for their captions. */
const captionWidth = 24
/** A store's cell takes a line for each entry. */
const maxCellLines = 3

/**
 * The history with the most state that fits in `width` columns. A playground's ends at its clock, and any other at its
 * failure or its end.
 */
export function buildViewerHistory(viewer: RunViewerState, width: number): History {
  const { network, focus, at, chart, flow } = viewer
  const { plan } = network.trace
  const { nodes, replicas } = plan
  const until = network.isLive ? at : (focus?.at ?? network.propagation.end)
  const build = (subject?: HistorySubject) => buildRunHistory(network, { until, failure: focus, subject })
  const fits = (history: History) => measureCells(history) + captionWidth <= width

  if (replicas?.kind === 'membership') return build({ kind: 'member', member: chart?.subject ?? viewer.node })
  if (replicas?.kind === 'counter' || flow.value === undefined) return build()
  const { value, record } = flow.value
  const followValue = () => build({ kind: 'value', value, record })
  if (nodes.length > maxSmallTableNodes) return followValue()
  const whole = build()
  if (record === undefined) return fits(whole) ? whole : followValue()

  const isTall = whole.rows.some(({ cells }) => cells.some(({ entries }) => entries.length > maxCellLines))
  const followsKey = hasUnreadKeys(plan) || (whole.hasSeveralKeys && (isTall || !fits(whole)))
  const store = followsKey ? build({ kind: 'key', key: String(record.key) }) : whole
  // One write says little without its rivals, so a store first gives up the room for its captions.
  return measureCells(store) <= width ? store : followValue()
}

/** Something that the task allows, but that the rows don't make obvious, such as a write that lost to an older one. */
export function renderNotice(
  { network, at, focus }: RunViewerState,
  { paint, width }: RenderOptions,
): string[] {
  const notice = compareReplicas(network, at, focus).items.find((item) => item.notice)?.notice
  return notice ? wrap(paint('warn', notice), width) : []
}
