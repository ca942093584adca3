// The limits of a test cluster, and the errors and warnings that explain them.

import { formatNumber, formatTime, formatTimeClause, pluralize } from '../common/format.ts'
import { UserError } from '../common/user-error.ts'
import { describeLogCut } from '../report/log-cut.ts'
import type { Bundle } from '../runtime/program/bundle.ts'
import type { CapName } from '../simulator/trace/event.ts'
import {
  isLargeCluster,
  maxSmallClusterNodes,
  type Plan,
  type ResourceCaps,
  type Topology,
} from '../simulator/trace/plan.ts'
import type { Trace } from '../simulator/trace/trace.ts'

export const maxNodes = 10_000
/** A full mesh has a link for every pair of nodes, and the plan lists them all. */
const maxMeshNodes = 1000
/** Each Go node has its own runtime and heap. */
const maxGoNodes = 100

/** Enough for a rumor on 10,000 nodes. More messages between random peers would fill the sandbox's heap with links. */
const largeClusterCaps = {
  messages: 200_000,
  events: 1_000_000,
  bytes: 36_000_000,
  logLines: 100_000,
  logFlood: 3_000_000,
} satisfies Partial<ResourceCaps>

export function raiseCapsIfLarge(plan: Plan): Plan {
  return isLargeCluster(plan) ? { ...plan, caps: largeClusterCaps } : plan
}

export function buildTopology(shape: (count: number) => Topology, count: number): Topology {
  if (count > maxMeshNodes && isFullMesh(shape))
    throw new UserError(
      'cluster-too-large',
      `Can't build a full mesh of ${pluralize(count, 'node')}. ` +
        `A mesh can have at most ${formatNumber(maxMeshNodes)}. ` +
        "Pass `topology: false` if your nodes use `node.peers`, or a sparse topology such as `topology: 'ring'`.",
    )
  return shape(count)
}

function isFullMesh(shape: (count: number) => Topology): boolean {
  const sampleSize = 10
  return Object.values(shape(sampleSize)).every((neighbors) => neighbors.length === sampleSize - 1)
}

/**
 * Throws a UserError if the plan has more stdin/stdout nodes than the sandbox supports.
 * A stdin/stdout node parses its own copy of every node ID and of the topology, which takes quadratic memory.
 */
export function requireProgramFits(bundle: Bundle, { nodes }: Plan): void {
  if (bundle.kind === 'node-api') return
  const [kind, limit] = bundle.kind === 'go' ? ['Go', maxGoNodes] : ['stdin/stdout', maxSmallClusterNodes]
  if (nodes.length > limit)
    throw new UserError(
      'cluster-too-large',
      `Can't start ${formatNumber(nodes.length)} ${kind} nodes. The sandbox supports at most ${limit}. ` +
        'Use fewer nodes, or a TypeScript or JavaScript program that exports a function of `node`.',
    )
}

/** The caps on totals over all nodes, which a correct program also reaches if the run is large enough. */
const clusterCapUnits: { [Cap in CapName]?: string } = {
  messages: 'messages',
  events: 'timers and deliveries',
  bytes: 'bytes of messages',
  'log-lines': 'log lines',
  'trace-size': 'MB of trace',
}

const describeElapsed = (at: number) => formatTimeClause(at, `after ${formatTime(at)} of simulated time`)

/** Returns undefined unless the run stopped at a limit that may be no fault of the program. */
export function findLimitError({ plan, events, end }: Trace): UserError | undefined {
  const cluster = `The cluster of ${pluralize(plan.nodes.length, 'node')}`
  if (end.kind === 'out-of-memory' && isLargeCluster(plan)) {
    const elapsed = describeElapsed(events.at(-1)?.at ?? 0)
    return new UserError(
      'out-of-memory',
      `${cluster} exceeded the sandbox's ${end.limitMb} MB of memory, which all nodes share, ${elapsed}. ` +
        'Use fewer nodes, or keep less on each, such as copies of `node.peers` or of the topology.',
    )
  }
  if (end.kind !== 'capped') return undefined
  if (end.cap === 'realms')
    return new UserError(
      'cluster-too-large',
      `${cluster} is too large for this program. ` +
        'The program or one of its packages modifies `globalThis` or a built-in, ' +
        `so each node needs its own globals, and the sandbox supports at most ${end.limit} such nodes. ` +
        'Use fewer nodes, or keep that state in module variables.',
    )
  const unit = clusterCapUnits[end.cap]
  if (unit === undefined) return undefined
  const site = end.location
    ? ` The last step ran ${end.location.file}:${end.location.line} on ${end.node}.`
    : ''
  return new UserError(
    'budget-exceeded',
    `${cluster} exceeded the workbench's limit of ` +
      `${formatNumber(end.limit)} ${unit} ${describeElapsed(end.at)}.${site} ` +
      'Use fewer nodes or simulate less time. ' +
      'If you expected far less activity, look for a message storm or a loop.',
  )
}

export function describeDroppedLogs({ logCut }: Trace): string | undefined {
  return (
    logCut &&
    `cluster.trace is incomplete. ${describeLogCut(logCut)} Log less, or read the nodes' state with cluster.request().`
  )
}
