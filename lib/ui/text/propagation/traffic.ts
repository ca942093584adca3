import { memoizePerRun } from '../../../grading/checks/memoize-per-run.ts'
import { isHeader, type Value } from '../../../simulator/protocol/message.ts'
import { containsValue, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../network/network.ts'
import { toPayloadValue } from '../network/transmissions.ts'
import { type PropagatedValue, presenceAt } from './propagation.ts'

/** Counts the messages that a node sent to peers, and the forwards it received that held only known values. */
export function countTraffic(network: NetworkView, node: string, at: number) {
  const { byNode, stateChangeCauses, payloads } = indexTraffic(network)
  const traffic = byNode.get(node)
  if (traffic === undefined) return { sent: 0, duplicates: 0 }
  traffic.duplicateTimes ??= traffic.inbound
    .filter(({ event, isReply }) => !isReply && containsAny(event.body, payloads))
    .flatMap(({ deliveries }) => deliveries.filter(({ id }) => !stateChangeCauses.has(id)))
    .map((delivery) => delivery.at)
  const count = (times: number[]) => times.filter((time) => time <= at).length
  return { sent: count(traffic.sendTimes), duplicates: count(traffic.duplicateTimes) }
}

/** The messages that peers sent to `node` by time `at`, in send order. */
export function listInbound(network: NetworkView, node: string, at: number): SentMessage[] {
  const inbound = indexTraffic(network).byNode.get(node)?.inbound ?? []
  return inbound.filter(({ event }) => event.at <= at)
}

export function deliveryStatusAt({ deliveries, drops }: SentMessage, at: number) {
  if (deliveries.some((delivery) => delivery.at <= at)) return 'delivered'
  return drops.some((drop) => drop.at <= at) ? 'dropped' : 'in flight'
}

export function carriesValue(
  network: NetworkView,
  { event, isReply }: SentMessage,
  value: PropagatedValue,
): boolean {
  if (event.at < (value.written?.at ?? 0)) return false
  // A tombstone names a value without spreading it, and a count in an ack can equal one by coincidence.
  const isAmbiguous = isReply || supportsRemoval(network)
  if (isAmbiguous && !presenceAt(value, event.src, event.at)) return false
  return containsValue(event.body, toPayloadValue(value))
}

export const supportsRemoval = ({ trace }: NetworkView) => 'remove' in trace.plan.contract

type NodeTraffic = { sendTimes: number[]; inbound: SentMessage[]; duplicateTimes?: number[] }

const indexTraffic = memoizePerRun(({ trace, index }) => {
  const byNode = new Map<string, NodeTraffic>(
    trace.plan.nodes.map((node) => [node, { sendTimes: [], inbound: [] }]),
  )
  for (const message of index.serverMessages) {
    byNode.get(message.event.src)?.sendTimes.push(message.event.at)
    byNode.get(message.event.dest)?.inbound.push(message)
  }
  const stateChanges = trace.events.filter(({ kind }) => kind === 'learn' || kind === 'forget')
  return {
    byNode,
    stateChangeCauses: new Set(stateChanges.map(({ cause }) => cause)),
    payloads: new Set([...index.replicaState.values()].map(toPayloadValue)),
  }
})

function containsAny(json: unknown, values: Set<Value>): boolean {
  if (typeof json === 'string' || typeof json === 'number') return values.has(json)
  if (Array.isArray(json)) return json.some((item) => containsAny(item, values))
  return Object.entries(json ?? {}).some(([field, item]) => !isHeader(field) && containsAny(item, values))
}
