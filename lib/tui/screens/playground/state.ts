import { basename, resolve } from 'node:path'
import { isGoFile } from '../../../common/language.ts'
import type { ChallengeVerdict } from '../../../playground/challenges/judge.ts'
import type { BrokenRule } from '../../../playground/challenges/rules.ts'
import { listActions } from '../../../playground/play/actions.ts'
import { hasPlaygroundPicture } from '../../../render/pictures/network/picture.ts'
import type { ClusterStatus } from '../../../render/viewer/live-viewer.ts'
import { listLogs } from '../../../render/viewer/logs.ts'
import { hasHistory } from '../../../render/viewer/table-view.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { LiveAction } from '../../../rules/scenarios/live-plan.ts'
import type { Body } from '../../../simulator/protocol/message.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { PlaygroundError, PlaygroundSetup, SavedFile } from '../../kit/store/playground-services.ts'
import type { Picker } from './picker.ts'

const playTabs = [
  'Program',
  'Why',
  'Cluster',
  'Table',
  'Chart',
  'Network',
  'Node',
  'Messages',
  'Logs',
  'Actions',
] as const

export type PlayState = PlaygroundSetup & {
  /** The latest time that the clock has reached. Stepping extends the plan beyond this, to look for the next event. */
  reached: number
  /** Changes whenever the program must be rebuilt. */
  revision: number
  /** The learner's file has changed since this challenge built it. */
  isOutdated?: boolean
  /** The inputs of the trace on display. The clock waits until they're the current ones. */
  shown?: { plan: Plan; revision: number } | undefined
  viewer?: RunViewerState | undefined
  /** The program didn't build, or the sandbox failed. */
  error?: PlaygroundError | undefined
  speed: number
  /** The real time that the running clock has spent waiting for the trace. The next tick makes up for it. */
  waitedMs: number
  /** Whether the last tick advanced the clock by less than the real time that had passed. */
  isBehind: boolean
  /** A step forward that is waiting for the trace to grow. */
  pendingStep?: StepTarget | undefined
  tab: (typeof playTabs)[number]
  picker?: Picker | undefined
  /** The state before each action, oldest first. */
  history: Pick<PlayState, 'plan' | 'at' | 'reached'>[]
  /** The value of `history` when the plan was last saved. */
  savedHistory?: PlayState['history'] | undefined
  /** The result of the last command. It stays until the next one. */
  feedback?: PlayFeedback | undefined
}

/** `message` stays put if one is in flight, and `later-message` doesn't. */
export type StepTarget = 'event' | 'message' | 'later-message'

export type RunSummary = ClusterStatus & { end: Trace['end']['kind'] }

export type PlayFeedback =
  | { kind: 'branched'; at: number; discardedMs: number }
  | { kind: 'set-up'; body: Body }
  | { kind: 'acted'; action: LiveAction }
  | { kind: 'undone' | 'nothing-in-flight' | 'stopped' }
  | { kind: 'hint' | 'fix'; text: string }
  | { kind: 'illegal'; rule: BrokenRule }
  | { kind: 'rejected'; message: string }
  | { kind: 'reloaded'; before: RunSummary; after: RunSummary; isIdentical: boolean }
  | ({ kind: 'saved' } & SavedFile)

export function openPlayground(setup: PlaygroundSetup): PlayState {
  return {
    ...setup,
    reached: setup.challenge?.isDemo ? setup.at : setup.plan.until,
    revision: 0,
    speed: 1,
    waitedMs: 0,
    isBehind: false,
    tab: setup.challenge?.program.kind === 'example' ? 'Program' : 'Cluster',
    picker: getOpeningPicker(setup),
    history: [],
  }
}

function getOpeningPicker({ challenge, isStub, isReference }: PlaygroundSetup): Picker | undefined {
  if (challenge?.ownResult) return { kind: 'unbroken', index: 0 }
  return isStub && !isReference ? { kind: 'stub', index: 0 } : undefined
}

/** A history has a row for each action, so it needs no list of them. */
export const showsHistory = ({ viewer, plan }: PlayState) =>
  viewer ? hasHistory(viewer) : plan.replicas !== undefined

