// Builds a plan step by step, for a cluster that is driven interactively. `plan.until` is the current time, and a fault
// that is still active ends there. Each function only appends at that time, so rerunning the longer plan reproduces the
// earlier events exactly.

import { formatList } from '../../common/format.ts'
import { UserError } from '../../common/user-error.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import { roundToMicrosecond } from '../../simulator/trace/clock.ts'
import type { Fault, Latency, Plan, PlannedOperation } from '../../simulator/trace/plan.ts'
import { getNodeState, type LiveNodeState } from './active-faults.ts'
import { partitionBetween, partitionOneWay } from './partitions.ts'

export type LiveAction =
  /** Unless it names a client, each request gets a new one, so it never waits for an earlier request. */
  | ({ kind: 'request'; node: string; body: Body; timeoutMs: number } & RequestOptions)
  /** `to` defaults to all other nodes. */
  | {
      kind: 'partition'
      from: readonly string[]
      to?: readonly string[] | undefined
      isOneWay?: boolean
      name?: string
    }
  /** Heals every partition, or only the named one. */
  | { kind: 'heal'; name?: string }
  | { kind: 'crash' | 'restart' | 'pause' | 'resume'; node: string }
  | { kind: 'clock-step'; node: string; stepMs: number }
  | { kind: 'loss'; probability: number }
  | { kind: 'latency'; latency: Latency }
  /** `message` is a label such as "n1>n2#3", the third message from n1 to n2. */
  | { kind: 'drop-message' | 'duplicate-message'; message: string }

type RequestOptions = Partial<Pick<PlannedOperation, 'client' | 'copies' | 'isTraffic'>>

export type LivePlanSetup = Omit<Plan, 'faults' | 'operations' | 'until'>

/** The simulator reorders actions that share a timestamp, so startup and each action take this long. */
const tickMs = 1

export const defaultRequestTimeoutMs = 5000

export function startLivePlan(setup: LivePlanSetup): Plan {
  return { ...setup, faults: [], operations: [], until: tickMs }
}

export function advancePlan(plan: Plan, ms: number): Plan {
  requireNumber('The duration', ms, 0, maxMs)
  return moveUntil(plan, ms, () => false)
}

/**
 * Returns a live plan that reproduces the events before `atMs` and schedules no later fault or request. Requests that
 * were already waiting for their client are kept.
 */
export function truncatePlan(plan: Plan, atMs: number): Plan {
  const { loss = 0, faultFreeAt: _, awaitsReplies: _awaitsReplies, ...rest } = plan
  const until = Math.max(tickMs, roundToMicrosecond(Math.min(atMs, plan.until)))
  // As the first fault, the base loss draws the same random numbers, and an action can end it.
  const baseLoss: Fault[] = loss > 0 ? [{ kind: 'loss', from: 0, to: until, probability: loss }] : []
  const faults = [...baseLoss, ...plan.faults.flatMap((fault) => truncateFault(fault, until))]
  // A client sends its requests in order, so a later request also holds back the ones listed after it.
  const finishedClients = new Set<string>()
  const operations = plan.operations.filter(({ at, client }) => {
    if (at >= until) finishedClients.add(client)
    return !finishedClients.has(client)
  })
  return { ...rest, faults, operations, until }
}

function truncateFault(fault: Fault, until: number): Fault[] {
  if (('at' in fault ? fault.at : fault.from) >= until) return []
  if ('to' in fault) return [{ ...fault, to: Math.min(fault.to, until) }]
  if (fault.kind !== 'crash') return [fault]
  const { restartAt = until, ...crash } = fault
  return [restartAt < until ? fault : crash]
}

/** Applies an action at the current time, and moves past it. Throws a UserError if the action is invalid. */
export function applyAction(plan: Plan, action: LiveAction): Plan {
  const at = plan.until
  if ('node' in action) requireNodes(plan.nodes, [action.node])
  switch (action.kind) {
    case 'request': {
      const { kind: _, client = getUnusedClient(plan.operations), ...request } = action
      requireNumber('timeoutMs', request.timeoutMs, tickMs, maxMs)
      const operation = { at, client, ...request }
      return advancePlan({ ...plan, operations: [...plan.operations, operation] }, tickMs)
    }
    case 'partition':
      return addFault(plan, createPartition(plan, action))
    case 'heal':
      return moveUntil(
        plan,
        tickMs,
        (fault) => fault.kind === 'partition' && (action.name ?? fault.name) === fault.name,
      )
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
    case 'latency': {
      const { latency } = action
      requireLatency(latency)
      const next = moveUntil(plan, tickMs, ({ kind }) => kind === 'latency')
      return { ...next, faults: [...next.faults, { kind: 'latency', from: at, to: next.until, latency }] }
    }
    case 'drop-message':
    case 'duplicate-message':
      return addFault(plan, { kind: action.kind, at, message: action.message })
  }
}

