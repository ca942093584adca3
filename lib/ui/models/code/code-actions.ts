import { isClient } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { findTrigger } from '../playback/explanation.ts'
import {
  getSelectedRow,
  getStepIndex,
  type RunViewerState,
  seek,
  selectStep,
} from '../viewer/viewer-state.ts'
import { type CodeView, findLastChange, getTriggerEvent } from './code-view.ts'
import { getFollowedVariable } from './history.ts'
import { findAdjacentStep } from './idle-timers.ts'
import { listAllLines } from './mentions.ts'
import { listVariables } from './variables.ts'

export type CodeAction =
  | { kind: 'code-step' | 'code-line' | 'code-variable'; by: 1 | -1 }
  | { kind: 'code-last-change' | 'code-sender' }

export function reduceCode(viewer: RunViewerState, view: CodeView, action: CodeAction): RunViewerState {
  switch (action.kind) {
    case 'code-step': {
      const explainedTimes = viewer.explanation?.steps.map(({ at }) => at)
      const next = findAdjacentStep(view.steps, view.index, action.by, explainedTimes)
      return goToStep(viewer, view.steps, next, viewer.code?.changed)
    }
    case 'code-last-change': {
      const variable = getFollowedVariable(viewer, view)
      const moved = goToStep(viewer, view.steps, findLastChange(view, variable), variable)
      // The variable's history takes the place of the list.
      return { ...moved, variable: undefined }
    }
    case 'code-sender':
      return goToSender(viewer, getTriggerEvent(viewer, view))
    case 'code-line': {
      const lines = listAllLines(view.sources)
      const current = lines.findIndex(({ file, line }) => file === view.line?.file && line === view.line.line)
      const line = lines[current + action.by] ?? view.line
      return { ...viewer, isPlaying: false, code: { ...viewer.code, line } }
    }
    case 'code-variable': {
      // The cycle includes "no variable", which gives the scroll keys back to the source.
      const names = [undefined, ...listVariables(view).map(({ name }) => name)]
      const next = Math.max(0, names.indexOf(viewer.variable)) + action.by
      return { ...viewer, variable: names.at(next % names.length) }
    }
  }
}

/** Selects the code that sent the selected message. Needs only the trace, so it works before the code is recorded. */
export function goToSelectedMessage(viewer: RunViewerState): RunViewerState {
  const row = viewer.diagram.rows[getSelectedRow(viewer)]
  const message = row?.kind === 'event' ? row.event.message : undefined
  return goToSender(viewer, viewer.network.index.sent[message ?? -1]?.event)
}

/** Selects the step of the explanation that happened last, and with it the code behind that step. */
export function goToExplanationStep(viewer: RunViewerState): RunViewerState {
  // In a short window, a selected variable would hide the source. Setting `code` tells `openCode` to stay here.
  return { ...selectStep(viewer, getStepIndex(viewer) ?? 0), variable: undefined, code: {} }
}

/** Selects one of the selected node's steps, and follows the variable `changed`. */
export function goToStep(
  viewer: RunViewerState,
  steps: CodeView['steps'],
  index: number,
  changed?: string,
): RunViewerState {
  const step = steps[index]
  if (step === undefined) return viewer
  const isHere = viewer.explanation?.steps.map(({ at, node }) => at === step.at && node === viewer.node) ?? []
  const explained = viewer.step !== undefined && isHere[viewer.step] ? viewer.step : isHere.indexOf(true)
  return { ...selectStep(seek(viewer, step.at), explained), code: { index, changed } }
}

function goToSender(viewer: RunViewerState, event: TraceEvent | undefined): RunViewerState {
  const send = event && 'message' in event ? viewer.network.index.sent[event.message]?.event : undefined
  const target = findTrigger(viewer.network, send?.id)
  return target ? goToEvent(viewer, target) : viewer
}

function goToEvent(viewer: RunViewerState, event: TraceEvent): RunViewerState {
  const actor = 'src' in event ? (event.kind === 'send' ? event.src : event.dest) : undefined
  const node = 'node' in event ? event.node : actor
  if (node === undefined || isClient(node)) return seek(viewer, event.at)
  return { ...seek(viewer, event.at, node), code: { eventId: event.id } }
}
