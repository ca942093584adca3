import type { ScheduleSpace } from '../../rules/grader/grader.ts'
import { nodeIds } from '../../rules/scenarios/topologies.ts'
import type { CandidateSchedule } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { SearchSize } from './search-size.ts'

export function buildSearchConfig(schedules: ScheduleSpace, size: SearchSize): SearchConfig {
  const {
    network,
    requests,
    maxMessagesPerLink,
    settleMs,
    replyWithinMs,
    inOrder = false,
    countsMessages = false,
  } = schedules
  return {
    plan: completePlan(schedules, size, schedules.plan(nodeIds(size.nodes), [], 0)),
    network,
    requests: requests.slice(0, size.values),
    maxFaults: size.faults,
    maxMessagesPerLink,
    settleMs,
    replyWithinMs,
    inOrder,
    countsMessages,
  }
}

/** Converts a model checker schedule to a plan that reproduces it. `deliveryDelays` and `faultFreeAt` are saved-run keys; see `Plan`. */
export function scheduleToPlan(
  schedules: ScheduleSpace,
  size: SearchSize,
  { requestNodes, schedule }: CandidateSchedule,
): Plan {
  const { requestTimes, deliveryDelays, partitions, faultFreeAt } = schedule
  const requests = requestNodes.map((node, index) => ({
    at: requestTimes[index] as number,
    node,
    body: schedules.requests[index] as (typeof schedules.requests)[number],
  }))
  return {
    ...completePlan(schedules, size, schedules.plan(nodeIds(size.nodes), requests, faultFreeAt)),
    deliveryDelays: deliveryDelays,
    faultFreeAt: faultFreeAt,
    faults: partitions.map((partition, index) => ({
      kind: 'partition',
      name: `cut ${index + 1}`,
      ...partition,
    })),
  }
}

function completePlan(
  { scenario, network }: ScheduleSpace,
  size: SearchSize,
  draft: Omit<Plan, 'scenario' | 'seed'>,
): Plan {
  return {
    scenario,
    seed: searchSizeToSeed(size),
    ...draft,
    latency: { kind: 'constant', ms: network.latencyMs },
  }
}

/** Encodes the size, so that a run ID is enough to repeat the search. 221 means 2 nodes, 2 values and 1 fault. */
function searchSizeToSeed({ nodes, values, faults }: SearchSize): number {
  return nodes * 100 + values * 10 + faults
}

export function seedToSearchSize(seed: number): SearchSize {
  const getDigit = (place: number) => Math.floor(seed / place) % 10
  return { nodes: getDigit(100), values: getDigit(10), faults: getDigit(1) }
}
