import type { Value } from '../../simulator/protocol/message.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'
import { scaleCaps } from './generated.ts'
import { isolateNode, partition } from './partitions.ts'
import { evenlySpacedTimes } from './periodic.ts'
import { convergeWithinMs } from './replicas.ts'
import type { ScenarioRun } from './run-seeds.ts'
import { pickInTurn, times } from './sampling.ts'

// Two-node scenarios for any replicated data type. Each task turns the writes into its own requests.

/** Values are unique. `replaces` is a value that the node wrote to the key earlier, which a set may remove instead. */
export type ReplicaWrite = { at: number; node: string; key: string; value: Value; replaces?: Value }

/** `keys` are the ones to observe. */
type BuildPlan = (workload: {
  nodes: string[]
  writes: ReplicaWrite[]
  keys: string[]
  lastAt: number
}) => PlanDraft

function planWrites(buildPlan: BuildPlan, unsorted: ReplicaWrite[], observedKeys?: string[]) {
  const writes = unsorted.toSorted((a, b) => a.at - b.at)
  const keys = observedKeys ?? [...new Set(writes.map(({ key }) => key))]
  return buildPlan({ nodes: ['n1', 'n2'], writes, keys, lastAt: writes.at(-1)?.at ?? 0 })
}

/**
 * Exposes an ack that clears a newer, unsent write. Writes are less than a round trip apart for over a second, so some
 * land between a message and its ack at any gossip interval. n1 writes each key exactly twice, so no later write hides
 * the loss. n2 also writes, so the replicas see the writes in different orders.
 */
const inFlightScenario = (buildPlan: BuildPlan) => ({
  name: 'in-flight',
  title: 'Two replicas accept updates while their messages are in flight.',
  plan(): PlanDraft {
    const everyMs = 37
    const writes = evenlySpacedTimes({ from: 50, to: 1050, everyMs }).flatMap((at, i): ReplicaWrite[] => {
      const first = { at, node: 'n1', key: `k${i + 1}`, value: 71_001 + i }
      return [
        first,
        { ...first, at: at + everyMs + 1, value: 72_001 + i, replaces: first.value },
        { at: at + 18, node: 'n2', key: 'other', value: 73_001 + i },
      ]
    })
    return { ...planWrites(buildPlan, writes), latency: { kind: 'constant', ms: 20 } }
  },
})

/** Enough for an exchange of three steps in each direction. */
const maxExchangeSends = 6

/**
 * Exposes a cursor or a flag that skips a write which lands between two steps of an exchange. One write starts the exchange,
 * at either node. A second reaches n1 just after its first message, or in the next trial its second, and so on. Any later
 * write would repair the loss, so each trial ends with a silence that outlasts a deadline of 5 s.
 */
export const midExchangeScenario = (buildPlan: BuildPlan) => ({
  name: 'mid-exchange',
  title: 'A node accepts an update just after it sends a message, and no other update follows for 5 s.',
  plan(): PlanDraft {
    const silenceMs = 5100
    const listTrials = (origin: string, from: number, everyMs: number) =>
      times(maxExchangeSends, (i) => {
        const since = from + i * everyMs
        return { origin, latestAt: since + everyMs - silenceMs, early: { since, afterSends: i + 1 } }
      })
    // These periods are multiples of most gossip intervals, so trials usually start at the same point in a round.
    // An update from n2 needs longer, because it waits for a round at both nodes.
    const trials = [...listTrials('n1', 600, 6000), ...listTrials('n2', 600 + maxExchangeSends * 6000, 9000)]
    const writes = trials
      .flatMap(({ origin, latestAt, early }) => [
        { at: early.since, node: origin },
        { at: latestAt, node: 'n1' },
      ])
      .map((write, i) => ({ ...write, key: 'x', value: 74_001 + i }))
    const draft = planWrites(buildPlan, writes)
    const operations = draft.operations.map((request) => {
      const trial = trials.find(({ latestAt }) => latestAt === request.at)
      return trial ? { ...request, early: trial.early } : request
    })
    return { ...draft, operations, caps: scaleCaps(draft) }
  },
})

