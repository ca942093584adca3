import { pairwise } from '#checks'
import type { LimitScript } from '#scenarios'
import {
  broadcastRequest,
  type ClientRequest,
  drawOperationMix,
  type FaultModel,
  fullMeshTopology,
  lineTopology,
  pickRandom,
  type RequestSlot,
  type Rng,
  randInt,
  randomDistinctValues,
  randomGraph,
  randomTree,
  ringTopology,
  type Swarm,
  starTopology,
  toShuffled,
} from '#scenarios'
import type { Topology } from '#trace'

// The parts of a generated run that the broadcast tasks share.

/** Slots that share an item broadcast the same value. */
export const toBroadcasts = (slots: RequestSlot[]): ClientRequest[] =>
  slots.map(({ at, node, item }) => broadcastRequest(at, node, item))

/** A few requests without fields, such as `read`. Each goes to a node that has just received a broadcast. */
export function drawQueries(rng: Rng, slots: RequestSlot[], types: string[]): ClientRequest[] {
  const drawType = drawOperationMix(rng, types)
  return toShuffled(rng, slots)
    .slice(0, randInt(rng, 0, 8))
    .map(({ at, node }) => ({ at, node, body: { type: drawType() } }))
}

/** Any connected graph. A large one is sparse, because a flood's cost grows with the number of edges. */
export function drawTopology(rng: Rng, count: number): Topology {
  const shapes = [
    lineTopology(count),
    starTopology(count),
    randomTree(rng, count),
    randomGraph(rng, count, randInt(rng, 1, 3)),
    randomGraph(rng, count, count),
  ]
  if (count >= 3) shapes.push(ringTopology(count))
  if (count <= 6) shapes.push(fullMeshTopology(count))
  return pickRandom(rng, shapes)
}

/** A network without faults. Its phases only separate bursts of requests from quiet periods. */
export const reliableNetwork = {
  nodes: { min: 2, max: 25 },
  latency: { kind: 'constant', ms: 10 },
  requestsFromMs: 100,
  startMs: { min: 100, max: 1000 },
} satisfies FaultModel

/** Long enough for a flood that waits for a timer at every hop, or for an ack after every value. */
export const estimateFloodMs = ({ nodes, slots }: Swarm) => 1000 + 250 * nodes.length + 25 * slots.length

/** Times at which no value is in flight, if a value takes at most `spreadMs`: before all requests, and after long gaps. */
export function findQuietTimes({ phases, requestsFrom }: Swarm, spreadMs: number): number[] {
  const afterGaps = pairwise(phases).flatMap(([{ to }, { from }]) => (from - to > spreadMs ? from : []))
  return [requestsFrom / 2, ...afterGaps]
}

/** Nodes restart with no state. At least one node never crashes, so no value is lost for good. */
export const restartingCluster = {
  nodes: { min: 4, max: 25 },
  latency: { kind: 'uniform', min: 5, max: 20 },
  maxRequests: 120,
  startMs: { min: 3000, max: 9000 },
  gapMs: { min: 300, max: 8000 },
  crashes: { maxCount: 3, downMs: { min: 50, max: 20_000 } },
} satisfies FaultModel

/** Omits writes to a node that crashes within `spreadMs`, because it might have the only copy of the value. */
export function drawBroadcastsAroundCrashes(rng: Rng, swarm: Swarm, spreadMs: number): ClientRequest[] {
  const crashes = swarm.network.faults.filter((fault) => fault.kind === 'crash')
  const broadcastNewValue = (at: number, node: string) =>
    broadcastRequest(at, node, randomDistinctValues(rng, 1)[0] as number)
  // A restarted node that numbers its values from zero again collides with its earlier values.
  const beforeCrashes = swarm.nodes.slice(0, 5).map((node) => broadcastNewValue(100, node))
  const afterRestarts = crashes.flatMap(({ node, restartAt }) =>
    restartAt && rng() < 0.5 ? broadcastNewValue(restartAt + 50, node) : [],
  )
  const crashesSoon = ({ at, node }: ClientRequest) =>
    crashes.some((crash) => crash.node === node && crash.at > at && crash.at < at + spreadMs)
  return sortByTime([...beforeCrashes, ...toBroadcasts(swarm.slots), ...afterRestarts]).filter(
    (request) => !crashesSoon(request),
  )
}

/** The sort is stable, so requests in the same millisecond keep their order. */
export const sortByTime = (requests: ClientRequest[]) => requests.toSorted((a, b) => a.at - b.at)

/** A limit run's requests and faults, for `definePlans`. */
export const toBroadcastSetup = ({ nodes, writes, faults }: LimitScript) => ({
  nodes,
  faults,
  requests: writes.map(({ at, node, element }) => broadcastRequest(at, node, element)),
})
