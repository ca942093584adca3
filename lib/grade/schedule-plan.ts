import type { Setting } from '../explore/choices.ts'
import type { Ending } from '../explore/search.ts'
import type { Plan } from '../trace/plan.ts'
import type { Schedules } from './grader.ts'

/** How large a cluster is of which all schedules are searched, and how many things may go wrong in one. */
export type Size = { nodes: number; values: number; faults: number }

/** What the search is to go through. */
export function settingOf(schedules: Schedules, size: Size): Setting {
  const {
    network,
    requests,
    messages,
    settleMs,
    answerWithinMs,
    inOrder = false,
    countsMessages = false,
  } = schedules
  return {
    plan: planned(schedules, size, schedules.plan(nodesOf(size), [], 0)),
    ...{ network, requests: requests.slice(0, size.values), faults: size.faults, messages },
    ...{ settleMs, answerWithinMs, inOrder, countsMessages },
  }
}

/** The run in which the simulator does what a schedule says. */
export function planOfSchedule(schedules: Schedules, size: Size, { at, schedule }: Ending): Plan {
  const { askedAt, fates, cuts, calmAt } = schedule
  const requests = at.map((node, request) => ({
    ...{ at: askedAt[request] as number, node },
    body: schedules.requests[request] as (typeof schedules.requests)[number],
  }))
  return {
    ...planned(schedules, size, schedules.plan(nodesOf(size), requests, calmAt)),
    fates,
    calmAt,
    faults: cuts.map((cut, place) => ({ kind: 'partition', name: `cut ${place + 1}`, ...cut })),
  }
}

function planned({ scenario, network }: Schedules, size: Size, draft: Omit<Plan, 'scenario' | 'seed'>): Plan {
  return { scenario, seed: seedOf(size), ...draft, latency: { kind: 'constant', ms: network.latencyMs } }
}

/** So that the run's name tells the size: 221 for 2 nodes, 2 values and 1 fault. */
function seedOf({ nodes, values, faults }: Size): number {
  return nodes * 100 + values * 10 + faults
}

export function sizeOfSeed(seed: number): Size {
  return { nodes: Math.floor(seed / 100), values: Math.floor(seed / 10) % 10, faults: seed % 10 }
}

function nodesOf({ nodes }: Size): string[] {
  return Array.from({ length: nodes }, (_, place) => `n${place + 1}`)
}
