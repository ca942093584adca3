import type { Figures } from '../explore/search.ts'
import { type ExploreJob, explore } from './explore.ts'
import type { Schedules } from './grader.ts'
import type { Judgement } from './judge.ts'
import type { Size } from './schedule-plan.ts'
import { scheduleSteps } from './schedule-steps.ts'

/** A size of which every schedule was searched. */
export type Finished = Size & Pick<Figures, 'schedules' | 'runs' | 'histories'>

export type Exploration = {
  /** Those in which nothing was found, in the order in which they were searched. */
  finished: Finished[]
  end: ExplorationEnd
  /** What "every schedule" means here. */
  model: Pick<Schedules, 'network' | 'messages'>
}

export type ExplorationEnd =
  | { kind: 'breaks'; size: Size; judgement: Judgement; steps: string[] }
  /** Every size that was asked for. */
  | { kind: 'all' }
  /** The time was up during this one. */
  | { kind: 'time'; size: Size }
  | { kind: 'broken'; size: Size; how: string }

/** What is asked for; of what is not named, all that there is to try. */
export type Wanted = { [Dimension in keyof Size]?: Size[Dimension] | undefined }

/** How far a search has come: the sizes that are done, and the figures of the one in hand. */
export type Searching = { finished: Finished[]; size: Size; runs: number; histories: number }

export const mostNodes = 4
const usualFaults = 3

/** The smallest first, so that what is found is as small as can be. A node adds most schedules, a fault fewest. */
export function sizesOf({ requests, network }: Schedules, wanted: Wanted = {}): Size[] {
  const sizes = range(wanted.nodes ?? 2, wanted.nodes ?? mostNodes).flatMap((nodes) =>
    range(wanted.values ?? 1, wanted.values ?? requests.length).flatMap((values) =>
      range(0, hasFaults(network) ? (wanted.faults ?? usualFaults) : 0).map((faults) => ({
        nodes,
        values,
        faults,
      })),
    ),
  )
  const weight = ({ nodes, values, faults }: Size) => 2.1 * nodes + 1.6 * values + faults
  return sizes.sort((a, b) => weight(a) - weight(b))
}

function hasFaults({ loses, doubles, lateMs, cut }: Schedules['network']): boolean {
  return [loses, doubles, lateMs, cut].some((fault) => fault !== undefined)
}

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, step) => from + step)

/** Searches one size after the other until one breaks the program or the signal aborts. */
export async function exploreSizes(
  job: Omit<ExploreJob, 'size' | 'onProgress'>,
  sizes: Size[],
  onProgress: (searching: Searching) => void = () => {},
): Promise<Exploration> {
  const finished: Finished[] = []
  const { network, messages } = job.grader.schedules
  const model = { network, messages }
  for (const size of sizes) {
    const tell = ({ runs = 0, histories = 0 }) =>
      onProgress({ finished: [...finished], size, runs, histories })
    tell({})
    const explored = await explore({ ...job, size, onProgress: tell })
    switch (explored.kind) {
      case 'holds': {
        const { schedules, runs, histories, isWhole } = explored.figures
        if (!isWhole) return { finished, model, end: { kind: 'time', size } }
        finished.push({ ...size, schedules, runs, histories })
        break
      }
      case 'aborted':
        return { finished, model, end: { kind: 'time', size } }
      case 'breaks':
        return { finished, model, end: { size, ...explored, steps: scheduleSteps(explored.judgement.run) } }
      case 'broken':
        return { finished, model, end: { size, ...explored } }
    }
  }
  return { finished, model, end: { kind: 'all' } }
}
