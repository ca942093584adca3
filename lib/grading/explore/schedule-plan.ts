import type { ScheduleSpace } from '../../rules/grader/grader.ts'
import { nodeIds } from '../../rules/scenarios/topologies.ts'
import type { CandidateSchedule } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { SearchBounds } from './search-size.ts'

export function buildSearchConfig(schedules: ScheduleSpace, size: SearchBounds): SearchConfig {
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
    maxMessagesPerLink: size.messagesPerLink ?? maxMessagesPerLink,
    settleMs,
    replyWithinMs,
    inOrder,
    countsMessages,
  }
}

/** Converts a model checker schedule to a plan that reproduces it. `deliveryDelays` and `faultFreeAt` are saved-run keys; see `Plan`. */
export function scheduleToPlan(
  schedules: ScheduleSpace,
  size: SearchBounds,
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
  size: SearchBounds,
  draft: Omit<Plan, 'scenario' | 'seed'>,
): Plan {
  return {
    scenario,
    seed: searchSizeToSeed(size),
    ...draft,
    latency: { kind: 'constant', ms: network.latencyMs },
  }
}

/**
 * Encodes the bounds in the seed, so that a run ID is enough to repeat the search. 221 means 2 nodes, 2 values and 1
 * fault, and 1221 also means 1 message per link.
 */
function searchSizeToSeed({ nodes, values, faults, messagesPerLink = 0 }: SearchBounds): number {
  return messagesPerLink * 1000 + nodes * 100 + values * 10 + faults
}

export function seedToSearchSize(seed: number): SearchBounds {
  const getDigit = (place: number) => Math.floor(seed / place) % 10
  const size = { nodes: getDigit(100), values: getDigit(10), faults: getDigit(1) }
  return seed < 1000 ? size : { ...size, messagesPerLink: getDigit(1000) }
}
