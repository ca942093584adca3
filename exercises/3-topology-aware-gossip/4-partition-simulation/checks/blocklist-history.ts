import { memoizePerRun, type Run } from '#checks'
import type { Operation } from '#trace'

/**
 * A client request that replaces a node's blocklist. Between its arrival and its ack, either the old or the new list
 * may apply.
 */
export type BlockCommand = {
  node: string
  kind: 'partition' | 'heal'
  blocklist: string[]
  operation: Operation
  arrivalId: number
  /** Infinite if the node didn't ack the command before the next one arrived. */
  ackId: number
}

/** The two sets differ only while a command is awaiting its ack. */
type BlockedPeers = { definitely: ReadonlySet<string>; possibly: ReadonlySet<string> }

/** Each node's expected blocklist over time, derived from the `partition` and `heal` requests in a run. */
export class BlocklistHistory {
  readonly #commands = new Map<string, BlockCommand[]>()
  readonly #cache = new Map<string, BlockedPeers>()

  constructor({ trace, index }: Run) {
    for (const node of trace.plan.nodes) this.#commands.set(node, [])
    for (const operation of index.operations) {
      const { request, node, sent } = operation
      const { reply } = sent
      const [arrival] = sent.deliveries
      if ((request.type !== 'partition' && request.type !== 'heal') || arrival === undefined) continue
      const blocklist = request.type === 'heal' ? [] : [...new Set(request.blocked as string[])].sort()
      const ackId =
        reply?.event.body.type === `${request.type}_ok` ? reply.event.id : Number.POSITIVE_INFINITY
      this.#commands
        .get(node)
        ?.push({ node, kind: request.type, blocklist, operation, arrivalId: arrival.id, ackId })
    }
    for (const commands of this.#commands.values()) {
      for (const [index, command] of commands.entries()) {
        const next = commands[index + 1]
        if (next !== undefined && next.arrivalId < command.ackId) command.ackId = Number.POSITIVE_INFINITY
      }
    }
  }

  /** The commands sent to one node, or to all nodes, in order of arrival. */
  commands(node?: string): BlockCommand[] {
    if (node !== undefined) return this.#commands.get(node) ?? []
    return [...this.#commands.values()].flat().sort((a, b) => a.arrivalId - b.arrivalId)
  }

  /** The last command that the node had acked as of an event. */
  commandAt(node: string, eventId: number): BlockCommand | undefined {
    return this.commands(node).findLast(({ ackId }) => ackId <= eventId)
  }

  /** The blocklists that are valid as of an event. There are several while a command is awaiting its ack. */
  listsAt(node: string, eventId: number): string[][] {
    const commands = this.commands(node)
    const first = commands.findLastIndex(({ ackId }) => ackId <= eventId)
    const candidates = commands.slice(Math.max(first, 0)).filter(({ arrivalId }) => arrivalId <= eventId)
    const lists = candidates.map(({ blocklist }) => blocklist)
    return first < 0 ? [[], ...lists] : lists
  }

  at(node: string, eventId: number): BlockedPeers {
    const lists = this.listsAt(node, eventId)
    const key = JSON.stringify(lists)
    const cached = this.#cache.get(key)
    if (cached !== undefined) return cached
    const [first = [], ...others] = lists
    const definitely = new Set(first.filter((peer) => others.every((list) => list.includes(peer))))
    const state = { definitely, possibly: new Set(lists.flat()) }
    this.#cache.set(key, state)
    return state
  }
}

export const getBlocklists = memoizePerRun((run) => new BlocklistHistory(run))
