import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Body, Message, Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'

type NodeState = { node: Node; seen: Set<Value>; blocked: Set<string>; buffer: Value[] }

/** Overrides for injecting bugs. The defaults are correct. */
export type ProgramOverrides = {
  accepts?: (state: NodeState, message: Message) => boolean
  send?: (state: NodeState, peer: string, body: Body) => void
  onPartition?: (state: NodeState, blocked: string[]) => void
  onHeal?: (state: NodeState) => void
  skipsGossip?: (state: NodeState) => boolean
  /** Runs last, so it can add or replace handlers. */
  setup?: (state: NodeState) => void
}

/** Sends its full state to all unblocked peers every 400 ms and on each broadcast. */
export function createProgram(overrides: ProgramOverrides = {}): ProgramMain {
  return (node) => {
    const state: NodeState = { node, seen: new Set(), blocked: new Set(), buffer: [] }
    const accepts = overrides.accepts ?? acceptUnlessBlocked
    const send = overrides.send ?? sendUnlessBlocked
    const gossip = () => {
      if (overrides.skipsGossip?.(state)) return
      for (const peer of node.peers) send(state, peer, { type: 'state', messages: [...state.seen] })
    }
    node.filter((message) => accepts(state, message))
    node.on('partition', ({ blocked }) => {
      if (overrides.onPartition === undefined) state.blocked = new Set(blocked)
      else overrides.onPartition(state, blocked)
      return { type: 'partition_ok' }
    })
    node.on('heal', () => {
      state.blocked = new Set()
      overrides.onHeal?.(state)
      return { type: 'heal_ok' }
    })
    node.on('state', ({ messages }: { messages: Value[] }) => {
      for (const message of messages) state.seen.add(message)
    })
    node.on('broadcast', ({ message }) => {
      state.seen.add(message)
      gossip()
      return { type: 'broadcast_ok' }
    })
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages: [...state.seen] }))
    node.every(400, gossip)
    overrides.setup?.(state)
  }
}

export function acceptUnlessBlocked(state: NodeState, { src }: { src: string }): boolean {
  return !state.blocked.has(src)
}

export function sendUnlessBlocked(state: NodeState, peer: string, body: Body): void {
  if (!state.blocked.has(peer)) state.node.send(peer, body)
}

/** Bugs that several test files inject. */
export const bugs = {
  acceptsAll: { accepts: () => true },
  sendsToAll: { send: ({ node }, peer, body) => node.send(peer, body) },
  buffersUntilHeal: {
    accepts(state, message) {
      if (state.blocked.has(message.src)) state.buffer.push(...message.body.messages)
      return acceptUnlessBlocked(state, message)
    },
    onHeal({ seen, buffer }) {
      for (const value of buffer) seen.add(value)
    },
  },
} satisfies Record<string, ProgramOverrides>

let client = 0

/** Each request gets its own client, so that none waits for another. */
function request(at: number, node: string, body: PlannedOperation['body']): PlannedOperation {
  return { at, client: `c${++client}`, node, body }
}

export const partition = (at: number, node: string, ...blocked: string[]) =>
  request(at, node, { type: 'partition', blocked })
export const heal = (at: number, node: string) => request(at, node, { type: 'heal' })
export const broadcast = (at: number, node: string, message: Value) =>
  request(at, node, { type: 'broadcast', message })

export function simulate(
  main: ProgramMain,
  operations: PlannedOperation[],
  planOverrides: Partial<Plan> = {},
): Run {
  return simulateProgram(main, {
    scenario: 'generated',
    nodes: ['n1', 'n2', 'n3'],
    operations,
    ...planOverrides,
  })
}

/** n1 blocks n2, but not vice versa. Each receives one broadcast during the block. */
export const oneWayBlock: PlannedOperation[] = [
  partition(1000.2, 'n1', 'n2'),
  broadcast(1000.3, 'n1', 1001),
  broadcast(1500, 'n2', 1002),
  heal(3000.5, 'n1'),
]

/** n1 is partitioned from n2 and n3 for 5 s. Each side receives one broadcast. */
export const twoGroups: PlannedOperation[] = [
  partition(1000.1, 'n1', 'n2', 'n3'),
  partition(1000.1, 'n2', 'n1'),
  partition(1000.1, 'n3', 'n1'),
  broadcast(1500.1, 'n1', 1001),
  broadcast(1500.1, 'n2', 1002),
  heal(6000.1, 'n1'),
  heal(6000.1, 'n2'),
  heal(6000.1, 'n3'),
]
