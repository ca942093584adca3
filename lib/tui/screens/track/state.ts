import type { Subtrack, Task } from '../../../course/track/task.ts'
import { excludeOptionalTasks, type TrackEntry } from '../../../render/print/track-text.ts'
import { type EditableText, emptyText } from '../../kit/keys/edit-text.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'
import type { LastResult } from './last-result.ts'

export type TrackState = {
  subtracks: Subtrack[]
  entries: TrackEntry[]
  /** The selected task's number. */
  selected: string
  query: EditableText
  /** Whether the search field has focus. */
  searching: boolean
  /** Saves of tasks that aren't open, oldest first. Each stays here until it's graded. */
  saves: { task: Task }[]
  /** Why a task's last save couldn't be graded, by task number. The workspace doesn't record that. */
  buildErrors: Record<string, string | undefined>
  /** Of the selected task. */
  lastResult?: LastResult
}

export type TrackAction =
  | { kind: 'track-select'; by: number }
  | { kind: 'track-search'; query: EditableText }
  | { kind: 'track-task-opened'; number: string }
  | { kind: 'track-save-queued' | 'track-save-dequeued'; task: Task }

export const trackSlot = createSlot('track', reduceTrack)

export const listTrackEntries = (state: AppState) => trackSlot.find(state)?.entries ?? []

function reduceTrack(track: TrackState, action: TrackAction): TrackState {
  switch (action.kind) {
    case 'track-select':
      return select(track, action.by)
    case 'track-search':
      return select({ ...track, searching: true, query: action.query }, 0)
    case 'track-save-queued':
      return { ...track, saves: [...listOtherSaves(track, action.task), { task: action.task }] }
    case 'track-save-dequeued':
      return { ...track, saves: listOtherSaves(track, action.task) }
    case 'track-task-opened': {
      const query = track.selected === action.number ? track.query : emptyText
      return { ...track, selected: action.number, query, searching: false }
    }
  }
}

const listOtherSaves = ({ saves }: TrackState, { number }: Task) =>
  saves.filter(({ task }) => task.number !== number)

export const hasQueuedSave = ({ saves }: TrackState, { number }: Task) =>
  saves.some(({ task }) => task.number === number)

/** Falls back to the first match if the search hides the selected task. */
function select(track: TrackState, by: number): TrackState {
  const visible = listVisibleEntries(track)
  const index = visible.findIndex(({ task }) => task.number === track.selected)
  const next = index === -1 ? 0 : Math.max(0, Math.min(visible.length - 1, index + by))
  return { ...track, selected: visible[next]?.task.number ?? track.selected }
}

/** The tasks that match every word of the query. */
export function listVisibleEntries({ entries, query }: TrackState): TrackEntry[] {
  const words = query.text.toLowerCase().split(/\s+/)
  return entries.filter(({ task }) => {
    const text =
      `${task.number} ${task.slug} ${task.title} ${task.level} ${task.subtrack.title}`.toLowerCase()
    return words.every((word) => text.includes(word))
  })
}

export function getSelectedEntry(track: TrackState): TrackEntry | undefined {
  return listVisibleEntries(track).find(({ task }) => task.number === track.selected)
}

/** A save is newer than the result in the workspace. */
export function getPreviewedResult(track: TrackState, task: Task): LastResult | undefined {
  if (hasQueuedSave(track, task)) return { kind: 'grading' }
  const message = track.buildErrors[task.number]
  return message === undefined ? track.lastResult : { kind: 'error', message }
}

/** Selects the warm-up for a new user, and otherwise the first unfinished task. */
export function openTrack(subtracks: Subtrack[], entries: TrackEntry[]): TrackState {
  const isNewUser = entries.every(({ status }) => status === 'new')
  const candidates = isNewUser ? entries : excludeOptionalTasks(entries)
  const first = candidates.find(({ status }) => status !== 'passed') ?? candidates[0]
  return {
    subtracks,
    entries,
    selected: first?.task.number ?? '',
    query: emptyText,
    searching: false,
    saves: [],
    buildErrors: {},
  }
}
