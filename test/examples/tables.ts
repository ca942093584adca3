import assert from 'node:assert/strict'
import { explainFailure } from '../../lib/analysis/explain/explain.ts'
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
import type { Explanation } from '../../lib/report/explanation.ts'
import type { CheckResult } from '../../lib/report/report.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { observesReplicas } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { expectSameAccount } from './same-account.ts'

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

function expectHistoryToFit(viewer: RunViewerState): void {
  for (const width of [36, 76]) {
    const style = { width, paint: paintPlain, symbols: unicodeSymbols }
    const lines = renderWholeHistory(buildViewerHistory(viewer, width), style)
    assert.deepEqual(
      lines.filter((line) => measureWidth(line) > width),
      [],
    )
  }
}

/** The table tells the same failure as Why, and fits its pane. `explanation` is the report's, if it has one. */
export function expectMarked(task: Task, trace: Trace, check: CheckResult, explanation?: Explanation): void {
  const viewer = createViewer(trace, check, { explanation })
  expectSameAccount(viewer, explanation ?? explainFailure(check, new Run(trace)))
  expectNetworkToFit(task, viewer)
  // Only a task that plots a number, or has no state, may observe it without a replica model.
  assert.equal(
    trace.plan.replicas !== undefined,
    observesReplicas(trace.plan),
    'A plan must have a replica model exactly if it observes replicas.',
  )
  if (!hasReplicaState(viewer.network)) return
  if (hasHistory(viewer)) expectHistoryToFit(viewer)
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
