import { describe, expect, it } from 'vitest'
import { HistoryCache } from '../../../lib/simulator/model-checker/history-cache.ts'
import type { Schedule } from '../../../lib/simulator/model-checker/schedule.ts'
import { type CandidateSchedule, ModelChecker } from '../../../lib/simulator/model-checker/search.ts'
import type { SearchConfig } from '../../../lib/simulator/model-checker/state-space.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Value } from '../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createInProcessProgram, type ProgramMain } from '../../support/in-process-program.ts'
import { createFullStateProgram, installBroadcastHandlers } from '../../support/programs.ts'
import { createPlan, simulateProgram } from '../../support/run.ts'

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

/**
 * Resends each batch until it is acked. Deliberately buggy: acks have no sequence number, so a late or
 * duplicate ack can acknowledge a batch that never arrived.
 */
function unnumberedAckProgram(node: Node): void {
  const links = new Map(node.peers.map((peer) => [peer, { waiting: [] as Value[], sent: [] as Value[] }]))
  const seen = installBroadcastHandlers(node, (message, src) => {
    for (const [peer, { waiting }] of links) if (peer !== src) waiting.push(message)
  })
  node.on('batch', ({ messages }, { src }) => {
    for (const message of messages) seen.add(message)
    node.send(src, { type: 'ack' })
  })
  node.on('ack', (_, { src }) => {
    const link = links.get(src)
    if (link !== undefined) link.sent = []
  })
  node.every(200, () => {
    for (const [peer, link] of links) {
      if (link.sent.length === 0) link.sent = link.waiting.splice(0)
      if (link.sent.length > 0) node.send(peer, { type: 'batch', messages: link.sent })
    }
  })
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
