import type { Task } from '../../../course/track/task.ts'
import type { DataRace } from '../../../simulator/trace/event.ts'

export type RaceCheckStage = 'building' | 'running'

/** An `unfinished` check says nothing about races: it couldn't start, or its run failed in some other way. */
export type RaceCheckOutcome =
  | { kind: 'race'; race: DataRace }
  | { kind: 'no-race'; message: string }
  | { kind: 'unfinished'; message: string }

/** Runs a Go program under the race detector, outside the sandbox. It saves nothing, and `signal` kills its processes at once. */
export type RaceCheckService = (
  program: { task: Task; file: string },
  signal: AbortSignal,
  onStage: (stage: RaceCheckStage) => void,
) => Promise<RaceCheckOutcome>

export type RaceCheckState = {
  /** A new value cancels the last check, and starts another. */
  id: symbol
  status:
    | { kind: 'checking'; stage: RaceCheckStage; elapsedMs: number }
    | { kind: 'stopped' }
    | RaceCheckOutcome
  /** The program has changed since the check started. */
  isOutdated: boolean
}
