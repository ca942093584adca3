import type { Setting } from '../explore/choices.ts'
import type { Ending, Figures } from '../explore/search.ts'
import { HarnessFailure } from '../protocol/harness-failure.ts'
import { limitMb } from './limits.ts'
import type { RunnerProcess } from './runner-process.ts'
import type { Word } from './wire.ts'

const tickMs = 100
/** So much processor time without a word, and the program does not come back from something. */
const stuckAfterMs = 2000

export type SearchJob = {
  setting: Setting
  /** The effort that it may take; see `Search`. */
  most: number
  /** Told of each schedule that ends in a way of its own, as it is found. */
  onEnding(ending: Ending): void
  onProgress?(soFar: { runs: number; histories: number }): void
  signal?: AbortSignal
}

/** How a search ended. Only `searched` says something of all schedules. */
export type Searched =
  | { kind: 'searched'; figures: Figures }
  | { kind: 'aborted' }
  /** In one of the schedules the program did what ends it, and it is not known in which. */
  | { kind: 'broken'; how: string }

/** Has a process search all schedules of its program. */
export function searchIn(runner: RunnerProcess, job: SearchJob): Promise<Searched> {
  const { setting, most, onEnding, onProgress = () => {}, signal } = job
  return new Promise((resolve, reject) => {
    let heard = -1
    let processorMs = 0
    const settle = (searched: Searched | HarnessFailure) => {
      clearInterval(ticking)
      signal?.removeEventListener('abort', abort)
      runner.onWord = () => {}
      runner.onExit = () => {}
      if (searched instanceof HarnessFailure) reject(searched)
      else resolve(searched)
    }
    const abort = () => settle({ kind: 'aborted' })
    const tick = async () => {
      const now = (await runner.usage())?.processorMs ?? processorMs + tickMs
      if (runner.heard !== heard) [heard, processorMs] = [runner.heard, now]
      else if (now - processorMs >= stuckAfterMs) settle({ kind: 'broken', how: stuck })
    }
    const ticking = setInterval(tick, tickMs)
    runner.onWord = (word: Word) => {
      switch (word.kind) {
        case 'ending':
          return onEnding(word.ending)
        case 'searching':
          return onProgress(word)
        case 'searched': {
          const { figures, rejection } = word
          if (rejection === undefined) return settle({ kind: 'searched', figures })
          return settle({ kind: 'broken', how: rejected(rejection.error) })
        }
        case 'bug':
          return settle(new HarnessFailure(lost(word.detail)))
        default:
          return undefined
      }
    }
    runner.onExit = ({ stderr }) =>
      settle(
        /heap out of memory|Allocation failed/i.test(stderr)
          ? { kind: 'broken', how: swollen }
          : new HarnessFailure(lost(stderr.trim().split('\n').at(-1) ?? '')),
      )
    signal?.addEventListener('abort', abort, { once: true })
    runner.order({ kind: 'search', setting, most })
    if (signal?.aborted) abort()
  })
}

const stuck = 'your program did not come back from one step for 2 seconds'
const swollen = `your program needed more than the ${limitMb} MB of memory that there are for all schedules together`
const rejected = (error: string) => `a promise that nothing waited for was rejected with "${error}"`
const lost = (detail: string) => `The process that searches the schedules was lost: ${detail}.`
