import { buildPeriodicPlan, pickRandom, type Rng, randInt, type TimedRequest, toShuffled } from '#scenarios'
import type { Fault, Json, Plan, PlanDraft } from '#trace'
import { contract, convergeWithinMs, extraLossMs, maxSkewMs, observeKeys } from '../bounds.ts'
import { read, write } from './script.ts'

/** Two ordinary keys, a falsy one, and one that breaks plain objects. */
export const keys = ['x', 'y', '', '__proto__']

export function requestAt(at: number, node: string, { body }: { body: TimedRequest['body'] }): TimedRequest {
  return { at, node, body }
}

type Workload = {
  requests: TimedRequest[]
  /** The keys to observe and to read at the end. Defaults to `keys`. */
  observedKeys?: string[]
  faults?: Fault[]
  skew?: Plan['skew']
  /** Whether the network drops, duplicates and reorders messages. */
  isUnreliable?: boolean
}

/** Sends the requests, then reads every key on every node after the convergence deadline. */
export function buildStorePlan(nodes: string[], workload: Workload): PlanDraft {
  const { requests, observedKeys = keys, faults = [], skew, isUnreliable = false } = workload
  const healTimes = faults.flatMap((fault) => (fault.kind === 'partition' ? [fault.to] : []))
  const lastChangeAt = Math.max(...requests.map(({ at }) => at), ...healTimes)
  const finalAt = lastChangeAt + convergeWithinMs + 100
  const finalReads = nodes.flatMap((node) => observedKeys.map((key) => requestAt(finalAt, node, read(key))))
  const loss: Fault = { kind: 'loss', from: 0, to: lastChangeAt + extraLossMs, probability: 0.2 }
  return buildPeriodicPlan(nodes, [...requests, ...finalReads], {
    contract,
    observe: observeKeys(observedKeys),
    until: finalAt + 400,
    faults: isUnreliable ? [...faults, loss] : faults,
    ...(skew === undefined ? {} : { skew }),
    ...(isUnreliable ? { duplicate: 0.1, reorder: 0.2, reorderMs: 300 } : {}),
  })
}

/** Each value wraps a unique number, so checks can identify an entry by its value. */
const valueShapes: ((number: number) => Json)[] = [
  (number) => number,
  (number) => `text ${number}`,
  (number) => ({ number, of: null }),
  (number) => [number],
]

/** One value per number, with the first four replaced by falsy values. */
function buildValues(rng: Rng, numbers: number[]): Json[] {
  const truthy = numbers.slice(4).map((number, index) => valueShapes[index % 4]?.(number) ?? number)
  return toShuffled(rng, [null, false, 0, '', ...truthy])
}

/** Spreads writes evenly over an interval, picking random nodes and cycling through the keys. */
export function randomWrites(
  rng: Rng,
  nodes: readonly string[],
  numbers: number[],
  from: number,
  to: number,
): TimedRequest[] {
  return buildValues(rng, numbers).map((value, index) => {
    const at = Math.floor(from + ((to - from) * index) / numbers.length) + randInt(rng, 0, 40)
    return requestAt(at, pickRandom(rng, nodes), write(keys[index % keys.length] ?? '', value))
  })
}

/** Two clocks get the maximum skew in opposite directions, and the rest fall in between. */
export function randomSkew(rng: Rng, nodes: readonly string[]): { [node: string]: number } {
  const [slow, fast, ...others] = toShuffled(rng, nodes)
  const skew = Object.fromEntries(others.map((node) => [node, randInt(rng, -maxSkewMs, maxSkewMs)]))
  return { ...skew, [slow ?? '']: -maxSkewMs, [fast ?? '']: maxSkewMs }
}

/** Writes every key just before and just after the node's clock jumps back. */
export function writeAroundClockJump(
  rng: Rng,
  node: string,
  at: number,
  numbers: number[],
): { requests: TimedRequest[]; fault: Fault } {
  const requests = keys.flatMap((key, index) => [
    requestAt(at - 100 + index, node, write(key, numbers[index] ?? 0)),
    requestAt(at + 100 + index, node, write(key, numbers[index + keys.length] ?? 1)),
  ])
  const fault: Fault = { kind: 'clock-step', node, at, stepMs: -randInt(rng, 1000, 5000) }
  return { requests, fault }
}
