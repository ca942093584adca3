import { areNeighbours } from '../../check/network/edges.ts'
import { type Cut, cutsOf } from '../../check/network/partitions.ts'
import { type Facts, gatherFacts } from '../../trace/facts.ts'
import type { Trace } from '../../trace/trace.ts'
import {
  hasForgotten,
  knowledgeAt,
  type PropagatedValue,
  type Propagation,
  stateAt,
} from '../propagation/propagation.ts'
import { readPropagation } from '../propagation/read.ts'
import { type Carriage, carriagesOf, messagesWith } from './carriages.ts'
import { type Shape, shapeOf } from './shape.ts'

/** All that is asked of a run whenever something is drawn, read from its trace once. */
export type Network = { trace: Trace; facts: Facts; propagation: Propagation; shape: Shape; cuts: Cut[] }

/** The way of one value through a run, or all messages where nobody wrote a value. */
export type Spread = {
  value: PropagatedValue | undefined
  /** By their numbers, those from and to clients too; undefined where all are meant. */
  messages: Set<number> | undefined
  carriages: Carriage[]
  /** From which node to which any of them went: "n1 n2". */
  links: Set<string>
  /** Whether so many of those are no edges of the shape that, drawn, they'd hide it. */
  isTangled: boolean
}

/** An edge on which the eye is to rest; `unsent` where nothing went over it and something should have. */
export type Focus = { from: string; to: string; unsent: boolean }

/** A moment of a run: what was learned after `since` is new; `node` is the one in question. */
export type Shown = { at: number; since: number; node: string | undefined; focus: Focus | undefined }

export type NodeLook = 'origin' | 'fresh' | 'knows' | 'waits' | 'never' | 'forgot' | 'down' | 'still'

export function readNetwork(trace: Trace): Network {
  const facts = gatherFacts(trace)
  const { nodes, topology } = trace.plan
  const propagation = readPropagation(trace)
  return { trace, facts, propagation, shape: shapeOf(nodes, topology), cuts: cutsOf({ trace, facts }) }
}

export function spreadOf({ trace, facts, shape }: Network, value: PropagatedValue | undefined): Spread {
  const messages = value && messagesWith(facts, value.value, trace.plan)
  // What made a node give the value up need not name it: another write under its key, say.
  for (const event of messages === undefined ? [] : trace.events) {
    const cause = event.kind === 'forget' && event.value === value?.value && trace.events[event.cause ?? -1]
    if (cause && cause.kind === 'deliver') messages?.add(cause.message)
  }
  const carriages = carriagesOf(facts, messages)
  const links = new Set(carriages.map(({ from, to }) => `${from} ${to}`))
  const across = new Set([...links].map((link) => link.split(' ').sort().join()))
  for (const edge of shape.edges) across.delete(edge.toSorted().join())
  return { value, messages, carriages, links, isTangled: across.size > mostAcross }
}

/** What is to be seen of a node at a moment. What it learned after `since` is new. */
export function lookOf(
  { propagation }: Network,
  { value }: Spread,
  node: string,
  { at, since }: Pick<Shown, 'at' | 'since'>,
): NodeLook {
  const state = stateAt(propagation, node, at)
  if (state !== 'up') return state === 'down' ? 'down' : 'still'
  if (value === undefined) return 'waits'
  const known = knowledgeAt(value, node, at)
  if (known !== undefined) {
    if (value.written?.node === node && known.hops === 0) return 'origin'
    return known.from > since ? 'fresh' : 'knows'
  }
  if (hasForgotten(value, node, at)) return 'forgot'
  const stretches = value.knowledge.get(node) ?? []
  if (stretches.some(({ from }) => from > at)) return 'waits'
  return (value.written?.at ?? 0) <= at ? 'never' : 'waits'
}

/** Whether a message went between two nodes that the topology doesn't make neighbours. */
export function isStray({ trace: { plan } }: Network, { from, to }: { from: string; to: string }): boolean {
  return plan.topology !== undefined && !areNeighbours(plan.topology, from, to)
}

/** Whether a value should have gone from a node that knows it to a neighbour that never learns it, and never did. */
export function isUnsent({ links, value }: Spread, from: string, to: string, at: number): boolean {
  if (value === undefined || value.knowledge.has(to) || links.has(`${from} ${to}`)) return false
  return knowledgeAt(value, from, at) !== undefined
}

/** As many as there are between six nodes. */
const mostAcross = 15
