import type { Node, Timer } from '../../lib/simulator/node/api.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'

const gossipDefaults = { fanout: 2, intervalMs: 200 }

/** Hooks and flags for injecting bugs. */
export type GossiperOverrides = {
  /** The values to push in a timer round. Defaults to all of them. */
  selectValues?: (seen: Set<Value>, newValues: Value[]) => Value[]
  /** Defaults to the first `fanout` peers, so that tests are predictable. */
  selectPeers?: (node: Node, fanout: number) => string[]
  onStart?: (node: Node, round: () => void) => void
  onRound?: (node: Node, round: () => void) => void
  onSync?: (node: Node, src: string) => void
  ignoresInterval?: boolean
  minIntervalMs?: number
  noTimer?: boolean
  leaksTimers?: boolean
}

/** A periodic push gossip node that implements the protocol of task 2.3. */
export function createGossiper(overrides: GossiperOverrides = {}): ProgramMain {
  return (node: Node) => {
    const seen = new Set<Value>()
    let newValues: Value[] = []
    let { fanout, intervalMs } = gossipDefaults
    const selectPeers = overrides.selectPeers ?? ((self, count) => self.peers.slice(0, count))
    const push = (messages: Value[]) => {
      const peers = selectPeers(node, fanout)
      for (const peer of peers) node.send(peer, { type: 'gossip_sync', messages })
    }
    const tick = () => {
      push(overrides.selectValues?.(seen, newValues) ?? [...seen])
      newValues = []
      overrides.onRound?.(node, tick)
    }
    let timer: Timer | undefined = overrides.noTimer ? undefined : node.every(intervalMs, tick)
    overrides.onStart?.(node, tick)
    node.on('configure', (body) => {
      fanout = body.fanout
      intervalMs = Math.max(body.gossip_interval_ms, overrides.minIntervalMs ?? 0)
      if (!overrides.ignoresInterval) {
        if (!overrides.leaksTimers) timer?.cancel()
        timer = node.every(intervalMs, tick)
      }
      return { type: 'configure_ok' }
    })
    node.on('gossip_sync', ({ messages }: { messages: Value[] }, { src }) => {
      const added = [...new Set(messages)].filter((value) => !seen.has(value))
      for (const value of added) seen.add(value)
      newValues.push(...added)
      overrides.onSync?.(node, src)
    })
    node.on('broadcast', ({ message }) => {
      seen.add(message)
      newValues.push(message)
      return { type: 'broadcast_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  }
}

export function configure(at: number, node: string, fanout: number, intervalMs: number) {
  return {
    at,
    client: `c${at}`,
    node,
    body: { type: 'configure', fanout, gossip_interval_ms: intervalMs },
  }
}

export const baseGossipPlan: Partial<Plan> = {
  nodes: ['n1', 'n2', 'n3'],
  operations: [{ at: 50, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 4711 } }],
  until: 5000,
}
