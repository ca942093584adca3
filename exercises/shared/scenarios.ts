import {
  broadcastRequest,
  type ClientRequest,
  type CoverageGoal,
  evenlySpacedTimes,
  fullMeshTopology,
  lookalikeSetsScenario,
  midExchangeScenario,
  nodeIds,
  type PlanSetup,
  type Rng,
  randomBroadcasts,
  randomDistinctValues,
  replicaLossRate,
  type Scenario,
  scaleCaps,
  times,
  toShuffled,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'

export const messageLossGoal: CoverageGoal = {
  name: 'a message between nodes is lost',
  isMet: (run) => run.events('drop').some(({ reason }) => reason === 'loss'),
}

export const divergenceGoal: CoverageGoal = {
  name: 'when the partition heals, two nodes each have a value that the other lacks',
  isMet(run) {
    const healedAt = run.healedAt ?? 0
    const missingNodesPerValue = [...run.index.replicaState.values()].map(({ learned }) =>
      run.nodes.filter((node) => (learned.get(node)?.at ?? healedAt) >= healedAt).join(' '),
    )
    return new Set(missingNodesPerValue.filter((nodes) => nodes !== '')).size > 1
  },
}

type SecondRestartSetup = { nodes: string[]; requests: ClientRequest[]; faults: Fault[]; readAt: number }

/**
 * Both restarts look the same to the peer, which exposes a program that takes the second for a duplicate. There is only
 * one peer, so no other can make the repair. With `endsUnderLoad`, a third restart follows, and both nodes get writes
 * until its deadline has passed. The final reads come just over `catchUpMs` after the last restart or write.
 */
export function secondRestartScenario(
  catchUpMs: number,
  buildPlan: (setup: SecondRestartSetup, rng: Rng) => ReturnType<Scenario['plan']>,
  { endsUnderLoad = false } = {},
): Scenario {
  const thirdRestart = endsUnderLoad ? ', and again during steady writes' : ''
  return {
    name: 'second-restart',
    title: `Two nodes converge. Then one restarts twice, with no write in between${thirdRestart}.`,
    plan(rng) {
      const nodes = nodeIds(2)
      const [node = '', origin = ''] = toShuffled(rng, nodes)
      const writes = [1100, 1700].map((at) => ({ at, node: origin }))
      // A node can't know what it sent before it crashed, so it stays down for a whole window of 1.3's rate limit.
      const downMs = 1000
      const restarts = times(
        endsUnderLoad ? 3 : 2,
        (index) => 1950 + (index + 1) * (downMs + catchUpMs + 100),
      )
      const faults = restarts.map(
        (restartAt): Fault => ({ kind: 'crash', node, at: restartAt - downMs, restartAt }),
      )
      const last = Math.max(...restarts)
      if (endsUnderLoad)
        for (const at of evenlySpacedTimes({ from: last + 50, to: last + catchUpMs, everyMs: 400 }))
          writes.push({ at: at - 200, node: origin }, { at, node })
      const values = randomDistinctValues(rng, writes.length)
      const requests = writes.map(({ at, node }, index) =>
        broadcastRequest(at, node, values[index] as number),
      )
      const readAt = Math.max(last, ...writes.map(({ at }) => at)) + catchUpMs + 100
      return buildPlan({ nodes, requests, faults, readAt }, rng)
    },
  }
}

/** `midExchangeScenario` for a broadcast task whose deadline is at most 5 s. */
export const midExchangeBroadcasts = (buildPlan: (setup: PlanSetup) => ReturnType<Scenario['plan']>) =>
  midExchangeScenario(({ nodes, writes }) => {
    const requests = writes.map(({ at, node, value }) => broadcastRequest(at, node, value))
    return buildPlan({ nodes, requests, settleMs: 5100, lingerMs: 1100 })
  })

/** `lookalikeSetsScenario` for a broadcast task that must converge within `deadlineMs` of a heal. */
export const lookalikeBroadcasts = (
  deadlineMs: number,
  buildPlan: (setup: PlanSetup) => ReturnType<Scenario['plan']>,
) =>
  lookalikeSetsScenario(({ nodes, writes, lastAt }) => {
    const requests = writes.map(({ at, node, value }) => broadcastRequest(at, node, value))
    return buildPlan({ nodes, requests, readAt: lastAt + deadlineMs + 200, lingerMs: 1100 })
  })

/**
 * Exposes a message counter of 8 bits, even in a program that sends only when it has a new value. The values are `everyMs`
 * apart, which must be long enough for each to need a message of its own.
 */
export const longStreamScenario = (
  everyMs: number,
  buildPlan: (setup: PlanSetup) => PlanDraft,
): Scenario => ({
  name: 'long-stream',
  title: 'Two nodes; n1 receives 270 values, one at a time, so one link carries hundreds of messages.',
  plan(rng) {
    const requests = randomBroadcasts(rng, ['n1'], { count: 270, from: 100, everyMs })
    const draft = buildPlan({ topology: fullMeshTopology(2), requests })
    return { ...draft, caps: scaleCaps(draft) }
  },
})

export const lossyNetwork = { loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 }
