import {
  type DebriefSpec,
  format,
  listWrittenValues,
  measureLatency,
  type Run,
  sum,
  ungradedRuns,
} from '#checks'
import {
  broadcastRequest,
  fullMeshTopology,
  nodeIds,
  partition,
  partitionInHalf,
  planSeeds,
  type Rng,
  randomDistinctValues,
} from '#scenarios'
import type { Fault } from '#trace'
import { findPeerArrivals, repairMs, warmUpEndsAt } from './checks.ts'
import { plan } from './scenarios.ts'

const nodes = nodeIds(8)
/** A different pair crashes in each trial, so any tree loses an inner node. */
const trials = nodes.length / 2
const valueCount = 6
const faultsAt = warmUpEndsAt - 100
const healAt = faultsAt + 2000

const conditions: { [label: string]: (victims: string[]) => Fault[] } = {
  'no faults': () => [],
  '10% loss': () => [{ kind: 'loss', from: faultsAt, to: healAt + repairMs, probability: 0.1 }],
  'two crashes': (victims) => victims.map((node) => ({ kind: 'crash', node, at: faultsAt })),
  '2 s partition': () => [partition('halves', faultsAt, healAt, partitionInHalf(nodes))],
}

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const rows = await Promise.all(
      Object.entries(conditions).map(async ([label, getFaults]) => {
        const runs = planSeeds(trials, (rng, trial) => planTrial(rng, trial, getFaults)).map(run)
        return { label, ...measureDeliveries(await Promise.all(runs)) }
      }),
    )
    const { slowestMs } = rows.at(-1) as Deliveries
    const wait =
      slowestMs === null
        ? 'some values never reached every node'
        : `a value took up to ${format.duration(slowestMs)} to reach every node`
    return {
      summary: describeShares(rows),
      table: {
        columns: [
          { heading: 'fault' },
          { heading: 'by the tree alone', unit: 'fraction' },
          { heading: 'helped by gossip', unit: 'fraction' },
          { heading: 'slowest delivery', unit: 'ms' },
        ],
        rows: rows.map(({ label, gossip, slowestMs }) => [
          label,
          gossip === undefined ? 'unknown' : 1 - gossip,
          gossip ?? 'unknown',
          slowestMs,
        ]),
      },
      ...(rows.some((row) => row.slowestMs === null) && ungradedRuns),
      method: `${nodes.length} nodes, ${valueCount} writes, ${trials} runs per row.`,
      limitation: `gossip can't cross a partition. Counting a 2 s partition and the repair after it, ${wait}.`,
    }
  },
}

/** `gossip` is the share of deliveries with a gossip message anywhere on their route, unless some can't be traced to a message. */
type Deliveries = { gossip: number | undefined; slowestMs: number | null }

/** The trace shows a message's type but not its purpose, so this never says which deliveries were repairs. */
function describeShares(rows: Deliveries[]): string {
  const shares = rows.flatMap(({ gossip }) => gossip ?? [])
  if (shares.length < rows.length) return "The workbench can't tell which messages delivered your values."
  const [faultFree = 0, ...faulty] = shares
  const highest = Math.max(...faulty)
  if (faultFree === 0 && highest === 0)
    return 'Every delivery came in a `tree_broadcast` message, with or without faults.'
  const treeShare = format.percent(1 - faultFree)
  return (
    `Without faults, your tree alone made ${treeShare} of the deliveries. ` +
    `With faults, up to ${format.percent(highest)} of them had a gossip message on their route.`
  )
}

function planTrial(rng: Rng, trial: number, getFaults: (victims: string[]) => Fault[]) {
  const writers = [...nodes]
  const victims = writers.splice(2 * trial, 2)
  const requests = randomDistinctValues(rng, valueCount + 1).map((value, index) => {
    const at = index === 0 ? warmUpEndsAt - 1000 : warmUpEndsAt + 70 * index
    return broadcastRequest(at, writers[index % writers.length] as string, value)
  })
  const setup = { topology: fullMeshTopology(nodes.length), requests, faults: getFaults(victims) }
  return plan({ ...setup, readAt: 'never', until: healAt + repairMs })
}

/** A value that gossip brings goes on along the tree, so those later deliveries count too. */
function countHelpedByGossip(run: Run): number {
  const helped = new Set<string>()
  for (const { node, value, from, via } of findPeerArrivals(run, warmUpEndsAt))
    if (via === 'gossip' || helped.has(`${from} ${value}`)) helped.add(`${node} ${value}`)
  return helped.size
}

function measureDeliveries(runs: Run[]): Deliveries {
  const arrivals = runs.flatMap((run) => findPeerArrivals(run, warmUpEndsAt))
  const spreads = runs.flatMap((run) =>
    listWrittenValues(run)
      .filter(({ requestedAt }) => requestedAt >= warmUpEndsAt)
      .map((write) => ({
        ms: measureLatency(run, write),
        deliveries: run.replicas.learned(write.value).size - 1,
      })),
  )
  const slowestMs = Math.max(...spreads.map(({ ms }) => ms))
  const isTraced = arrivals.length > 0 && arrivals.length === sum(spreads.map(({ deliveries }) => deliveries))
  return {
    gossip: isTraced ? sum(runs.map(countHelpedByGossip)) / arrivals.length : undefined,
    slowestMs: Number.isFinite(slowestMs) ? slowestMs : null,
  }
}
