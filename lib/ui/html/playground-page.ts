import { formatMetric, formatTime, pluralize } from '../../grading/checks/format.ts'
import { listActions, type TimedAction } from '../../grading/playground/actions.ts'
import { getExitReason } from '../../grading/report/exit-reason.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { describeAction, formatBody } from '../format/actions.ts'
import { toPlaygroundView } from '../models/cluster/network-view.ts'
import { describeLostWrite, listLostWrites } from '../models/table/lost-write.ts'
import { getClusterStatus } from '../models/viewer/live-viewer.ts'
import { createViewer, rebuildDiagram } from '../models/viewer/viewer-state.ts'
import { maxPageMessages } from './data/events.ts'
import { buildRunData } from './data/run.ts'
import { clip } from './data/sampling.ts'
import type { PageStep } from './player/run-data.ts'
import { renderPlaygroundSection } from './playground-section.tsx'
import { renderReportPage } from './report-page.ts'

export type PlaygroundPageInput = {
  /** For example, "1.5 Partition Healing". */
  title: string
  trace: Trace
  /** The program that ran, whose source the page shows. */
  bundle?: Bundle | undefined
}

const maxSteps = 100

/** The user's actions are the page's steps. Write the result with `writeGeneratedFile` and `pageMarker`. */
export function renderPlaygroundPage({ title, trace, bundle }: PlaygroundPageInput): string {
  const { plan, end } = trace
  const actions = listActions(plan).filter(
    ({ at, action }) => at <= end.at && !(action.kind === 'request' && action.isTraffic),
  )
  const steps = actions.slice(-maxSteps).map((action) => toStep(action, plan.nodes))
  const omissions =
    actions.length > maxSteps ? [`Only the last ${maxSteps} of ${actions.length} actions are listed.`] : []
  const problem = getExitReason(end, bundle?.file ?? 'The program')?.problem
  if (problem) {
    const location = 'location' in end ? end.location : undefined
    steps.push({
      at: end.at,
      text: clip(problem, 500),
      source: location && { file: location.file, line: location.line },
    })
  }
  const featured = { ...createViewer(trace, undefined), at: end.at }
  const network = toPlaygroundView(featured.network)
  const { sent, serverMessages } = network.index
  // In a busy run, every message about one value is more useful than a small sample of all messages.
  // A store is the exception, because its values replace each other.
  const isStore = featured.flow.value?.record !== undefined
  const showsAllMessages = featured.showsAllMessages || isStore || sent.length <= maxPageMessages
  const viewer = rebuildDiagram({ ...featured, network, showsAllMessages })
  const { agreement, messagesPerOperation } = getClusterStatus(viewer)
  const stats = [
    pluralize(plan.nodes.length, 'node'),
    `seed ${plan.seed}`,
    pluralize(actions.length, 'action'),
    `${pluralize(serverMessages.length, 'message')} between nodes`,
    ...(messagesPerOperation === undefined ? [] : [`${formatMetric(messagesPerOperation)} per operation`]),
  ]
  const lostWrites = listLostWrites(network, end.at).map(({ lost, survivor }) =>
    clip(
      `Key ${JSON.stringify(lost.record?.key)}: ${describeLostWrite(network, lost, survivor, end.at, formatTime)}.`,
      300,
    ),
  )
  const run = buildRunData({ viewer, steps, bundle, omissions, followsCluster: showsAllMessages })
  return renderReportPage(title, [renderPlaygroundSection({ run, agreement, problem, lostWrites, stats })])
}

function toStep({ at, action }: TimedAction, nodes: string[]): PageStep {
  const text =
    action.kind === 'request'
      ? `Send ${formatBody(action.body)} to ${action.node}`
      : describeAction(action, nodes)
  return { at, text: clip(text, 300), node: 'node' in action ? action.node : undefined }
}
