import type { Node, Timer } from '../../lib/simulator/node/api.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'

export const gossipDefaults = { fanout: 2, intervalMs: 200 }

/** What a gossiper does otherwise than it should. */
export type GossiperOverrides = {
  /** The list that a timed round pushes; all that is known, unless said otherwise. */
  selectValues?: (seen: Set<Value>, fresh: Value[]) => Value[]
  /** What a round goes to; the first peers in order, so that a test can name them. */
  selectPeers?: (node: Node, fanout: number) => string[]
  /** Told of what happens, to make of it what it likes. */
  onStart?: (node: Node, round: () => void) => void
  onRound?: (node: Node, round: () => void) => void
  onSync?: (node: Node, src: string) => void
  reportNewCount?: (fresh: number, all: number) => number
  ignoresInterval?: boolean
  /** The shortest interval that it takes. */
  minIntervalMs?: number
  noTimer?: boolean
  leaksTimers?: boolean
}

/** Gossips on a timer, and answers its clients. */
export function createGossiper(habits: GossiperOverrides = {}): ProgramMain {
  return (node: Node) => {
    const seen = new Set<Value>()
    let fresh: Value[] = []
    let { fanout, intervalMs } = gossipDefaults
    const drawn = habits.selectPeers ?? ((self, count) => self.peers.slice(0, count))
    const push = (messages: Value[]) => {
      const peers = drawn(node, fanout)
      for (const peer of peers) node.send(peer, { type: 'gossip_sync', messages })
      return peers.length
    }
    const tick = () => {
      push(habits.selectValues?.(seen, fresh) ?? [...seen])
      fresh = []
      habits.onRound?.(node, tick)
    }
    let timer: Timer | undefined = habits.noTimer ? undefined : node.every(intervalMs, tick)
    habits.onStart?.(node, tick)
    node.on('configure', (body) => {
      fanout = body.fanout
      intervalMs = Math.max(body.gossip_interval_ms, habits.minIntervalMs ?? 0)
      if (!habits.ignoresInterval) {
        if (!habits.leaksTimers) timer?.cancel()
        timer = node.every(intervalMs, tick)
      }
      return { type: 'configure_ok' }
    })
    node.on('gossip_round', () => {
      return { type: 'gossip_round_ok', peers_contacted: push([...seen]), messages_sent: seen.size }
    })
    node.on('gossip_sync', ({ messages }: { messages: Value[] }, { src }) => {
      const unknown = [...new Set(messages)].filter((value) => !seen.has(value))
      for (const value of unknown) seen.add(value)
      fresh.push(...unknown)
      habits.onSync?.(node, src)
      const new_count = habits.reportNewCount?.(unknown.length, messages.length) ?? unknown.length
      return { type: 'gossip_sync_ok', new_count }
    })
    node.on('broadcast', ({ message }) => {
      seen.add(message)
      fresh.push(message)
      return { type: 'broadcast_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  }
}

export function configure(at: number, node: string, fanout: number, intervalMs: number) {
  return {
    ...{ at, client: `c${at}`, node },
    body: { type: 'configure', fanout, gossip_interval_ms: intervalMs },
  }
}

/** Three nodes, of which n1 gets a value. */
export const baseGossipPlan: Partial<Plan> = {
  nodes: ['n1', 'n2', 'n3'],
  operations: [{ at: 50, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 4711 } }],
  until: 5000,
}
