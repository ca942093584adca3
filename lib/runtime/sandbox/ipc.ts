import type { CandidateSchedule, SearchStats } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { PackedEvents } from './event-packing.ts'

/** What the parent tells a runner, a JSON line each. The program comes first. */
export type RunnerCommand =
  | { kind: 'program'; code: string }
  /** With `watch` every step is announced; and if it is for memory, whoever allocates too large buffers is named. */
  | { kind: 'trial'; trial: number; plan: Plan; watch?: WatchMode }
  /** Goes through all schedules, or as many as that effort allows. */
  | { kind: 'search'; config: SearchConfig; maxCost: number }

export type WatchMode = 'steps' | 'memory'

/** What a runner tells its parent, a JSON line each. */
export type RunnerMessage =
  | { kind: 'ready' }
  /** Sent at least every tenth of a second while steps succeed one another. */
  | { kind: 'beat'; trial: number }
  | { kind: 'events'; trial: number; events: PackedEvents }
  /** Under watch: the step that begins. */
  | { kind: 'step'; step: RunnerStep }
  /** Under watch: this line goes too far, with a buffer too many or with promises without end. */
  | { kind: 'here'; stack: string }
  /** What was said of this trial is void, and it begins anew. */
  | { kind: 'again'; trial: number }
  /** The end is certain, though the program may not have come back yet. */
  | { kind: 'end'; trial: number; end: RunEnd }
  /** `isLarge` when typed arrays take more than a run may have, though perhaps nobody needs them any more. */
  | { kind: 'done'; trial: number; isOverBufferLimit: boolean; rejection?: UnhandledRejection }
  /** Of a search: how far it is, said at least every tenth of a second; a schedule to be judged; and its result. */
  | { kind: 'searching'; runs: number; histories: number }
  | { kind: 'ending'; candidate: CandidateSchedule }
  | { kind: 'searched'; stats: SearchStats; rejection?: UnhandledRejection }
  /** The runner's own failure. */
  | { kind: 'bug'; detail: string }

/** What a runner was doing: on which node, in what, at which simulated millisecond. */
export type RunnerStep = { node: string; during: string; at: number }

/** A promise of the program that was rejected and that nobody handled. */
export type UnhandledRejection = { node: string; error: string; stack: string }