/**
 * Exposes a step of an exchange that is never retried. Random loss rarely does, because a later write or a third node makes
 * the repair. The first run loses n1's first message, the second run its second, and so on. The deadline starts late, so that a
 * slow program gets its second round.
 */
export const lostMessageScenario = (buildPlan: BuildPlan) => ({
  name: 'lost-message',
  title: 'Two replicas; one accepts a single update, and one of its messages is lost.',
  seeds: 4,
  plan(_: unknown, run: ScenarioRun): PlanDraft {
    const at = 40
    const lossEndsAt = convergeWithinMs
    const draft = planWrites(buildPlan, [{ at, node: 'n1', key: 'x', value: 76_001 }])
    return {
      ...draft,
      operations: draft.operations.map((request) =>
        request.at > at ? { ...request, at: request.at + lossEndsAt } : request,
      ),
      until: draft.until + lossEndsAt,
      faultFreeAt: lossEndsAt,
      deliveryDelays: { [`n1>n2#${run.index + 1}`]: [] },
      // A node that started early would send that message before the write.
      startSpreadMs: 0,
    }
  },
})

/** Task 4.1 states this. It outlasts a round of 500 ms, but a reply that is this late still beats the default RPC timeout. */
const longestDelayMs = 800

/**
 * Exposes a late message that replaces newer state. Delaying every fifth message hits each step of an exchange of up to
 * three, and leaves that step on time in the next round. A program that times out sooner just sees three lost messages.
 */
export const overtakenScenario = (buildPlan: BuildPlan, delayMs = longestDelayMs) => ({
  name: 'overtaken',
  title: `Two replicas; one accepts updates, and a few of its messages take ${delayMs} ms.`,
  plan(): PlanDraft {
    const writes = evenlySpacedTimes({ from: 50, to: 3050, everyMs: 150 }).map((at, i): ReplicaWrite => {
      const write = { at, node: 'n1', key: 'x', value: 75_001 + i }
      return i % 3 === 2 ? { ...write, replaces: write.value - 2 } : write
    })
    return {
      ...planWrites(buildPlan, writes),
      deliveryDelays: Object.fromEntries([3, 8, 13].map((count) => [`n1>n2#${count}`, [delayMs]])),
      // A node that started early would send those messages before the first write.
      startSpreadMs: 0,
    }
  },
})

/**
 * Cuts n1 off while the nodes accept the writes, so that only repair, and no eager push, can deliver them.
 * `delayMs` postpones the heal, the final reads and the end of the run.
 */
function planPartitionedWrites(draft: PlanDraft, from: number, lastAt: number, delayMs = 0): PlanDraft {
  return {
    ...draft,
    operations: draft.operations.map((request) =>
      request.at > lastAt ? { ...request, at: request.at + delayMs } : request,
    ),
    faults: [partition('n1-n2', from, lastAt + delayMs + 10, isolateNode(draft.nodes, 'n1'))],
    until: draft.until + delayMs,
  }
}

export const lookalikesName = 'lookalikes'

/** n1's and n2's values, which a careless digest or comparison can't tell apart. */
type LookalikePair = [Value[], Value[]]

/** Plain numbers come first, so that a report blames unusual values only if the bug needs them. */
// biome-ignore format: one pair per line
const setLookalikes: LookalikePair[] = [
  [[4, 7], [5, 6]], // The same size, sum and XOR.
  // Also the same minimum, maximum, sum of squares and low byte, which may choose a bucket.
  [[1024, 2048, 2816, 3328, 3584, 4096], [1024, 2304, 2560, 3072, 3840, 4096]],
  [[1, 234], [12, 34]], // Equal when concatenated, whether sorted as numbers or as strings.
  [[1], ['1']], // Equal as strings.
  [[0], ['']], // Falsy, and loosely equal.
  [[0], []], // The same sum.
  [[''], []], // Equal when joined.
  [['a', 'b,c'], ['a,b', 'c']], // Equal when joined with commas.
]

/** A store compares one value per key. */
// biome-ignore format: one pair per line
const storeLookalikes: LookalikePair[] = [
  [[7777, 7777], []], // Equal entries under two keys cancel in a digest that leaves out the keys.
  [[1], ['1']],
  [[0], ['']],
]

