import { formatStep } from '../../report/failure-details.ts'
import type { ScheduleSpace } from '../../rules/grader/grader.ts'
import type { SearchStats } from '../../simulator/model-checker/search.ts'
import type { RunEvaluation } from '../evaluate/evaluate.ts'
import { describeSchedule } from './describe-schedule.ts'
import { type ExploreOptions, exploreSchedules } from './explore.ts'
import type { SearchSize } from './search-size.ts'

/** A size that was searched exhaustively without finding a counterexample. */
export type CompletedSearch = SearchSize & Pick<SearchStats, 'schedules' | 'runs' | 'histories'>

export type Exploration = {
  finished: CompletedSearch[]
  end: ExplorationEnd
  /** The bounds within which the search was exhaustive. */
  model: Pick<ScheduleSpace, 'network' | 'maxMessagesPerLink'>
}

export type ExplorationEnd =
  | { kind: 'counterexample'; size: SearchSize; evaluation: RunEvaluation; steps: string[] }
  /** Every requested size was searched. */
  | { kind: 'complete' }
  /** Time ran out while searching `size`. */
  | { kind: 'timeout'; size: SearchSize }
  | { kind: 'inconclusive'; size: SearchSize; explanation: string }
  | { kind: 'error'; size: SearchSize; detail: string }

/** An omitted dimension is searched over its default range. */
export type RequestedSearchSize = { [Dimension in keyof SearchSize]?: SearchSize[Dimension] | undefined }

/** `runs` and `histories` are counts for the current `size`. */
export type ExplorationProgress = {
  finished: CompletedSearch[]
  size: SearchSize
  runs: number
  histories: number
}

export const maxSearchNodes = 4
const defaultMaxFaults = 3

/** Smallest first, so that counterexamples are minimal. The weights reflect how fast each dimension adds schedules. */
export function listSearchSizes(
  { requests, network }: ScheduleSpace,
  requested: RequestedSearchSize = {},
): SearchSize[] {
  const sizes = range(requested.nodes ?? 2, requested.nodes ?? maxSearchNodes).flatMap((nodes) =>
    range(requested.values ?? 1, requested.values ?? requests.length).flatMap((values) =>
      range(0, hasFaults(network) ? (requested.faults ?? defaultMaxFaults) : 0).map((faults) => ({
        nodes,
        values,
        faults,
      })),
    ),
  )
  const weight = ({ nodes, values, faults }: SearchSize) => 2.1 * nodes + 1.6 * values + faults
  return sizes.sort((a, b) => weight(a) - weight(b))
}

function hasFaults({ canDrop, canDuplicate, maxExtraDelayMs, partition }: ScheduleSpace['network']): boolean {
  return [canDrop, canDuplicate, maxExtraDelayMs, partition].some((fault) => fault !== undefined)
}

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, step) => from + step)

/** Searches each size in turn until it finds a counterexample or the signal aborts. */
export async function exploreSizes(
  options: Omit<ExploreOptions, 'size' | 'onProgress'>,
  sizes: SearchSize[],
  onProgress: (progress: ExplorationProgress) => void = () => {},
): Promise<Exploration> {
  const finished: CompletedSearch[] = []
  const { network, maxMessagesPerLink } = options.grader.schedules
  const model = { network, maxMessagesPerLink }
  for (const size of sizes) {
    const reportProgress = ({ runs = 0, histories = 0 }) =>
      onProgress({
        finished: [...finished],
        size,
        runs,
        histories,
      })
    reportProgress({})
    const result = await exploreSchedules({ ...options, size, onProgress: reportProgress })
    switch (result.kind) {
      case 'holds': {
        const { schedules, runs, histories } = result.stats
        finished.push({ ...size, schedules, runs, histories })
        break
      }
      case 'aborted':
        return { finished, model, end: { kind: 'timeout', size } }
      case 'counterexample':
        return {
          finished,
          model,
          end: { size, ...result, steps: describeSchedule(result.evaluation.run).map(formatStep) },
        }
      case 'inconclusive':
      case 'error':
        return { finished, model, end: { size, ...result } }
    }
  }
  return { finished, model, end: { kind: 'complete' } }
}
