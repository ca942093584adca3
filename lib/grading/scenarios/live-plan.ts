// Builds a plan step by step, for a cluster that is driven interactively. `plan.until` is the current time, and a fault
// that is still active ends there. Each function only appends at that time, so rerunning the longer plan reproduces the
// earlier events exactly.

import type { Body } from '../../simulator/protocol/message.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Fault, Plan } from '../../simulator/trace/plan.ts'
import { partitionBetween, partitionOneWay } from './partitions.ts'

export type LiveAction =
  /** Each request gets its own client, so it never waits for an earlier one. */
  | { kind: 'request'; node: string; body: Body; timeoutMs: number }
  /** `to` defaults to all other nodes. */
  | { kind: 'partition'; from: readonly string[]; to?: readonly string[] | undefined; isOneWay?: boolean }
  | { kind: 'heal' }
  | { kind: 'crash' | 'restart' | 'pause' | 'resume'; node: string }
  | { kind: 'clock-step'; node: string; stepMs: number }
  | { kind: 'loss'; probability: number }

export type LivePlanSetup = Omit<Plan, 'faults' | 'operations' | 'until'>

/** The simulator reorders actions that share a timestamp, so startup and each action take this long. */
const tickMs = 1

export function startLivePlan(setup: LivePlanSetup): Plan {
  return { ...setup, faults: [], operations: [], until: tickMs }
}

export function advancePlan(plan: Plan, ms: number): Plan {
  requireNumber('The duration', ms, 0, maxMs)
  return moveUntil(plan, ms, () => false)
}

/** Applies an action at the current time, and moves past it. Throws a UserError if the action is invalid. */
export function applyAction(plan: Plan, action: LiveAction): Plan {
  const at = plan.until
  if ('node' in action) requireNodes(plan.nodes, [action.node])
  switch (action.kind) {
    case 'request': {
      const { node, body, timeoutMs } = action
      requireNumber('timeoutMs', timeoutMs, tickMs, maxMs)
      const operation = { at, client: `c${plan.operations.length + 1}`, node, body, timeoutMs }
      return advancePlan({ ...plan, operations: [...plan.operations, operation] }, tickMs)
    }
    case 'partition':
      return addFault(plan, createPartition(plan, action))
    case 'heal':
      return moveUntil(plan, tickMs, ({ kind }) => kind === 'partition')
    case 'crash':
      requireState(plan, action, 'running', 'paused')
      return addFault(plan, { kind: 'crash', node: action.node, at })
    case 'restart':
      return restartNode(plan, action.node)
    case 'pause':
      requireState(plan, action, 'running')
      return addFault(plan, { kind: 'pause', node: action.node, from: at, to: at })
    case 'resume':
      requireState(plan, action, 'paused')
      return moveUntil(plan, tickMs, (fault) => isPauseOf(action.node, fault))
    case 'clock-step':
      requireNumber('The clock step', action.stepMs, -maxMs, maxMs)
      return addFault(plan, { kind: 'clock-step', node: action.node, at, stepMs: action.stepMs })
    case 'loss': {
      const { probability } = action
      requireNumber('The loss probability', probability, 0, 1)
      const next = moveUntil(plan, tickMs, ({ kind }) => kind === 'loss')
      if (probability === 0) return next
      return { ...next, faults: [...next.faults, { kind: 'loss', from: at, to: next.until, probability }] }
    }
  }
}

/** About 30 years, which keeps times exact in microseconds. */
export const maxMs = 1e12

export function requireNumber(name: string, value: number, min: number, max: number): void {
  if (typeof value === 'number' && value >= min && value <= max) return
  const [low, high] = [min, max].map((bound) => bound.toLocaleString('en-US'))
  throw new UserError('out-of-range', `${name} must be a number from ${low} to ${high}, but got ${value}.`)
}

export function requireNodes(known: readonly string[], nodes: readonly string[]): void {
  for (const node of nodes)
    if (!known.includes(node))
      throw new UserError('unknown-node', `Unknown node "${node}". The nodes are ${known.join(', ')}.`)
}

/** Extends the active faults to the new time, except for those that end now. */
function moveUntil(plan: Plan, ms: number, endsNow: (fault: Fault) => boolean): Plan {
  const until = plan.until + ms
  const faults = plan.faults.map((fault) =>
    'to' in fault && fault.to === plan.until && !endsNow(fault) ? { ...fault, to: until } : fault,
  )
  return { ...plan, faults, until }
}

function addFault(plan: Plan, fault: Fault): Plan {
  return advancePlan({ ...plan, faults: [...plan.faults, fault] }, tickMs)
}

function createPartition(plan: Plan, action: LiveAction & { kind: 'partition' }): Fault {
  const { from, to = plan.nodes.filter((node) => !from.includes(node)), isOneWay } = action
  if (![from, to].every(Array.isArray))
    throw new UserError('invalid-partition', "Each side of a partition must be an array, such as ['n1'].")
  requireNodes(plan.nodes, [...from, ...to])
  if (from.length === 0 || to.length === 0 || from.some((node) => to.includes(node)))
    throw new UserError('invalid-partition', 'A partition needs two nonempty sides with no node in common.')
  const name = `partition ${plan.faults.filter(({ kind }) => kind === 'partition').length + 1}`
  const links = (isOneWay ? partitionOneWay : partitionBetween)(from, to)
  return { kind: 'partition', name, from: plan.until, to: plan.until, links }
}

function restartNode(plan: Plan, node: string): Plan {
  const down = getNodeState(plan, node) === 'crashed' ? plan : applyAction(plan, { kind: 'crash', node })
  const faults = down.faults.map((fault) =>
    isActiveCrashOf(node, fault) ? { ...fault, restartAt: down.until } : fault,
  )
  // Ending a pause at the crash instead would let the node handle its queued messages first.
  return moveUntil({ ...down, faults }, tickMs, (fault) => isPauseOf(node, fault))
}

type NodeState = 'running' | 'paused' | 'crashed'

function getNodeState({ faults, until }: Plan, node: string): NodeState {
  if (faults.some((fault) => isActiveCrashOf(node, fault))) return 'crashed'
  return faults.some((fault) => isPauseOf(node, fault) && fault.to === until) ? 'paused' : 'running'
}

function requireState(plan: Plan, { kind, node }: { kind: string; node: string }, ...allowed: NodeState[]) {
  const state = getNodeState(plan, node)
  if (!allowed.includes(state))
    throw new UserError('wrong-node-state', `Can't ${kind} ${node}, because it is ${state}.`)
}

function isPauseOf(node: string, fault: Fault): fault is Fault & { kind: 'pause' } {
  return fault.kind === 'pause' && fault.node === node
}

function isActiveCrashOf(node: string, fault: Fault): boolean {
  return fault.kind === 'crash' && fault.node === node && fault.restartAt === undefined
}
