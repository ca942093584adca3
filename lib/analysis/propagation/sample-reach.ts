import TinyQueue from 'tinyqueue'
import { sampleLatency } from '../../simulator/cluster/network.ts'
import { createRng, type Rng } from '../../simulator/random.ts'
import type { Latency } from '../../simulator/trace/plan.ts'
import { PeerSampler } from '../../theory/peer-sampler.ts'

/** `firstTicks` has each node's next tick, in ms after the write. With `pulls`, the reply to a push carries values too. */
export type SendRule =
  | { kind: 'once'; skipsSender: boolean }
  | { kind: 'periodic'; intervalMs: number; firstTicks: number[]; pulls: boolean }

/** Gossip to random peers on a full mesh. Nodes are numbered from 0. */
export type ReachModel = Record<'nodes' | 'source' | 'fanout' | 'loss', number> & {
  latency: Latency
  rule: SendRule
}

/** Keeps the sampling from stalling the UI. */
const maxMessages = 150_000
const minTrials = 50
const maxTrials = 2000

/**
 * The mean number of nodes that have the value after 0, 1, … `rounds` hops or intervals, or undefined if that's too costly.
 * The exact solvers don't apply, because they assume that every hop takes one round.
 */
export function sampleReach(model: ReachModel, rounds: number): number[] | undefined {
  const messages = model.nodes * model.fanout * (model.rule.kind === 'once' ? 1 : rounds)
  const trials = Math.min(maxTrials, Math.floor(maxMessages / messages))
  if (trials < minTrials) return undefined
  const rng = createRng(1, 'reach')
  const arrivals = new Array<number>(rounds + 1).fill(0)
  for (let trial = 0; trial < trials; trial++)
    for (const round of sampleArrivalRounds(model, rounds, rng))
      if (round <= rounds) arrivals[round] = (arrivals[round] ?? 0) + 1
  let reached = 0
  return arrivals.map((count) => {
    reached += count
    return reached / trials
  })
}

/** A message to `peer`. Without `sentAt`, it's sent when its sender gets the value. A lost one has an infinite delay. */
type Transfer = { peer: number; sentAt?: number; delayMs: number }

/** Dijkstra's algorithm, on one random draw of all messages. */
function sampleArrivalRounds(model: ReachModel, rounds: number, rng: Rng): number[] {
  const { nodes, source, rule } = model
  const listTransfers = drawTransfers(model, rounds, rng)
  const earliest = new Array<number>(nodes).fill(Number.POSITIVE_INFINITY)
  earliest[source] = 0
  const queue = new TinyQueue(
    [{ node: source, sender: source, at: 0, hops: 0 }],
    (a, b) => a.at - b.at || a.hops - b.hops,
  )
  const arrivalRounds: number[] = []
  for (let next = queue.pop(); next; next = queue.pop()) {
    const { node, sender, at, hops } = next
    if (at !== earliest[node]) continue
    arrivalRounds.push(rule.kind === 'once' || hops === 0 ? hops : 1 + Math.floor(at / rule.intervalMs))
    for (const { peer, sentAt = at, delayMs } of listTransfers(node, sender)) {
      if (sentAt < at || sentAt + delayMs >= (earliest[peer] as number)) continue
      earliest[peer] = sentAt + delayMs
      queue.push({ node: peer, sender: node, at: sentAt + delayMs, hops: hops + 1 })
    }
  }
  return arrivalRounds
}

function drawTransfers(
  { nodes, fanout, loss, latency, rule }: ReachModel,
  rounds: number,
  rng: Rng,
): (node: number, sender: number) => Transfer[] {
  const drawDelay = () => (rng() < loss ? Number.POSITIVE_INFINITY : sampleLatency(latency, rng))
  switch (rule.kind) {
    case 'once': {
      // The spare peer replaces the sender.
      const sampler = new PeerSampler(nodes, Math.min(nodes - 1, fanout + 1), rng)
      return (node, sender) => {
        sampler.pick(node, sampler.picked.length)
        const peers = [...sampler.picked].filter((peer) => !rule.skipsSender || peer !== sender)
        return peers.slice(0, fanout).map((peer) => ({ peer, delayMs: drawDelay() }))
      }
    }
    case 'periodic': {
      const sampler = new PeerSampler(nodes, fanout, rng)
      const transfers = rule.firstTicks.map((): Transfer[] => [])
      for (const [node, firstTick] of rule.firstTicks.entries())
        for (let sentAt = firstTick; sentAt < rounds * rule.intervalMs; sentAt += rule.intervalMs) {
          sampler.pick(node, fanout)
          for (const peer of sampler.picked) {
            const delayMs = drawDelay()
            transfers[node]?.push({ peer, sentAt, delayMs })
            if (rule.pulls)
              transfers[peer]?.push({ peer: node, sentAt: sentAt + delayMs, delayMs: drawDelay() })
          }
        }
      return (node) => transfers[node] ?? []
    }
  }
}
