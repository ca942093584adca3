import { type Check, holds, type Scenario, type ScheduleSpace } from '#checks'
import {
  broadcastContract,
  buildPeriodicPlan,
  buildReplicaPlan,
  convergeWithinMs,
  evenlySpacedTimes,
  lineTopology,
  readAllNodes,
  replyWithinMs,
  ringTopology,
} from '#scenarios'
import type { Body, Contract, Topology } from '#trace'

// What the tasks share whose schedules `workbench explore` searches.

export const searchScenarioName = 'any-schedule'

/** What the texts of part 4 promise. A cut only has to outlast a few rounds of gossip. */
export const faultyNetwork: ScheduleSpace['network'] = {
  latencyMs: 10,
  loses: true,
  doubles: true,
  lateMs: 200,
  cut: { ms: 1000 },
}

export const replicaSchedules = (contract: Contract, requests: Body[]): ScheduleSpace => ({
  scenario: searchScenarioName,
  network: faultyNetwork,
  requests,
  messages: 2,
  plan: (nodes, requests, lastAt) => buildReplicaPlan(contract, { requests, lastAt, nodes }),
  settleMs: convergeWithinMs,
  replyWithinMs,
})

/** How long a client waits for an answer. */
const patienceMs = 5000

/** All values differ: one that starts at two nodes at once takes more forwards than 1.2 allows. */
export const broadcastSchedules = (
  topologyOf: (nodes: number) => Topology,
  settleMs: number,
): Omit<ScheduleSpace, 'network' | 'messages'> => ({
  scenario: searchScenarioName,
  requests: [42, 'b', '42', ''].map((message) => ({ type: 'broadcast', message })),
  inOrder: true,
  plan: (nodes, requests, calmAt) =>
    buildPeriodicPlan(nodes, [...requests, ...readAllNodes(calmAt + settleMs + 100, nodes)], {
      topology: topologyOf(nodes.length),
      contract: broadcastContract,
      latency: { kind: 'constant', ms: 10 },
      until: calmAt + Math.max(settleMs, patienceMs) + 500,
    }),
  settleMs,
  replyWithinMs: patienceMs,
})

/** A network without faults. A ring of three has a cycle, and one of four has nodes that aren't neighbours. */
export const floodSchedules: ScheduleSpace = {
  ...broadcastSchedules((nodes) => (nodes > 2 ? ringTopology(nodes) : lineTopology(nodes)), 2000),
  network: { latencyMs: 10 },
  messages: 8,
  countsMessages: true,
}

/** The scenario of the runs that a search finds. It has no seeds; its own plan is a calm example. */
export const searchScenario = ({ scenario, requests, plan }: ScheduleSpace): Scenario => ({
  name: scenario,
  title: 'A few nodes, in a schedule that a search has found.',
  seeds: 0,
  plan: () =>
    plan(
      ['n1', 'n2'],
      requests.slice(0, 2).map((body, place) => ({ at: 100 * (place + 1), node: `n${place + 1}`, body })),
      200,
    ),
})

/**
 * The schedule that the search found and seeds miss: n2's answer comes again after n1's second message was lost. It's
 * repeated twice, so that it also hits programs with a faster timer.
 */
export const staleAckScenario = ({ plan }: ScheduleSpace, write: (value: string) => Body): Scenario => ({
  name: 'stale-ack',
  title: 'Two replicas; three messages of one are lost, and those of the other come again 200 ms later.',
  seeds: 1,
  plan() {
    const times = evenlySpacedTimes({ from: 10, to: 910, everyMs: 100 })
    const requests = times.map((at, place) => ({ at, node: 'n1', body: write(`e${place + 1}`) }))
    const lost = [2, 7, 12].map((place) => [`n1>n2#${place}`, []])
    const doubled = Array.from({ length: 11 }, (_, place) => [`n2>n1#${place + 1}`, [10, 210]])
    return {
      ...plan(['n1', 'n2'], requests, Math.max(...times)),
      latency: { kind: 'constant', ms: 10 },
      fates: Object.fromEntries([...lost, ...doubled]),
    }
  },
})

export const scheduleSearchCheck: Check = {
  id: 'schedules',
  name: 'No small schedule breaks it',
  gold: true,
  usesScheduleSearch: true,
  scenarios: [],
  evaluate: () => holds,
}
