import { basename } from 'node:path'
import type { CodeLine, CodeRecording, CodeStep } from '../../../runtime/program/code-recording.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { findTrigger } from '../playback/explanation.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { findChangingLine } from './mentions.ts'

/** The selected node's code at the clock. */
export type CodeView = {
  /** The lines of each file. */
  sources: { [file: string]: string[] }
  /** All steps of the node. */
  steps: CodeStep[]
  /** The step on display, or -1 if the node hasn't run yet. */
  index: number
  /** The line under the cursor. */
  line: CodeLine | undefined
}

export function buildCodeView(
  viewer: RunViewerState,
  recording: Extract<CodeRecording, { kind: 'recorded' }>,
): CodeView {
  const { node, at, code } = viewer
  const steps = recording.steps.filter((step) => step.node === node)
  const eventId = code?.index === undefined ? (code?.eventId ?? findExplainedEvent(viewer)) : undefined
  const isTarget = (event: { eventId?: number }) => eventId !== undefined && event.eventId === eventId
  const target = steps.findIndex((step) => isTarget(step) || step.sends.some(isTarget))
  const index = code?.index ?? (target === -1 ? steps.findLastIndex((step) => step.at <= at) : target)
  const step = steps[index]
  const sources = Object.fromEntries(
    Object.entries(recording.sources).map(([file, text]) => [file, text.trimEnd().split('\n')]),
  )
  const source = viewer.explanation?.check.steps?.[viewer.step ?? -1]?.source
  const line =
    code?.line ??
    (step && code?.changed !== undefined ? findChangingLine(sources, step, code.changed) : undefined) ??
    step?.sends.find(isTarget)?.line ??
    step?.lines.find(({ file, line }) => line === source?.line && basename(file) === basename(source.file)) ??
    step?.caught[0]?.line ??
    step?.lines[0]
  return {
    sources,
    steps,
    index,
    line: line && { file: line.file, line: line.line },
  }
}

/**
 * The event behind the selected step. A step without one, such as "n1 never sent it", continues the node's previous
 * step, unless time has passed since then.
 */
function findExplainedEvent({
  explanation,
  step = -1,
  network,
  at,
  node,
}: RunViewerState): number | undefined {
  const explained = explanation?.check.steps
    ?.slice(0, step + 1)
    .findLast((other) => other.eventId !== undefined && other.at === at && other.node === node)
  return findTrigger(network, explained?.eventId)?.id
}

export function getTriggerEvent({ network }: RunViewerState, view: CodeView): TraceEvent | undefined {
  return network.trace.events[view.steps[view.index]?.eventId ?? -1]
}

/** The latest step before the one on display that changed the variable, or -1. */
export function findLastChange({ steps, index }: CodeView, name: string | undefined): number {
  return steps.findLastIndex(
    ({ changes }, other) => other < index && changes.some(({ path }) => path[0] === name),
  )
}
