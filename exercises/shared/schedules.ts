import {
  broadcastDefaults,
  convergeWithinMs,
  definePlans,
  evenlySpacedTimes,
  lineTopology,
  replicaDefaults,
  replyWithinMs,
  ringTopology,
  type Scenario,
  type ScheduleSpace,
} from '#scenarios'
import type { Body, Contract, Topology } from '#trace'

// Schedule spaces and scenarios shared by the tasks that support `workbench explore`.

export const searchScenarioName = 'any-schedule'

/** The fault model of part 4. A partition only needs to outlast a few gossip rounds. */
export const faultyNetwork: ScheduleSpace['network'] = {
  latencyMs: 10,
  canDrop: true,
  canDuplicate: true,
  maxExtraDelayMs: 200,
  partition: { durationMs: 1000 },
}

export const replicaSchedules = (contract: Contract, requests: Body[]): ScheduleSpace => ({
  scenario: searchScenarioName,
  network: faultyNetwork,
  requests,
  maxMessagesPerLink: 2,
  plan: (nodes, requests, faultFreeAt) =>
    definePlans({ ...replicaDefaults, contract })({
      nodes,
      requests,
      readAt: faultFreeAt + replicaDefaults.settleMs,
    }),
  settleMs: convergeWithinMs,
  replyWithinMs,
})

const clientTimeoutMs = 5000

/** Values are unique, because one that starts at two nodes would need more forwards than task 1.2 allows. */
export const broadcastSchedules = (
  buildTopology: (nodes: number) => Topology,
  settleMs: number,
): Omit<ScheduleSpace, 'network' | 'maxMessagesPerLink'> => ({
  scenario: searchScenarioName,
  requests: [42, 'b', '42', ''].map((message) => ({ type: 'broadcast', message })),
  inOrder: true,
  plan: (nodes, requests, faultFreeAt) =>
    definePlans(broadcastDefaults)({
      nodes,
      requests,
      topology: buildTopology(nodes.length),
      readAt: faultFreeAt + settleMs + 100,
      until: faultFreeAt + Math.max(settleMs, clientTimeoutMs) + 500,
    }),
  settleMs,
  replyWithinMs: clientTimeoutMs,
})

/** A fault-free network. A ring of three has a cycle, and a ring of four also has non-adjacent nodes. */
export const floodSchedules: ScheduleSpace = {
  ...broadcastSchedules((nodes) => (nodes > 2 ? ringTopology(nodes) : lineTopology(nodes)), 2000),
  network: { latencyMs: 10 },
  maxMessagesPerLink: 8,
  countsMessages: true,
}

/** Labels the model checker's counterexamples. It has no seeds, and its plan is only a fault-free example. */
export const searchScenario = ({ scenario, requests, plan }: ScheduleSpace): Scenario => ({
  name: scenario,
  title: 'A small cluster runs a schedule found by the model checker.',
  seeds: 0,
  plan: () =>
    plan(
      ['n1', 'n2'],
      requests.slice(0, 2).map((body, i) => ({ at: 100 * (i + 1), node: `n${i + 1}`, body })),
      200,
    ),
})

/**
 * A schedule that random seeds miss: a duplicate of n2's ack arrives after n1's next message is lost. The pattern
 * occurs three times, to also catch programs with a shorter gossip interval.
 */
export const staleAckScenario = ({ plan }: ScheduleSpace, write: (value: string) => Body): Scenario => ({
  name: 'stale-ack',
  title: "Two replicas. Three of n1's messages are lost, and n2's are duplicated 200 ms later.",
  plan() {
    const times = evenlySpacedTimes({ from: 10, to: 910, everyMs: 100 })
    const requests = times.map((at, i) => ({ at, node: 'n1', body: write(`e${i + 1}`) }))
    // Maps "sender>receiver#n" to the delivery delays of that link's nth message, in ms.
    const lost = [2, 7, 12].map((i) => [`n1>n2#${i}`, []])
    const duplicated = Array.from({ length: 11 }, (_, i) => [`n2>n1#${i + 1}`, [10, 210]])
    return {
      ...plan(['n1', 'n2'], requests, Math.max(...times)),
      latency: { kind: 'constant', ms: 10 },
      deliveryDelays: Object.fromEntries([...lost, ...duplicated]),
    }
  },
})
