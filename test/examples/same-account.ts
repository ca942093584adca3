import assert from 'node:assert/strict'
import { hasReplicaState } from '../../lib/analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../lib/analysis/table/build-frame.ts'
import { sanitize } from '../../lib/common/sanitize.ts'
import { paintPlain } from '../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../lib/render/format/symbols.ts'
import { renderEvent } from '../../lib/render/pictures/explanation/sequence.ts'
import { listRowTexts } from '../../lib/render/pictures/history/history-text.ts'
import { buildViewerHistory } from '../../lib/render/pictures/history/viewer-history.ts'
import { renderPrintedTable } from '../../lib/render/print/printed-table.ts'
import { hasHistory, hasTable } from '../../lib/render/viewer/table-view.ts'
import type { RunViewerState } from '../../lib/render/viewer/viewer-state.ts'
import type { ExplainedEvent, Explanation } from '../../lib/report/explanation.ts'

const style = { width: 2000, paint: paintPlain, symbols: unicodeSymbols }
const hasCross = (lines: string[]) => lines.some((line) => line.includes(unicodeSymbols.failed))
const isCrossedInWhy = (event: ExplainedEvent) => hasCross(renderEvent(event, new Map(), false, style))
const includesText = (lines: string[], text: string) =>
  squeeze(lines.join('')).includes(squeeze(sanitize(text)))
const squeeze = (text: string) => text.replace(/[\s`]/g, '')

type Mark = { node: string | undefined; at: number }

/** Reads the marks from what Why draws, and not from `getBlame`, which the table uses. */
function listWhyMarks({ events, picture }: Explanation): Mark[] {
  const marks = events
    .filter(isCrossedInWhy)
    .map(({ comparison, node, at }) => ({ node: comparison?.node ?? node, at }))
  if (picture.kind === 'sequence' && picture.outcome)
    for (const { node, isWrong } of picture.outcome.states)
      if (isWrong) marks.push({ node, at: picture.outcome.at })
  if (picture.kind === 'spread')
    for (const { nodes, arrivesAt = picture.to } of picture.rows.filter(({ isWrong }) => isWrong))
      marks.push(...nodes.map((node) => ({ node, at: arrivesAt })))
  return marks
}

/** Throws unless the viewer's table marks the same nodes, times and event as `why`, under the same headline. */
export function expectSameAccount(viewer: RunViewerState, why: Explanation): void {
  if (!hasTable(viewer)) return
  const blamed = why.picture.kind === 'tally' ? undefined : why.events[why.opensOn]
  if (hasHistory(viewer)) expectHistoryToAgree(viewer, why, blamed)
  else if (hasReplicaState(viewer.network)) expectSnapshotToAgree(viewer, why)
  const printed = renderPrintedTable(viewer, style)
  const sentences = why.events
    .filter((event) => event === blamed || isCrossedInWhy(event))
    .map(({ text }) => text)
  for (const text of [why.headline, ...sentences])
    assert(includesText(printed, text), `The table doesn't say: ${text}`)
}

function expectHistoryToAgree(
  viewer: RunViewerState,
  why: Explanation,
  blamed: ExplainedEvent | undefined,
): void {
  const history = buildViewerHistory(viewer, 76)
  const rows = listRowTexts(history, unicodeSymbols).map((text, index) => ({
    ...text,
    at: Number(history.rows[index]?.at),
  }))
  const marks = rows.flatMap(({ cells, at }) =>
    cells.flatMap((lines, column) =>
      hasCross(lines.map(({ text }) => text)) ? { node: history.nodes[column], at } : [],
    ),
  )
  const toSet = (all: Mark[]) => new Set(all.map(({ node, at }) => `${node} at ${at}`))
  assert.deepEqual(toSet(marks), toSet(listWhyMarks(why)))
  const listRows = ({ at, text }: ExplainedEvent) =>
    rows.filter((row) => row.at === at && includesText(row.captions, text))
  for (const event of why.events.filter(({ priority }) => priority === 0))
    assert(listRows(event).length > 0, `A deciding event has no row: ${event.text}`)
  assert.equal(rows.filter(({ isBlamed }) => isBlamed).length, blamed ? 1 : 0)
  assert(!blamed || listRows(blamed).some(({ isBlamed }) => isBlamed), 'The table points at another event.')
}

/** A snapshot lists the wrong events in words, so only a wrong state must have its mark in a cell. */
function expectSnapshotToAgree({ network, focus, at: shownAt }: RunViewerState, why: Explanation): void {
  const listMarked = (at: number) =>
    buildTableFrame(network, at, { failure: focus }).marks.flatMap(({ nodes }) => nodes)
  for (const node of listMarked(shownAt))
    assert(
      listWhyMarks(why).some((mark) => mark.node === node),
      `Only the table marks ${node}.`,
    )
  for (const { node = '', at } of listWhyMarks({ ...why, events: [] }))
    assert(listMarked(at).includes(node), `Only Why marks ${node}.`)
}
