import { HarnessFailure } from '../../common/harness-failure.ts'
import type { CandidateSchedule, SearchStats } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import type { RunnerMessage } from './ipc.ts'
import { memoryLimitMb, stuckAfterMs, tickMs } from './limits.ts'
import { type RunnerProcess, wasKilled } from './runner-process.ts'

export type RunnerSearchOptions = {
  config: SearchConfig
  /** Called for each schedule with a distinct outcome. */
  onCandidate(candidate: CandidateSchedule): void
  onProgress?(progress: { runs: number; histories: number }): void
  signal?: AbortSignal
}

export type RunnerSearchResult =
  | { kind: 'searched'; stats: SearchStats }
  | { kind: 'aborted' }
  /** The program failed fatally in an unknown schedule. */
  | { kind: 'error'; detail: string }

/** Model-checks the program that `runner` has loaded. */
export function searchInRunner(
  runner: RunnerProcess,
  options: RunnerSearchOptions,
): Promise<RunnerSearchResult> {
  const { config, onCandidate, onProgress = () => {}, signal } = options
  return new Promise((resolve, reject) => {
    let lastChunkCount = -1
    let lastCpuMs = 0
    const settle = (result: RunnerSearchResult | HarnessFailure) => {
      clearInterval(watchdog)
      signal?.removeEventListener('abort', abort)
      runner.onMessage = () => {}
      runner.onExit = () => {}
      if (result instanceof HarnessFailure) reject(result)
      else resolve(result)
    }
    const abort = () => settle({ kind: 'aborted' })
    const tick = async () => {
      const { cpuMs } = await runner.readUsage()
      if (runner.chunksReceived !== lastChunkCount) {
        lastChunkCount = runner.chunksReceived
        lastCpuMs = cpuMs
      } else if (cpuMs - lastCpuMs >= stuckAfterMs)
        settle({ kind: 'error', detail: `your program was unresponsive for ${stuckAfterMs / 1000} seconds` })
    }
    const watchdog = setInterval(tick, tickMs)
    runner.onMessage = (message: RunnerMessage) => {
      switch (message.kind) {
        case 'candidate':
          return onCandidate(message.candidate)
        case 'search-progress':
          return onProgress(message)
        case 'searched': {
          const { stats, rejection } = message
          if (rejection === undefined) return settle({ kind: 'searched', stats })
          return settle({
            kind: 'error',
            detail: `your program had an unhandled rejection: "${rejection.error}"`,
          })
        }
        case 'internal-error':
          return settle(crashed)
        default:
          return undefined
      }
    }
    runner.onExit = (exit) => {
      if (/heap out of memory|Allocation failed/i.test(exit.stderr))
        settle({
          kind: 'error',
          detail: `your program exceeded the search's ${memoryLimitMb} MB memory limit`,
        })
      else if (runner.isReady && !wasKilled(exit)) settle(crashed)
      else settle(createFailure(exit.stderr.trim().split('\n').at(-1) ?? ''))
    }
    signal?.addEventListener('abort', abort, { once: true })
    runner.send({ kind: 'search', config })
    if (signal?.aborted) abort()
  })
}

const crashed = { kind: 'error', detail: 'your program crashed its sandbox process' } as const

const createFailure = (detail: string) => new HarnessFailure(`The model checker's process failed: ${detail}.`)
