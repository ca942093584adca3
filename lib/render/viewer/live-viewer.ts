import { isSmallRun } from '../../analysis/history/run-history.ts'
import { buildLiveNetworkView, type NetworkView } from '../../analysis/propagation/network-view.ts'
import { type PropagatedValue, valuesAt } from '../../analysis/propagation/propagation.ts'
import { type Agreement, getAgreement } from '../../analysis/replicas/agreement.ts'
import { countPrefix } from '../../common/collections.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { createRunChart } from '../chart/create-chart.ts'
import { findSameValue, type RunViewerState, selectValue } from './viewer-state.ts'

export type ClusterStatus = { agreement: Agreement; messages: number }

/** A viewer for a run that is still in progress. */
export function createLiveViewer(trace: Trace, at: number): RunViewerState {
  const node = trace.plan.nodes[0] ?? ''
  return showRun({ isPlaying: false, node }, buildLiveNetworkView(trace), at)
}

/**
 * Moves to a newer trace or another time, and keeps the selection. It's fast if `trace` extends the viewer's trace.
 * The two viewers then share mutable data, so use only the new one.
 */
export function updateLiveViewer(viewer: RunViewerState, trace: Trace, at: number): RunViewerState {
  const isSameTrace = trace === viewer.network.trace
  return showRun(viewer, isSameTrace ? viewer.network : buildLiveNetworkView(trace, viewer.network), at)
}

type Selection = Pick<RunViewerState, 'isPlaying' | 'node'> & Partial<RunViewerState>

function showRun(selection: Selection, network: NetworkView, at: number): RunViewerState {
  const { isPlaying } = selection
  const { nodes } = network.propagation
  const picked = selection.isFollowing === false ? selection : undefined
  const subject = nodes.find((node) => node === picked?.chart?.subject)
  const chart = createRunChart(network, undefined, subject ?? findLastFaultyNode(network, at))
  // A branch can erase the value that the user picked.
  const value = findSameValue(network, picked?.flow?.value)
  return selectValue(
    {
      network,
      focus: undefined,
      chart,
      at,
      isPlaying,
      node: nodes.includes(selection.node) ? selection.node : (nodes[0] ?? ''),
      isFollowing: (subject ?? value) === undefined,
    },
    chart ? undefined : (value ?? pickFollowedValue(network, at)),
  )
}

/** The node that crashed, paused or was cut off most recently, or else the first node. */
function findLastFaultyNode(
  { propagation: { health, nodes }, trace }: NetworkView,
  at: number,
): string | undefined {
  const faults = [...health].flatMap(([node, changes]) =>
    changes
      .filter((change) => change.state !== 'up' && change.at <= at)
      .map((change) => ({ node, at: change.at })),
  )
  const cuts = trace.plan.faults.flatMap((fault) =>
    fault.kind === 'partition' && fault.from <= at ? { node: fault.links[0]?.from[0], at: fault.from } : [],
  )
  return [...faults, ...cuts].sort((a, b) => a.at - b.at).at(-1)?.node ?? nodes[0]
}

/** Writes that follow each other this closely count as steady traffic. */
const maxTrafficGapMs = 600
const holdMs = 2000

/** The newest value. In steady traffic, it holds each value for a while, so that the user can watch it spread. */
function pickFollowedValue(network: NetworkView, at: number): PropagatedValue | undefined {
  const values = valuesAt(network.propagation, at)
  if (isSmallRun(network)) return values.findLast(({ written }) => written) ?? values.at(-1)
  let followed: PropagatedValue | undefined
  let previousAt = -Infinity
  for (const value of values) {
    if (value.written === undefined) continue
    const { at: writtenAt } = value.written
    if (writtenAt - previousAt > maxTrafficGapMs || writtenAt - (followed?.written?.at ?? 0) >= holdMs)
      followed = value
    previousAt = writtenAt
  }
  return followed ?? values.at(-1)
}

/** The state of the cluster at the viewer's clock. */
export function getClusterStatus({ network, at }: RunViewerState): ClusterStatus {
  return { agreement: getAgreement(network, at), messages: countMessages(network, at) }
}

/** Like a report's figure, this leaves out the messages of startup. */
export function countMessages({ index: { serverMessages } }: NetworkView, at: number, from = 0): number {
  const earlier = countPrefix(serverMessages, ({ event }) => event.at < from)
  return Math.max(0, countPrefix(serverMessages, ({ event }) => event.at <= at) - earlier)
}

const costWindowMs = 5000

/** The recent cost of steady traffic. Timers gossip even while clients are idle, so the idle time must not count. */
export function getMessagesPerOperation(network: NetworkView, at: number): number | undefined {
  const recent = network.trace.plan.operations.filter(
    (request) => at - costWindowMs < request.at && request.at <= at,
  )
  const traffic = recent.filter(({ isTraffic }) => isTraffic)
  const from = traffic[0]?.at ?? at
  const to = traffic.at(-1)?.at ?? at
  const requests = recent.filter((request) => from <= request.at && request.at < to)
  if (requests.length === 0) return undefined
  return (countMessages(network, at, from) - countMessages(network, at, to)) / requests.length
}