/** Whether Cluster gives part of even a narrow window to the network. A challenge is often about its links. */
export function needsSideNetwork(play: PlayState): boolean {
  return hasPlaygroundPicture(play.plan) && (play.challenge !== undefined || !showsHistory(play))
}

/**
 * Table is Cluster without the network, so it appears only if that crowds it. Logs appears once the program has logged
 * something. Network includes the node's details.
 */
export function listPlayTabs(play: PlayState) {
  const { viewer, challenge, plan } = play
  const hasNetwork = hasPlaygroundPicture(plan)
  return playTabs
    .filter((tab) => tab !== (hasNetwork ? 'Node' : 'Network'))
    .filter((tab) => tab !== 'Table' || needsSideNetwork(play))
    .filter((tab) => tab !== 'Chart' || (plan.chart && plan.replicas))
    .filter((tab) => tab !== 'Logs' || (viewer && listLogs(viewer.network).length > 0))
    .filter((tab) => tab !== 'Why' || getVerdict(play)?.kind === 'won')
    .filter((tab) => tab !== 'Program' || challenge?.listing)
}

/** The challenge's verdict, unless the clock was rewound to before it. */
export function getVerdict(play: PlayState): ChallengeVerdict | undefined {
  const result = play.challenge?.result
  return result && result.at <= getClock(play) ? result.verdict : undefined
}

/** Changes with every action, but not as time passes. */
export const getActionsKey = ({ plan }: PlayState) => JSON.stringify(listActions(plan))

/** A win is saved automatically, unless it started as one of our attacks. */
export function hasUnsavedActions(play: PlayState): boolean {
  const { history, savedHistory, challenge } = play
  const isSavedWin =
    !challenge?.isDemo &&
    (challenge?.result?.verdict.kind === 'won' || challenge?.winningActions === getActionsKey(play))
  return history.length > 0 && history !== savedHistory && !isSavedWin
}

export function getProgramFile({ isReference, ownFile, referenceFile }: PlayState): string {
  return isReference ? referenceFile : (ownFile ?? referenceFile)
}

export function isTraceCurrent({ shown, plan, revision }: PlayState): boolean {
  return shown?.plan === plan && shown.revision === revision
}

/** How the run on display ended early, if it did. */
export function getAbnormalEnd({ viewer }: PlayState) {
  const end = viewer?.network.trace.end
  return end?.kind === 'finished' ? undefined : end
}

/** The clock stops at an error. `at` can be later, so that fixing the error restores the learner's position. */
export function getClock(play: PlayState): number {
  return Math.min(play.at, getAbnormalEnd(play)?.at ?? Infinity)
}

/** Where the editor should open. `file` is set if that may not be the program's main file. */
export function getErrorLine(play: PlayState): { file?: string; line: number } | undefined {
  const end = getAbnormalEnd(play)
  const location = end && 'location' in end ? end.location : undefined
  const program = getProgramFile(play)
  // A script's location has only a base name, and Go's has a path.
  if (location && !play.error && isGoFile(program))
    return { file: resolve(program, '..', location.file), line: location.line }
  const isOwnFile = location?.file === basename(program)
  const line = play.error ? play.error.line : isOwnFile ? location?.line : undefined
  return line === undefined ? undefined : { line }
}

export function isAtAbnormalEnd(play: PlayState): boolean {
  return play.at >= (getAbnormalEnd(play)?.at ?? Infinity)
}

export const hasError = (play: PlayState) => play.error !== undefined || isAtAbnormalEnd(play)

/** Actions take effect just after the clock, so that they never change an event that is on screen. */
export function getActionTime(play: PlayState): number {
  return Math.min(play.plan.until, Math.floor(Math.max(0, getClock(play))) + 1)
}

export function isClockRunning(play: PlayState | undefined): boolean {
  return play?.isPlaying === true && play.picker === undefined
}

export const getSelectedNode = ({ viewer, plan }: PlayState) => viewer?.node ?? plan.nodes[0] ?? ''
