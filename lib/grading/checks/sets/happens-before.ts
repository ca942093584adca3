import { isClient } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

/** Whether a chain of messages leads from a request's arrival to `node`, no later than event `eventId`. */
type HappensBefore = (arrival: EventOf<'deliver'>, node: string, eventId: number) => boolean

/** The happens-before relation (Lamport, 1978). It bounds what a node can know, whatever its messages contain. */
export const getHappensBefore = memoizePerRun(({ trace }: Run): HappensBefore => {
  const { nodes } = trace.plan
  const positions = new Map(nodes.map((node, position) => [node, position]))
  /** Vector clocks that count each node's client requests. They're copied on write, so messages can share them. */
  const clocks = new Map(nodes.map((node) => [node, nodes.map(() => 0)]))
  const clocksByMessage: (number[] | undefined)[] = []
  /** For each node's requests, in order, the ID of the event at which they first reached each node. */
  const requestsByOrigin = nodes.map((): Map<string, number>[] => [])
  const requestsByArrival = new Map<number, Map<string, number>>()
  for (const event of trace.events) {
    if (event.kind === 'send') clocksByMessage[event.message] = clocks.get(event.src)
    if (event.kind !== 'deliver' || isClient(event.dest)) continue
    const clock = clocks.get(event.dest) ?? []
    let incoming = clocksByMessage[event.message]
    if (isClient(event.src)) {
      const position = positions.get(event.dest) ?? -1
      const request = new Map<string, number>()
      requestsByOrigin[position]?.push(request)
      requestsByArrival.set(event.id, request)
      incoming = clock.map((count, origin) => (origin === position ? count + 1 : count))
    }
    if (!incoming?.some((count, origin) => count > (clock[origin] ?? 0))) continue
    const merged = incoming.map((count, origin) => Math.max(count, clock[origin] ?? 0))
    for (const [origin, requests] of requestsByOrigin.entries())
      for (const request of requests.slice(clock[origin], merged[origin])) request.set(event.dest, event.id)
    clocks.set(event.dest, merged)
  }
  return (arrival, node, eventId) => {
    const reachedAt = requestsByArrival.get(arrival.id)?.get(node)
    return reachedAt !== undefined && reachedAt <= eventId
  }
})
