import { basename } from 'node:path'
import { groupBy } from '../../../common/collections.ts'
import type { RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type {
  CodeLine,
  CodeRecording,
  CodeStep,
  SourceOutlines,
} from '../../../runtime/program/code-recording.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { findTrigger } from '../playback/explanation.ts'
import type { OpeningReason } from '../viewer/opening-reason.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { getFollowedValue, involvesValue, listEdits } from './edits.ts'
import { type CodeFinding, getFinding } from './finding.ts'
import { locateFinding } from './finding-line.ts'
import { findChangingLine, splitSources } from './mentions.ts'
import { findDecliningLine } from './skipped-code.ts'

/** The selected node's code at the clock. */
export type CodeView = {
  /** The lines of each file. */
  sources: { [file: string]: string[] }
  outlines?: SourceOutlines | undefined
  /** All steps of the node. */
  steps: CodeStep[]
  /** The step on display, or -1 if the node hasn't run yet. */
  index: number
  /** The line under the cursor. */
  line: CodeLine | undefined
  /** Set if the step on display has a part in the failure. */
  finding?: CodeFinding | undefined
}

export type RecordedCode = Extract<CodeRecording, { kind: 'recorded' }>

const stepsByRecording = new WeakMap<RecordedCode, Map<string, CodeStep[]>>()

/** Returns the same array each time, so that it can be the key of a cache. */
export function listNodeSteps(recording: RecordedCode, node: string): CodeStep[] {
  const byNode = stepsByRecording.get(recording) ?? groupBy(recording.steps, (step) => step.node)
  stepsByRecording.set(recording, byNode)
  return byNode.get(node) ?? []
}

export function buildCodeView(viewer: RunViewerState, recording: RecordedCode): CodeView {
  const { node, at, code } = viewer
  const steps = listNodeSteps(recording, node)
  const eventId = code?.index === undefined ? (code?.eventId ?? findExplainedEvent(viewer)) : undefined
  const isTarget = (event: { eventId?: number }) => eventId !== undefined && event.eventId === eventId
  const target = steps.findIndex((step) => isTarget(step) || step.sends.some(isTarget))
  const index = code?.index ?? (target === -1 ? steps.findLastIndex((step) => step.at <= at) : target)
  const step = steps[index]
  const sources = splitSources(recording)
  const source = viewer.explanation?.check.steps?.[viewer.step ?? -1]?.source
  const edits = listEdits(steps).filter((recorded) => recorded.step === step)
  const findEditedLine = (candidates: typeof edits) =>
    (candidates.findLast(({ edit }) => involvesValue(edit, getFollowedValue(viewer))) ?? candidates[0])?.line
  const changed = step?.changes.find(({ path }) => path[0] === code?.changed)?.path[0]
  const found = getFinding(viewer, recording)
  const finding =
    found && found.step === step
      ? { ...found, line: locateFinding(viewer, found, { sources, outlines: recording.outlines, steps }) }
      : undefined
  const line =
    code?.line ??
    (step && code?.reason && locateReason(code.reason, step, edits)) ??
    (changed === undefined && code?.index !== undefined ? finding?.line : undefined) ??
    findEditedLine(edits.filter(({ edit }) => edit.path[0] === changed)) ??
    (step && changed !== undefined ? findChangingLine(sources, step, changed) : undefined) ??
    step?.sends.find(isTarget)?.line ??
    step?.lines.find(({ file, line }) => line === source?.line && basename(file) === basename(source.file)) ??
    step?.caught[0]?.line ??
    findEditedLine(edits) ??
    (target === -1 ? step?.sends[0]?.line : undefined) ??
    step?.lines[0]
  return {
    sources,
    outlines: recording.outlines,
    steps,
    index,
    finding,
    line: line && { file: line.file, line: line.line },
  }
}

/** The line that the reason names, or else the one that stored the message's contents or declined to. */
function locateReason(reason: OpeningReason, step: CodeStep, edits: RecordedEdit[]): CodeLine | undefined {
  if (reason.kind === 'canceled-timer' || reason.kind === 'omitted') return reason.line
  // A line that stored the message's other values is the one that passed over this value.
  if (reason.kind === 'ignored') return edits.at(-1)?.line ?? findDecliningLine(step) ?? step.end?.line
  if (reason.kind !== 'write-arrived') return undefined
  const stored = edits.findLast(({ edit }) => edit.path.includes(reason.key))
  return stored ? stored.line : findDecliningLine(step)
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
export function findLastChange(
  { steps, index }: Pick<CodeView, 'steps' | 'index'>,
  name: string | undefined,
): number {
  return steps.findLastIndex(
    ({ changes }, other) => other < index && changes.some(({ path }) => path[0] === name),
  )
}
