import { isClient } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

/** A vector clock. For each node, it has the event ID of the latest client request known to have arrived there. */
type Clock = ReadonlyMap<string, number>

/** Whether a chain of messages leads from a request's arrival to `node` by the event `eventId`. */
type ReachTest = (arrival: EventOf<'deliver'>, node: string, eventId: number) => boolean

/** The happens-before relation (Lamport, 1978). It bounds what a node can know, whatever its messages contain. */
export const getReachTest = memoizePerRun(({ trace }: Run): ReachTest => {
  const timelines = new Map(trace.plan.nodes.map((node) => [node, [] as { id: number; clock: Clock }[]]))
  const clocksByMessage: (Clock | undefined)[] = []
  for (const event of trace.events) {
    if (event.kind === 'send') clocksByMessage[event.message] = timelines.get(event.src)?.at(-1)?.clock
    if (event.kind !== 'deliver') continue
    const timeline = timelines.get(event.dest)
    const incoming = isClient(event.src) ? new Map([[event.dest, event.id]]) : clocksByMessage[event.message]
    const clock = timeline?.at(-1)?.clock
    const newer = [...(incoming ?? [])].filter(([node, id]) => id > (clock?.get(node) ?? -1))
    if (newer.length > 0) timeline?.push({ id: event.id, clock: new Map([...(clock ?? []), ...newer]) })
  }
  return (arrival, node, eventId) => {
    const clock = timelines.get(node)?.findLast(({ id }) => id <= eventId)?.clock
    return (clock?.get(arrival.dest) ?? -1) >= arrival.id
  }
})
