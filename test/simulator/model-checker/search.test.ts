import { describe, expect, it } from 'vitest'
import { HistoryCache } from '../../../lib/simulator/model-checker/history-cache.ts'
import type { Schedule } from '../../../lib/simulator/model-checker/schedule.ts'
import { type CandidateSchedule, ModelChecker } from '../../../lib/simulator/model-checker/search.ts'
import type { SearchConfig } from '../../../lib/simulator/model-checker/state-space.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createInProcessProgram, type ProgramMain } from '../../support/in-process-program.ts'
import { createPlan, simulateProgram } from '../../support/run.ts'
import { createFullStateProgram, unnumberedAckProgram } from './programs.ts'

const faultyNetwork = {
  latencyMs: 10,
  canDrop: true,
  canDuplicate: true,
  maxExtraDelayMs: 200,
  partition: { durationMs: 1000 },
} as const

const requests = ['a', 'b'].map((message) => ({ type: 'broadcast', message }))
const config: SearchConfig = {
  plan: createPlan(),
  network: faultyNetwork,
  requests,
  maxFaults: 1,
  maxMessagesPerLink: 2,
  settleMs: 5000,
  replyWithinMs: 100,
}

describe('ModelChecker', () => {
  it('reports an incomplete search when the budget runs out', () => {
    expect(search(createFullStateProgram(200), config, 1000).isExhaustive).toBe(false)
  })

  it('handles a timer that fires every millisecond', () => {
    const main: ProgramMain = (node) => void node.every(1, () => {})
    const stats = search(main, { ...config, requests: [], network: { latencyMs: 10, canDrop: true } })
    expect(stats).toMatchObject({ isExhaustive: true, schedules: 1 })
  })

  it('finds the two faults that lose a value when acks have no sequence number', () => {
    const found = new Error('found')
    let deliveryDelays: Schedule['deliveryDelays'] = {}
    const stopAtLostValue = (candidate: CandidateSchedule) => {
      if (converges(unnumberedAckProgram, toPlan(candidate))) return
      deliveryDelays = candidate.schedule.deliveryDelays
      throw found
    }
    expect(() => search(unnumberedAckProgram, { ...config, maxFaults: 2 }, 1e9, stopAtLostValue)).toThrow(
      found,
    )
    // The first ack is duplicated, and the duplicate appears to acknowledge the lost second batch.
    expect(Object.entries(deliveryDelays).map(([name, delays]) => [name, delays.length])).toEqual([
      ['n2>n1#1', 2],
      ['n1>n2#2', 0],
    ])
  })
})

function search(
  main: ProgramMain,
  config: SearchConfig,
  budget = 1e9,
  onCandidate = (_: CandidateSchedule) => {},
) {
  const histories = new HistoryCache(config.plan, createInProcessProgram(main))
  return new ModelChecker(config, budget, histories, { onCandidate, onProgress() {} }).run()
}

function toPlan({ requestNodes, schedule }: CandidateSchedule): Partial<Plan> {
  const { requestTimes, deliveryDelays, partitions } = schedule
  return {
    deliveryDelays: deliveryDelays,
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
