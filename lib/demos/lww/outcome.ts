import { isDeepStrictEqual } from 'node:util'
import { groupBy } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import { isVersionVector, type VersionVector } from '../../simulator/protocol/version-vector.ts'
import { createClockReader, epochMs } from '../../simulator/trace/clock.ts'
import { type Cart, type CartTally, tallyItems } from './cart.ts'
import type { PlannedWrite } from './config.ts'
import { type PlannedRace, raceTimeline } from './race.ts'

export type RaceWrite = PlannedWrite & {
  /** The value that the client wrote. */
  cart: Cart
  /** When the replica received the write, in simulated milliseconds. */
  receivedAt: number
  /** The replica's local time on receipt, including skew. */
  localTime: number
  /** The version vector in the reply, if the store uses vectors. */
  vc: VersionVector | undefined
}

/** Several carts at one replica are siblings. */
export type CartsByReplica = { [node: string]: Cart[] }

/** The carts that a replica holds after a change. */
export type ReplicaChange = { at: number; node: string; carts: Cart[] }

export type RaceOutcome = CartTally & {
  writes: RaceWrite[]
  /** Every change of replica state, in time order. */
  replicaChanges: ReplicaChange[]
  /** The state at `raceTimeline.settledAt`. */
  settledCarts: CartsByReplica
  /** The write that replaced the siblings with their union. */
  resolution: RaceWrite | undefined
}

/** Requires a run in which every write was acknowledged, and the replicas converged. */
export function analyzeRace({ writes, resolution }: PlannedRace, run: Run): RaceOutcome {
  const replicaChanges = findReplicaChanges(run)
  const exchanges = groupBy(run.exchanges('vv_write', 'write'), ({ operation }) => operation.client)
  const readClock = createClockReader(run.trace)
  const analyzeNextWrite = (write: PlannedWrite): RaceWrite => {
    const exchange = exchanges.get(write.client)?.shift()
    const arrival = exchange?.operation.sent.deliveries[0]
    if (!exchange || !arrival) throw new Error(`The write of ${write.name} wasn't acknowledged.`)
    return {
      ...write,
      cart: toCart(exchange.request.value),
      receivedAt: arrival.at,
      localTime: readClock(write.node, arrival) - epochMs,
      vc: isVersionVector(exchange.reply.vc) ? exchange.reply.vc : undefined,
    }
  }
  return {
    ...tallyItems(run),
    writes: writes.map(analyzeNextWrite),
    replicaChanges,
    settledCarts: getCartsAt(run.nodes, replicaChanges, raceTimeline.settledAt),
    resolution: resolution && analyzeNextWrite(resolution),
  }
}

/** Every write has a different cart, so a cart identifies its write. */
export function findWriteOf(
  { writes, resolution }: RaceOutcome,
  cart: Cart | undefined,
): RaceWrite | undefined {
  return [...writes, resolution].find((write) => isDeepStrictEqual(write?.cart, cart))
}

export function getCartsAt(nodes: readonly string[], changes: ReplicaChange[], at: number): CartsByReplica {
  return Object.fromEntries(
    nodes.map((node) => [
      node,
      changes.findLast((change) => change.node === node && change.at <= at)?.carts ?? [],
    ]),
  )
}

const toCart = (value: unknown): Cart => [value].flat().map(String)

function findReplicaChanges(run: Run): ReplicaChange[] {
  const changes: ReplicaChange[] = []
  for (const { kind, at, node, record } of run.events('learn', 'forget')) {
    const cart = toCart(record?.value)
    const last = changes.findLast((change) => change.node === node)
    const others = (last?.carts ?? []).filter((other) => !isDeepStrictEqual(other, cart))
    const carts = kind === 'learn' ? [...others, cart].sort() : others
    // A simultaneous learn and forget count as one change.
    if (last?.at === at) last.carts = carts
    else changes.push({ at, node, carts })
  }
  return changes
}
