import {
  buildPeriodicPlan,
  drawRequestBursts,
  type FaultSchedule,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, Json, Plan, PlanDraft } from '#trace'
import { contract, convergeWithinMs, observeKeys } from '../bounds.ts'
import { entry, merge, read, write } from './script.ts'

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
}

/** Sends the requests, then reads every key on every node after the convergence deadline. */
export function buildStorePlan(nodes: string[], workload: Workload): PlanDraft {
  const { requests, observedKeys = keys, faults = [], skew } = workload
  const healTimes = faults.flatMap((fault) => (fault.kind === 'partition' ? [fault.to] : []))
  const lastChangeAt = Math.max(...requests.map(({ at }) => at), ...healTimes)
  const finalAt = lastChangeAt + convergeWithinMs + 100
  const finalReads = nodes.flatMap((node) => observedKeys.map((key) => requestAt(finalAt, node, read(key))))
  return buildPeriodicPlan(nodes, [...requests, ...finalReads], {
    contract,
    observe: observeKeys(observedKeys),
    until: finalAt + 400,
    faults,
    ...(skew === undefined ? {} : { skew }),
  })
}

/** Each value wraps a unique number, so checks can identify an entry by its value. */
const valueShapes: ((number: number) => Json)[] = [
  (number) => number,
  (number) => `text ${number}`,
  (number) => ({ number, of: null }),
  (number) => [number],
]

/** Distinct values, four of which are falsy. */
export function buildValues(rng: Rng, count: number): Json[] {
  const truthy = randomDistinctValues(rng, count - 4).map(
    (number, index) => valueShapes[index % 4]?.(number) ?? number,
  )
  return toShuffled(rng, [null, false, 0, '', ...truthy])
}

/** The writers of merged entries, in string order, where "n10" is below "n9". None of them is in the cluster. */
const remoteNodes = Array.from({ length: 15 }, (_, index) => `n${index + 6}`).sort()

/**
 * In each burst, several nodes update one key in the same millisecond. Two more keys receive only entries that share
 * a timestamp: in random order for "tied", and with each entry beating the last for "rising".
 */
export function drawWorkload(rng: Rng, schedule: FaultSchedule): PlanDraft {
  const bursts = drawRequestBursts(rng, schedule)
  const values = buildValues(rng, bursts.length * (schedule.nodes.length + 3) + 4)
  const nextValue = () => values.pop() as Json
  const shuffledNodes = toShuffled(rng, remoteNodes)
  const tiedAt = randInt(rng, -100, 100)
  const requests = bursts.flatMap(({ at, nodes }, index) => {
    const key = pickRandom(rng, keys)
    const updates = nodes.map((node) => requestAt(at, node, write(key, nextValue())))
    // Without clock skew, an offset of 0 ties with the writes.
    const ts = at / 1000 + pickRandom(rng, [-60, 0, 60])
    const tiedEntry = (writers: string[]) => entry(nextValue(), tiedAt, writers[index] as string)
    const entries: [string, Json][] = [
      ['tied', tiedEntry(shuffledNodes)],
      ['rising', tiedEntry(remoteNodes)],
    ]
    if (rng() < 0.3) entries.push([key, entry(nextValue(), ts, shuffledNodes[index] as string)])
    return toShuffled(rng, [...updates, requestAt(at, pickRandom(rng, nodes), merge(...entries))])
  })
  const observedKeys = [...keys, 'tied', 'rising']
  return buildStorePlan(schedule.nodes, { requests, observedKeys, faults: schedule.network.faults })
}
