import { CallIndex } from '../../../analysis/explain/calls.ts'
import { findEntry, listTimeline, type TimelineEntry } from '../../../analysis/explain/timeline.ts'
import { isGoFile } from '../../../common/language.ts'
import type { Run } from '../../../rules/checks/run.ts'
import type { CodeLine, CodeRecording } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import type { KeyBinding } from '../../kit/keys/keymap.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'

export type StepperPosition = Parameters<typeof findEntry>[1]

/** Every event of one run. `variable` is the one that's shown in full. */
export type StepperState = {
  title: string
  source: Run
  /** The program to record. Undefined if its code isn't the learner's to see. */
  file: string | undefined
  code:
    | { kind: 'loading'; wanted: StepperPosition }
    | { kind: 'recorded'; calls: CallIndex }
    | { kind: 'absent'; reason: string }
  entries: TimelineEntry[]
  index: number
  variable?: string | undefined
  /** Set if the code is the learner's own. */
  bindEdit?: ((state: AppState, shown: CodeLine | undefined) => KeyBinding) | undefined
}

export type StepperAction =
  | { kind: 'stepper-go'; index: number }
  | { kind: 'stepper-variable' }
  | { kind: 'stepper-recorded'; recording: CodeRecording | { kind: 'error'; message: string } }

/** The name that selects the whole body of the event's message. It isn't an identifier, so no variable has it. */
export const messageName = 'the message'

export function openStepper(
  title: string,
  source: Run,
  file: string | undefined,
  wanted: StepperPosition,
): StepperState {
  const entries = listTimeline(source)
  return {
    title,
    source,
    file,
    code: file === undefined ? { kind: 'absent', reason: '' } : { kind: 'loading', wanted },
    entries,
    index: findEntry(entries, wanted, source),
  }
}

export const stepperSlot = createSlot('stepper', reduceStepper)

function reduceStepper(state: StepperState, action: StepperAction): StepperState {
  const { entries, code, source } = state
  switch (action.kind) {
    case 'stepper-go': {
      const { at = 0, node, event } = entries[action.index] ?? {}
      return {
        ...state,
        index: action.index,
        code: code.kind === 'loading' ? { ...code, wanted: { at, node, eventId: event?.id } } : code,
      }
    }
    case 'stepper-variable': {
      const names = listNames(state)
      return { ...state, variable: names[names.indexOf(state.variable ?? '') + 1] }
    }
    case 'stepper-recorded': {
      const { recording } = action
      if (code.kind !== 'loading') return state
      if (recording.kind !== 'recorded')
        return {
          ...state,
          code: {
            kind: 'absent',
            reason: recording.kind === 'error' ? recording.message : reasons[recording.reason],
          },
        }
      const calls = new CallIndex(source, recording)
      const withCode = listTimeline(source, calls)
      return {
        ...state,
        code: { kind: 'recorded', calls },
        entries: withCode,
        index: findEntry(withCode, code.wanted, source),
      }
    }
  }
}

const reasons: Record<Extract<CodeRecording, { kind: 'unavailable' }>['reason'], string> = {
  'unsupported-language': "The workbench can't record which lines of this program ran.",
  'program-changed': 'Your program has changed since this run. Grade it again to see its code.',
  'too-large': 'This run is too large to show its code.',
  'did-not-finish': "The program ran out of time or memory, so we don't know which lines ran.",
}

export const getCalls = ({ code }: StepperState) => (code.kind === 'recorded' ? code.calls : undefined)

/** A Maelstrom test's screen knows its program only from the recording. */
const getMainFile = (state: StepperState): string => getCalls(state)?.recording.file ?? state.file ?? ''

/** A Go recording has lines, but no values. */
export const hasVariables = (state: StepperState): boolean => !isGoFile(getMainFile(state))

export function getMessage({ entries, index, source }: StepperState) {
  const event = entries[index]?.event
  return event && 'message' in event ? source.index.sent[event.message]?.event : undefined
}

/** The event's message, and then its node's variables, starting with those that it changed. */
export function listNames(state: StepperState): string[] {
  const call = state.entries[state.index]?.call
  const { edits = [], variables } = (call && getCalls(state)?.stateOf(call)) ?? {}
  return [
    ...new Set([
      ...(getMessage(state) ? [messageName] : []),
      ...edits.map(({ path }) => path[0] ?? ''),
      ...(variables?.parts.keys() ?? []),
    ]),
  ]
}

/** The line that changed the selected variable in this event, or else the event's first line, preferably in the main file. */
export function getFocusLine(state: StepperState): CodeLine | undefined {
  const { entries, index, variable } = state
  const { changes = [], lines = [] } = entries[index]?.call ?? {}
  const changed = changes.find(({ path, line }) => line && path[0] === variable)?.line
  return changed ?? lines.find(({ file }) => file === getMainFile(state)) ?? lines[0]
}

/** The nearest event at the same node, or -1. */
export function findAtSameNode({ entries, index }: StepperState, by: 1 | -1): number {
  for (let other = index + by; entries[other]; other += by)
    if (entries[other]?.node === entries[index]?.node) return other
  return -1
}

/** The last earlier event that changed the selected variable, or -1. */
export function findLastChange({ entries, index, variable }: StepperState): number {
  const current = entries[index]
  if (variable === undefined || current === undefined) return -1
  return entries.findLastIndex(
    ({ node, call }, other) =>
      other < index &&
      node === current.node &&
      call !== current.call &&
      call?.changes.some(({ path }) => path[0] === variable),
  )
}

/** The event whose code sent the message, or -1. */
export function findSender(state: StepperState): number {
  const message = getMessage(state)
  const sender = message && !isClient(message.src) && getCalls(state)?.callOf(message)
  return sender && sender !== state.entries[state.index]?.call
    ? state.entries.findIndex(({ call }) => call === sender)
    : -1
}
