import type { CandidateSchedule } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { ScheduleSpace } from './grader.ts'

/** How large a cluster is of which all schedules are searched, and how many things may go wrong in one. */
export type SearchSize = { nodes: number; values: number; faults: number }

/** What the search is to go through. */
export function buildSearchConfig(schedules: ScheduleSpace, size: SearchSize): SearchConfig {
  const {
    network,
    requests,
    messages,
    settleMs,
    replyWithinMs,
    inOrder = false,
    countsMessages = false,
  } = schedules
  return {
    plan: planned(schedules, size, schedules.plan(nodesOf(size), [], 0)),
    ...{
      network,
      requests: requests.slice(0, size.values),
      maxFaults: size.faults,
      maxMessagesPerLink: messages,
    },
    ...{ settleMs, replyWithinMs, inOrder, countsMessages },
  }
}

/** The run in which the simulator does what a schedule says. */
export function scheduleToPlan(
  schedules: ScheduleSpace,
  size: SearchSize,
  { requestNodes, schedule }: CandidateSchedule,
): Plan {
  const { requestTimes, deliveryDelays, partitions, faultFreeAt } = schedule
  const requests = requestNodes.map((node, request) => ({
    ...{ at: requestTimes[request] as number, node },
    body: schedules.requests[request] as (typeof schedules.requests)[number],
  }))
  return {
    ...planned(schedules, size, schedules.plan(nodesOf(size), requests, faultFreeAt)),
    fates: deliveryDelays,
    calmAt: faultFreeAt,
    faults: partitions.map((cut, place) => ({ kind: 'partition', name: `cut ${place + 1}`, ...cut })),
  }
}

function planned(
  { scenario, network }: ScheduleSpace,
  size: SearchSize,
  draft: Omit<Plan, 'scenario' | 'seed'>,
): Plan {
  return { scenario, seed: seedOf(size), ...draft, latency: { kind: 'constant', ms: network.latencyMs } }
}

/** So that the run's name tells the size: 221 for 2 nodes, 2 values and 1 fault. */
function seedOf({ nodes, values, faults }: SearchSize): number {
  return nodes * 100 + values * 10 + faults
}

export function seedToSearchSize(seed: number): SearchSize {
  return { nodes: Math.floor(seed / 100), values: Math.floor(seed / 10) % 10, faults: seed % 10 }
}

function nodesOf({ nodes }: SearchSize): string[] {
  return Array.from({ length: nodes }, (_, place) => `n${place + 1}`)
}