/** Each pair gets its own run, because any other difference would make the nodes exchange their whole state. */
const listLookalikeWrites = (pairs: LookalikePair[], run: ScenarioRun, at: number): ReplicaWrite[] =>
  pickInTurn(run.index, pairs).flatMap((values, side) =>
    values.map((value, index) => ({ at, node: `n${side + 1}`, key: index === 0 ? 'x' : 'y', value })),
  )

/**
 * Exposes a weak digest, whatever message carries it. The partition starts after a slow program's first round, which may
 * send everything. It outlasts batches and a few rounds of resending recent values, so only a comparison can repair the sets.
 */
export const lookalikeSetsScenario = (buildPlan: BuildPlan) => ({
  name: lookalikesName,
  title: 'During a 10 s partition, its two sides get sets that look alike, such as {4, 7} and {5, 6}.',
  seeds: setLookalikes.length,
  plan(_: unknown, run: ScenarioRun) {
    // A round at the same instant would look as if it had ignored the writes.
    const at = 3517
    const draft = planWrites(buildPlan, listLookalikeWrites(setLookalikes, run, at))
    return planPartitionedWrites(draft, 3300, at, 10_000)
  },
})

const lookalikeStoresScenario = (buildPlan: BuildPlan) => ({
  name: lookalikesName,
  title: 'Two partitioned replicas accept values that look alike, such as 1 and "1".',
  seeds: storeLookalikes.length,
  plan(_: unknown, run: ScenarioRun) {
    const at = 110
    return planPartitionedWrites(planWrites(buildPlan, listLookalikeWrites(storeLookalikes, run, at)), 0, at)
  },
})

/**
 * Exposes a store whose digest or merge compares only values. The first write gets `spreadMs` to spread. A partition then
 * outlasts any push of the second, so only a comparison can find its newer version.
 */
export const sameValueScenario = (buildPlan: BuildPlan, spreadMs = convergeWithinMs) => ({
  name: 'same-value',
  title: 'Two replicas agree on a key. During a 10 s partition, a client writes the same value to it again.',
  plan() {
    const first = { at: 110, node: 'n1', key: 'x', value: 78_001 }
    const from = spreadMs + 400
    const again = { ...first, at: from + 117 }
    return planPartitionedWrites(planWrites(buildPlan, [first, again]), from, again.at, 10_000)
  },
})

const quietMs = 30_000
const backlogSize = 110

/** Exposes gossip that slows down or stops when nothing changes, and a limit on the size of a message or a queue. */
export const backlogScenario = (buildPlan: BuildPlan, { withRemoves = false } = {}) => ({
  name: 'backlog',
  title: 'Two replicas are idle for 30 s, and then one accepts many updates early in a 15 s partition.',
  plan() {
    const from = quietMs + 1000
    const backlog = times(backlogSize, (i) => ({
      at: from + i,
      node: 'n1',
      key: `k${i + 1}`,
      value: 1001 + i,
    }))
    const removes = backlog
      .filter((_, i) => withRemoves && i % 2 === 1)
      .map((write) => ({ ...write, at: write.at + 200, value: write.value + 1000, replaces: write.value }))
    const writes = [{ at: 100, node: 'n2', key: 'first', value: 1000 }, ...backlog, ...removes]
    // Each observed key costs a read after every event. A limit cuts off the oldest or the newest updates.
    const keys = ['k1', `k${backlogSize}`]
    return planPartitionedWrites(planWrites(buildPlan, writes, keys), from, writes.at(-1)?.at ?? 0, 15_000)
  },
})

/**
 * For every replicated data type: writes that race with an exchange, late and lost messages, values that look alike, and a backlog.
 * Turn `reorders` off if the task doesn't say that its network reorders messages.
 */
export const twoReplicaScenarios = (
  kind: 'set' | 'store',
  buildPlan: BuildPlan,
  { reorders = true } = {},
) => [
  inFlightScenario(buildPlan),
  kind === 'set' ? lookalikeSetsScenario(buildPlan) : lookalikeStoresScenario(buildPlan),
  backlogScenario(buildPlan, { withRemoves: kind === 'set' }),
  ...(reorders ? [overtakenScenario(buildPlan)] : []),
  midExchangeScenario(buildPlan),
  lostMessageScenario(buildPlan),
]
