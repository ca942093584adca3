import { buildPeriodicPlan, pickRandom, type Rng, randInt, type TimedRequest, toShuffled } from '#scenarios'
import type { Fault, Json, Plan, PlanDraft } from '#trace'
import { contract, equalWithinMs, lossLingersMs, observed, skewMs } from '../bounds.ts'
import { read, write } from './talk.ts'

/** Of every kind in turn: two plain ones, and two that careless stores trip over. */
export const keys = ['x', 'y', '', '__proto__']

export function asked(at: number, node: string, { body }: { body: TimedRequest['body'] }): TimedRequest {
  return { at, node, body }
}

type Story = {
  requests: TimedRequest[]
  /** The keys to observe and to read in the end, if not the usual four. */
  watched?: string[]
  faults?: Fault[]
  skew?: Plan['skew']
  /** Whether messages are lost, doubled and overtaken. */
  isRough?: boolean
}

/** The requests, and in the end, when all must hold the same, a read of every key at every node. */
export function storePlan(nodes: string[], story: Story): PlanDraft {
  const { requests, watched = keys, faults = [], skew, isRough = false } = story
  const ends = faults.flatMap((fault) => (fault.kind === 'partition' ? [fault.to] : []))
  const settlesAt = Math.max(...requests.map(({ at }) => at), ...ends)
  const finalAt = settlesAt + equalWithinMs + 100
  const final = nodes.flatMap((node) => watched.map((key) => asked(finalAt, node, read(key))))
  const loss: Fault = { kind: 'loss', from: 0, to: settlesAt + lossLingersMs, probability: 0.2 }
  return buildPeriodicPlan(nodes, [...requests, ...final], {
    contract,
    observe: observed(watched),
    until: finalAt + 400,
    faults: isRough ? [...faults, loss] : faults,
    ...(skew === undefined ? {} : { skew }),
    ...(isRough ? { duplicate: 0.1, reorder: 0.2, reorderMs: 300 } : {}),
  })
}

/** The values of a run are made of numbers that are all different: by its value an entry is known again. */
const inAllShapes: ((number: number) => Json)[] = [
  (number) => number,
  (number) => `text ${number}`,
  (number) => ({ number, of: null }),
  (number) => [number],
]

/** One value for each number, save that four of them are what a test for truth takes for none. */
function valuesOf(random: Rng, numbers: number[]): Json[] {
  const plain = numbers.slice(4).map((number, place) => inAllShapes[place % 4]?.(number) ?? number)
  return toShuffled(random, [null, false, 0, '', ...plain])
}

/** Writes of such values at random nodes, the keys by turns, from one time to another. */
export function writes(
  random: Rng,
  nodes: readonly string[],
  numbers: number[],
  from: number,
  to: number,
): TimedRequest[] {
  return valuesOf(random, numbers).map((value, place) => {
    const at = Math.floor(from + ((to - from) * place) / numbers.length) + randInt(random, 0, 40)
    return asked(at, pickRandom(random, nodes), write(keys[place % keys.length] ?? '', value))
  })
}

/** Every clock is off by as much as may be, one way or the other, or by something in between. */
export function skewed(random: Rng, nodes: readonly string[]): { [node: string]: number } {
  const [slow, fast, ...others] = toShuffled(random, nodes)
  const skew = Object.fromEntries(others.map((node) => [node, randInt(random, -skewMs, skewMs)]))
  return { ...skew, [slow ?? '']: -skewMs, [fast ?? '']: skewMs }
}

/** A node writes, its clock is set back, and it writes again under the same keys. */
export function steppedBack(
  random: Rng,
  node: string,
  at: number,
  numbers: number[],
): { requests: TimedRequest[]; fault: Fault } {
  const around = keys.flatMap((key, place) => [
    asked(at - 100 + place, node, write(key, numbers[place] ?? 0)),
    asked(at + 100 + place, node, write(key, numbers[place + keys.length] ?? 1)),
  ])
  const fault: Fault = { kind: 'clock-step', node, at, stepMs: -randInt(random, 1000, 5000) }
  return { requests: around, fault }
}
