import { describe, expect, it } from 'vitest'
import { HistoryCache } from '../../../lib/simulator/model-checker/history-cache.ts'
import type { Schedule } from '../../../lib/simulator/model-checker/schedule.ts'
import {
  type CandidateSchedule,
  ModelChecker,
  type SearchStats,
} from '../../../lib/simulator/model-checker/search.ts'
import type { SearchConfig } from '../../../lib/simulator/model-checker/state-space.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createInProcessProgram, type ProgramMain } from '../../support/in-process-program.ts'
import { createPlan, simulateProgram } from '../../support/run.ts'
import { fullStateProgram, unnumberedAckProgram } from './programs.ts'

const faultyNetwork = {
  latencyMs: 10,
  canDrop: true,
  canDuplicate: true,
  maxExtraDelayMs: 200,
  partition: { durationMs: 1000 },
} as const

describe('ModelChecker', () => {
  it('reports an incomplete search when the budget runs out', () => {
    const config = createConfig({ nodes: 2, values: 2, faults: 1 })
    expect(search(fullStateProgram, config, 1000).isExhaustive).toBe(false)
  })

  it('handles a timer that fires every millisecond', () => {
    const main: ProgramMain = (node) => void node.every(1, () => {})
    const config = {
      ...createConfig({ nodes: 2, values: 0, faults: 1 }),
      network: { latencyMs: 10, canDrop: true as const },
    }
    expect(search(main, config)).toMatchObject({ isExhaustive: true, schedules: 1 })
  })

  it('finds the two faults that lose a value when acks have no sequence number', () => {
    const config = createConfig({ nodes: 2, values: 2, faults: 2 })
    const losesValue = ({ requestNodes, schedule }: CandidateSchedule) =>
      !converges(unnumberedAckProgram, toPlan(requestNodes, schedule, 2))
    const { deliveryDelays } = findCandidate(unnumberedAckProgram, config, losesValue).schedule
    // The first ack is duplicated, and the duplicate appears to acknowledge the lost second batch.
    expect(Object.entries(deliveryDelays).map(([name, delays]) => [name, delays.length])).toEqual([
      ['n2>n1#1', 2],
      ['n1>n2#2', 0],
    ])
  })
})

type Size = { nodes: number; values: number; faults: number }

function createConfig({ nodes, values, faults }: Size): SearchConfig {
  return {
    plan: createPlan({ nodes: listNodeIds(nodes) }),
    network: faultyNetwork,
    requests: requests.slice(0, values),
    maxFaults: faults,
    maxMessagesPerLink: 2,
    settleMs: 5000,
    replyWithinMs: 100,
  }
}

const requests = ['a', 'b', 'c'].map((message) => ({ type: 'broadcast', message }))
const listNodeIds = (nodes: number) => ['n1', 'n2', 'n3'].slice(0, nodes)

function search(main: ProgramMain, config: SearchConfig, budget = 1e9): SearchStats {
  const histories = new HistoryCache(config.plan, createInProcessProgram(main))
  return new ModelChecker(config, budget, histories, { onCandidate() {}, onProgress() {} }).run()
}

/** Stops the search at the first matching candidate by throwing it. */
function findCandidate(
  main: ProgramMain,
  config: SearchConfig,
  matches: (candidate: CandidateSchedule) => boolean,
): CandidateSchedule {
  const histories = new HistoryCache(config.plan, createInProcessProgram(main))
  const onCandidate = (candidate: CandidateSchedule) => {
    if (matches(candidate)) throw candidate
  }
  try {
    new ModelChecker(config, 1e9, histories, { onCandidate, onProgress() {} }).run()
  } catch (found) {
    return found as CandidateSchedule
  }
  throw new Error('No candidate matched')
}

function toPlan(
  requestNodes: string[],
  { requestTimes, deliveryDelays, partitions }: Schedule,
  nodes: number,
): Partial<Plan> {
  return {
    nodes: listNodeIds(nodes),
    fates: deliveryDelays,
    faults: partitions.map((partition) => ({ kind: 'partition', name: 'split', ...partition })),
    operations: requestNodes.map((node, request) => ({
      at: requestTimes[request] as number,
      client: `c${request + 1}`,
      node,
      body: requests[request] as (typeof requests)[number],
    })),
  }
}

function converges(main: ProgramMain, plan: Partial<Plan>): boolean {
  const { replicaState, liveNodes } = simulateProgram(main, plan).index
  return [...replicaState.values()].every(({ holders }) => holders.size === liveNodes.size)
}