/** Client IDs in a graded plan may have gaps, so counting the operations could reuse one. */
export function getUnusedClient(operations: readonly PlannedOperation[]): string {
  let highest = 0
  for (const { client } of operations) highest = Math.max(highest, Number(client.slice(1)) || 0)
  return `c${highest + 1}`
}

function requireLatency(latency: Latency): void {
  if (latency.kind === 'uniform') {
    requireNumber('The minimum latency', latency.min, 0, maxMs)
    requireNumber('The maximum latency', latency.max, latency.min, maxMs)
  } else requireNumber('The latency', latency.kind === 'constant' ? latency.ms : latency.mean, 0, maxMs)
}

/** About 30 years, which keeps times exact in microseconds. */
export const maxMs = 1e12

export function requireNumber(name: string, value: number, min: number, max: number): void {
  if (typeof value === 'number' && value >= min && value <= max) return
  const [low, high] = [min, max].map((bound) => bound.toLocaleString('en-US'))
  throw new UserError('out-of-range', `${name} must be a number from ${low} to ${high}, but got ${value}.`)
}

export function requireNodes(known: readonly string[], nodes: readonly string[]): void {
  const knownSet = new Set(known)
  for (const node of nodes)
    if (!knownSet.has(node))
      throw new UserError('unknown-node', `Unknown node "${node}". The nodes are ${formatList(known, 10)}.`)
}

/** Extends the active faults to the new time, except for those that end now. */
function moveUntil(plan: Plan, ms: number, endsNow: (fault: Fault) => boolean): Plan {
  const until = roundToMicrosecond(plan.until + ms)
  const faults = plan.faults.map((fault) =>
    'to' in fault && fault.to === plan.until && !endsNow(fault) ? { ...fault, to: until } : fault,
  )
  return { ...plan, faults, until }
}

function addFault(plan: Plan, fault: Fault): Plan {
  return advancePlan({ ...plan, faults: [...plan.faults, fault] }, tickMs)
}

function createPartition(plan: Plan, action: LiveAction & { kind: 'partition' }): Fault {
  const fromSet = new Set(action.from)
  const { from, to = plan.nodes.filter((node) => !fromSet.has(node)), isOneWay } = action
  requireNodes(plan.nodes, [...from, ...to])
  if (from.length === 0 || to.length === 0 || to.some((node) => fromSet.has(node)))
    throw new UserError('invalid-partition', 'A partition needs two nonempty sides with no node in common.')
  const name = action.name ?? getUnusedPartitionName(plan)
  const links = (isOneWay ? partitionOneWay : partitionBetween)(from, to)
  return { kind: 'partition', name, from: plan.until, to: plan.until, links }
}

function getUnusedPartitionName({ faults }: Plan): string {
  const names = faults.flatMap((fault) => (fault.kind === 'partition' ? [fault.name] : []))
  let number = names.length + 1
  while (names.includes(`partition ${number}`)) number++
  return `partition ${number}`
}

function restartNode(plan: Plan, node: string): Plan {
  const down =
    getNodeState(plan, node, plan.until) === 'crashed' ? plan : applyAction(plan, { kind: 'crash', node })
  const faults = down.faults.map((fault) =>
    isActiveCrashOf(node, fault) ? { ...fault, restartAt: down.until } : fault,
  )
  // Ending a pause at the crash instead would let the node handle its queued messages first.
  return moveUntil({ ...down, faults }, tickMs, (fault) => isPauseOf(node, fault))
}

function requireState(
  plan: Plan,
  { kind, node }: { kind: string; node: string },
  ...allowed: LiveNodeState[]
) {
  const state = getNodeState(plan, node, plan.until)
  if (!allowed.includes(state))
    throw new UserError('wrong-node-state', `Can't ${kind} ${node}, because it is ${state}.`)
}

function isPauseOf(node: string, fault: Fault): fault is Fault & { kind: 'pause' } {
  return fault.kind === 'pause' && fault.node === node
}

function isActiveCrashOf(node: string, fault: Fault): boolean {
  return fault.kind === 'crash' && fault.node === node && fault.restartAt === undefined
}
