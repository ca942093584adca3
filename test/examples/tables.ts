import assert from 'node:assert/strict'
import { getFailureTime } from '../../lib/analysis/propagation/failure.ts'
import { buildNetworkView, hasReplicaState } from '../../lib/analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../lib/analysis/table/build-frame.ts'
import { downsample } from '../../lib/common/collections.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { paintPlain } from '../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../lib/render/format/symbols.ts'
import { measureWidth } from '../../lib/render/format/text.ts'
import { renderWholeHistory } from '../../lib/render/pictures/history/history-text.ts'
import { buildViewerHistory } from '../../lib/render/pictures/history/viewer-history.ts'
import { buildNetworkPicture, hasNetworkPicture } from '../../lib/render/pictures/network/picture.ts'
import { renderNetworkPicture } from '../../lib/render/pictures/network/picture-text.ts'
import { renderRunTable } from '../../lib/render/pictures/table/run-table.ts'
import { hasHistory } from '../../lib/render/viewer/table-view.ts'
import { createViewer, type RunViewerState } from '../../lib/render/viewer/viewer-state.ts'
import { getFailureHeading } from '../../lib/report/failure-heading.ts'
import type { CheckResult } from '../../lib/report/report.ts'
import { observesReplicas } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'

/** These checks are about the replicas' state, so the table must mark a cell. */
const stateChecks = [
  'no-lost-values',
  'convergence',
  'delivery',
  'latency',
  'stays-removed',
  'siblings',
  'no-false-drops',
  'rejoin',
]

const topologyTasks = ['1.1', '1.2', '1.3', '3.1', '3.2', '3.3']

function expectNetworkToFit(task: Task, viewer: RunViewerState): void {
  assert.equal(
    viewer.network.trace.plan.teachesTopology ?? false,
    topologyTasks.includes(task.number),
    'teachesTopology disagrees with topologyTasks.',
  )
  if (!hasNetworkPicture(viewer)) return
  const canvas = { width: 76, height: 14, paint: paintPlain, symbols: unicodeSymbols }
  assert(renderNetworkPicture(buildNetworkPicture(viewer), canvas), "The network picture doesn't fit.")
}

/** The history ends where the check fails, under the report's heading, and marks each node that the check names. */
function expectHistoryToAgree(viewer: RunViewerState, check: CheckResult): void {
  const history = buildViewerHistory(viewer, 76)
  const last = history.rows.at(-1)
  assert.equal(last?.at, getFailureTime(check.at ?? 0, check.steps))
  assert.equal(last.violation?.rule, getFailureHeading(check))
  const marked = history.nodes.filter((_, column) => last.cells[column]?.errors.length)
  assert(marked.length > 0, 'The history marks no node.')
  for (const node of check.nodes ?? []) assert(marked.includes(node), `The history doesn't mark ${node}.`)
  for (const width of [36, 76]) {
    const style = { width, paint: paintPlain, symbols: unicodeSymbols }
    const lines = renderWholeHistory(buildViewerHistory(viewer, width), style)
    assert.deepEqual(
      lines.filter((line) => measureWidth(line) > width),
      [],
    )
  }
}

export function expectMarked(task: Task, trace: Trace, check: CheckResult): void {
  const viewer = createViewer(trace, check)
  expectNetworkToFit(task, viewer)
  // Only a task that plots a number, or has no state, may observe it without a replica model.
  assert.equal(
    trace.plan.replicas !== undefined,
    observesReplicas(trace.plan),
    'A plan must have a replica model exactly if it observes replicas.',
  )
  if (!hasReplicaState(viewer.network)) return
  if (hasHistory(viewer)) expectHistoryToAgree(viewer, check)
  const { marks, rows } = buildTableFrame(viewer.network, viewer.at, { failure: viewer.focus })
  if (stateChecks.includes(check.id)) {
    assert(marks.length > 0, `The table has no mark for ${check.id}.`)
    assert(
      rows.flatMap(({ cells }) => cells).some(({ state, status }) => state && status === 'wrong'),
      `The table shows no wrong cell for ${check.id}.`,
    )
  }

  for (const [width, height] of [
    [36, 6],
    [76, 14],
    [116, 30],
  ] as const) {
    const lines = renderRunTable(viewer, 'overview', {
      width,
      height,
      paint: paintPlain,
      symbols: unicodeSymbols,
    })
    const fits = lines.length <= height && lines.every((line) => measureWidth(line) <= width)
    assert(fits, `The table exceeds ${width}×${height}:\n${lines.join('\n')}`)
  }
}

export function listMarks(trace: Trace): string[] {
  const network = buildNetworkView(trace)
  if (!hasReplicaState(network)) return []
  const { changeTimes, end } = network.propagation
  return [...downsample(changeTimes, 12), end].flatMap((at) => {
    const { marks, headline } = buildTableFrame(network, at)
    return marks.length === 0
      ? []
      : `${trace.plan.scenario}, seed ${trace.plan.seed}, at ${at} ms: ${headline}`
  })
}
