import type { SearchStats } from '../../simulator/model-checker/search.ts'
import { describeSchedule } from './describe-schedule.ts'
import type { RunEvaluation } from './evaluate.ts'
import { type ExploreOptions, exploreSchedules } from './explore.ts'
import type { ScheduleSpace } from './grader.ts'
import type { SearchSize } from './schedule-plan.ts'

/** A size of which every schedule was searched. */
export type CompletedSearch = SearchSize & Pick<SearchStats, 'schedules' | 'runs' | 'histories'>

export type Exploration = {
  /** Those in which nothing was found, in the order in which they were searched. */
  finished: CompletedSearch[]
  end: ExplorationEnd
  /** What "every schedule" means here. */
  model: Pick<ScheduleSpace, 'network' | 'messages'>
}

export type ExplorationEnd =
  | { kind: 'breaks'; size: SearchSize; evaluation: RunEvaluation; steps: string[] }
  /** Every size that was asked for. */
  | { kind: 'all' }
  /** The time was up during this one. */
  | { kind: 'time'; size: SearchSize }
  | { kind: 'broken'; size: SearchSize; how: string }

/** What is asked for; of what is not named, all that there is to try. */
export type RequestedSearchSize = { [Dimension in keyof SearchSize]?: SearchSize[Dimension] | undefined }

/** How far a search has come: the sizes that are done, and the figures of the one in hand. */
export type ExplorationProgress = {
  finished: CompletedSearch[]
  size: SearchSize
  runs: number
  histories: number
}

export const maxSearchNodes = 4
const usualFaults = 3

/** The smallest first, so that what is found is as small as can be. A node adds most schedules, a fault fewest. */
export function listSearchSizes(
  { requests, network }: ScheduleSpace,
  wanted: RequestedSearchSize = {},
): SearchSize[] {
  const sizes = range(wanted.nodes ?? 2, wanted.nodes ?? maxSearchNodes).flatMap((nodes) =>
    range(wanted.values ?? 1, wanted.values ?? requests.length).flatMap((values) =>
      range(0, hasFaults(network) ? (wanted.faults ?? usualFaults) : 0).map((faults) => ({
        nodes,
        values,
        faults,
      })),
    ),
  )
  const weight = ({ nodes, values, faults }: SearchSize) => 2.1 * nodes + 1.6 * values + faults
  return sizes.sort((a, b) => weight(a) - weight(b))
}

function hasFaults({ loses, doubles, lateMs, cut }: ScheduleSpace['network']): boolean {
  return [loses, doubles, lateMs, cut].some((fault) => fault !== undefined)
}

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, step) => from + step)

/** Searches one size after the other until one breaks the program or the signal aborts. */
export async function exploreSizes(
  job: Omit<ExploreOptions, 'size' | 'onProgress'>,
  sizes: SearchSize[],
  onProgress: (searching: ExplorationProgress) => void = () => {},
): Promise<Exploration> {
  const finished: CompletedSearch[] = []
  const { network, messages } = job.grader.schedules
  const model = { network, messages }
  for (const size of sizes) {
    const tell = ({ runs = 0, histories = 0 }) =>
      onProgress({ finished: [...finished], size, runs, histories })
    tell({})
    const explored = await exploreSchedules({ ...job, size, onProgress: tell })
    switch (explored.kind) {
      case 'holds': {
        const { schedules, runs, histories, isExhaustive } = explored.stats
        if (!isExhaustive) return { finished, model, end: { kind: 'time', size } }
        finished.push({ ...size, schedules, runs, histories })
        break
      }
      case 'aborted':
        return { finished, model, end: { kind: 'time', size } }
      case 'breaks':
        return {
          finished,
          model,
          end: { size, ...explored, steps: describeSchedule(explored.evaluation.run) },
        }
      case 'broken':
        return { finished, model, end: { size, ...explored } }
    }
  }
  return { finished, model, end: { kind: 'all' } }
}
