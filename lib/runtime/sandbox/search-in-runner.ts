import type { CandidateSchedule, SearchStats } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import type { RunnerMessage } from './ipc.ts'
import { memoryLimitMb } from './limits.ts'
import type { RunnerProcess } from './runner-process.ts'

const tickMs = 100
/** So much processor time without a word, and the program does not come back from something. */
const stuckAfterMs = 2000

export type RunnerSearchOptions = {
  config: SearchConfig
  /** The effort that it may take; see `Search`. */
  maxCost: number
  /** Told of each schedule that ends in a way of its own, as it is found. */
  onCandidate(ending: CandidateSchedule): void
  onProgress?(soFar: { runs: number; histories: number }): void
  signal?: AbortSignal
}

/** How a search ended. Only `searched` says something of all schedules. */
export type RunnerSearchResult =
  | { kind: 'searched'; stats: SearchStats }
  | { kind: 'aborted' }
  /** In one of the schedules the program did what ends it, and it is not known in which. */
  | { kind: 'broken'; how: string }

/** Has a process search all schedules of its program. */
export function searchInRunner(runner: RunnerProcess, job: RunnerSearchOptions): Promise<RunnerSearchResult> {
  const { config, maxCost, onCandidate, onProgress = () => {}, signal } = job
  return new Promise((resolve, reject) => {
    let heard = -1
    let processorMs = 0
    const settle = (searched: RunnerSearchResult | HarnessFailure) => {
      clearInterval(ticking)
      signal?.removeEventListener('abort', abort)
      runner.onMessage = () => {}
      runner.onExit = () => {}
      if (searched instanceof HarnessFailure) reject(searched)
      else resolve(searched)
    }
    const abort = () => settle({ kind: 'aborted' })
    const tick = async () => {
      const now = (await runner.readUsage())?.cpuMs ?? processorMs + tickMs
      if (runner.chunksReceived !== heard) [heard, processorMs] = [runner.chunksReceived, now]
      else if (now - processorMs >= stuckAfterMs) settle({ kind: 'broken', how: stuck })
    }
    const ticking = setInterval(tick, tickMs)
    runner.onMessage = (word: RunnerMessage) => {
      switch (word.kind) {
        case 'ending':
          return onCandidate(word.candidate)
        case 'searching':
          return onProgress(word)
        case 'searched': {
          const { stats, rejection } = word
          if (rejection === undefined) return settle({ kind: 'searched', stats })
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
    runner.send({ kind: 'search', config, maxCost })
    if (signal?.aborted) abort()
  })
}

const stuck = 'your program did not come back from one step for 2 seconds'
const swollen = `your program needed more than the ${memoryLimitMb} MB of memory that there are for all schedules together`
const rejected = (error: string) => `a promise that nothing waited for was rejected with "${error}"`
const lost = (detail: string) => `The process that searches the schedules was lost: ${detail}.`
