import type { Quantity } from '../../course/track/limits.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { Fault, PlanDraft } from '../../simulator/trace/plan.ts'
import { partition, partitionBetween } from './partitions.ts'
import { randInt, times } from './sampling.ts'
import { nodeIds } from './topologies.ts'

/** A run that has `amount` of one quantity, and little of the others. */
export type LimitRun = {
  /** The scenario whose correctness checks judge the run. */
  judgedAs: string
  plan(amount: number, rng: Rng): PlanDraft
}

/** A quantity needs several runs if no single one can take it through every path of a program. */
export type LimitRuns = { [quantity in Quantity]?: LimitRun | LimitRun[] }

/** Writes that repeat an `element` also repeat its `key`, with a new `value`. A set uses the first, and a store the others. */
export type LimitWrite = {
  at: number
  node: string
  element: Value
  key: string
  value: Value
  isRemove: boolean
}

/** The writes are in time order. After `quietAt`, there are no more writes or faults. */
export type LimitScript = { nodes: string[]; writes: LimitWrite[]; faults: Fault[]; quietAt: number }

/** How a task turns a script into its own requests, and what its model allows. Times are in simulated ms. */
export type LimitWorkload = {
  judgedAs: string
  /** Judges the run with restarts, if the task has one. */
  restartsJudgedAs?: string
  plan(script: LimitScript, rng: Rng): PlanDraft
  /** How long a write may take to reach every node. Defaults to 5 s. */
  spreadMs?: number
  /** The earliest request. Defaults to 100 ms. */
  startAt?: number
  /** The smallest cluster that the task allows. Defaults to 2. */
  minNodes?: number
  hasPartitions?: boolean
  canRemove?: boolean
  /** Set if the task has runs with one node. A node without peers is cheap to leave idle. */
  canRunAlone?: boolean
}

/** Outlasts the first retries, so that a value is left to a program's repair. */
const heldBackMs = 2000

/**
 * The limit runs of a task that replicates writes. Each pushes one quantity on a small cluster, and then does what exposes
 * a program that has forgotten something: it repeats the oldest write, or heals the partition that held the writes back.
 */
export function createLimitRuns(workload: LimitWorkload) {
  const { judgedAs, restartsJudgedAs = judgedAs, minNodes = 2, hasPartitions, canRunAlone } = workload
  const options = { ...workload, spreadMs: (workload.spreadMs ?? 5000) + 100 }
  const define = (size: number, fill: ScriptFiller, checks = judgedAs) => ({
    judgedAs: checks,
    plan(amount: number, rng: Rng) {
      const script = new ScriptBuilder(size, workload.startAt ?? 100, rng)
      fill(script, amount, options)
      return workload.plan(script.build(), rng)
    },
  })

  const backlog = define(minNodes, writeBacklog)
  return {
    values: backlog,
    keys: backlog,
    'value-size': define(minNodes, writeLongValues, hasPartitions ? judgedAs : restartsJudgedAs),
    repeats: define(minNodes, repeatWrite),
    'idle-time': define(canRunAlone ? 1 : minNodes, writeAroundWait),
    partition: define(minNodes, (script, seconds) =>
      writeAroundWait(script, seconds, options, () => script.partition()),
    ),
    'partition-count': define(minNodes, repeatPartition),
    restarts: define(Math.max(minNodes, 3), repeatRestart, restartsJudgedAs),
  } satisfies LimitRuns
}

type FillOptions = LimitWorkload & { spreadMs: number }
type ScriptFiller = (script: ScriptBuilder, amount: number, options: FillOptions) => void

/** A partition makes a backlog of the values, so that a bounded outbox or message drops some. */
function writeBacklog(
  script: ScriptBuilder,
  amount: number,
  { hasPartitions, canRemove, spreadMs }: FillOptions,
): void {
  const heal = hasPartitions ? script.partition() : undefined
  const items = script.drawItems(amount)
  for (const [index, item] of items.entries()) {
    script.write('n1', item, 1)
    if (canRemove && index % 2 === 0) script.remove('n1', item, 1)
  }
  script.wait(100)
  heal?.()
  script.wait(spreadMs)
  for (const node of script.nodes) script.write(node, items[0] as Value, 100)
}

/** Writes on both sides of a long wait. `interrupt` starts a fault, and returns the function that ends it. */
function writeAroundWait(
  script: ScriptBuilder,
  seconds: number,
  { canRemove, spreadMs }: FillOptions,
  interrupt?: () => () => void,
): void {
  const [old, removed, first, second, fresh] = script.drawItems(5) as [Value, Value, Value, Value, Value]
  const last = script.nodes.at(-1) as string
  script.write('n1', old)
  script.write('n1', removed)
  script.wait(spreadMs)
  const from = script.at
  const end = interrupt?.()
  script.write('n1', first)
  script.write(last, second)
  if (canRemove) script.remove('n1', removed)
  script.at = Math.max(script.at, (end ? from : script.lastWriteAt) + 1000 * seconds)
  end?.()
  // The deadline passes first, so that these writes can't set off the repair, or hide that an element came back.
  if (end) script.wait(spreadMs)
  script.write(last, old)
  script.write('n1', removed)
  script.write('n1', fresh)
}

/** One long value takes the usual path. The others miss their first delivery, so they must go through repair together. */
function writeLongValues(script: ScriptBuilder, length: number, options: FillOptions): void {
  const [first, second, third, short] = script.drawItems(4) as [Value, Value, Value, Value]
  script.write('n1', first, 100, { length })
  const end = blockDelivery(script, options)
  // It differs from the first only at its end.
  script.write('n1', second, 100, { length })
  // The backlog is larger than any one value, but the whole state still fits in a message several times.
  // Cutting this value into frames splits a character, whether they count bytes or UTF-16 units.
  script.write('n1', third, 100, { length: length / 3, filler: '🙂.' })
  // A long value may block a queue. No write follows the fault, because it could set off the repair.
  script.write('n1', short, heldBackMs)
  end?.()
}

/** Starts a fault that keeps n1's writes from n2, if the task allows one. Returns the function that ends it. */
function blockDelivery(script: ScriptBuilder, { hasPartitions, restartsJudgedAs }: FillOptions) {
  if (hasPartitions) return script.partition()
  const canRestart = restartsJudgedAs !== undefined
  return canRestart ? script.crash('n2') : undefined
}

function repeatWrite(script: ScriptBuilder, amount: number, { canRemove, spreadMs }: FillOptions): void {
  const [item] = script.drawItems(1) as [Value]
  for (let count = 1; count < amount; count++)
    if (canRemove && count % 2 === 0) script.remove('n1', item, 1)
    else script.write('n1', item, 1)
  script.wait(spreadMs)
  script.write('n2', item)
}

/** Exposes a backoff that never resets. At the limit, the link has also carried over 256 rounds of even slow gossip. */
function repeatPartition(script: ScriptBuilder, amount: number): void {
  for (const item of script.drawItems(amount)) {
    script.wait(26_000)
    const heal = script.partition()
    // New keys would make each round of a store's gossip several times as expensive.
    script.write('n1', item, 3000, { key: 'x' })
    heal()
  }
}

function repeatRestart(script: ScriptBuilder, amount: number, { spreadMs }: FillOptions): void {
  for (const item of script.drawItems(amount)) {
    const restart = script.crash('n2')
    restart()
    script.write('n2', item, spreadMs)
  }
}

/** With `length`, the element and the value are strings that `filler` pads to that many UTF-16 units. */
type WriteOptions = { key?: string; length?: number; filler?: string; isRemove?: boolean }

class ScriptBuilder {
  readonly nodes: string[]
  /** When the next action happens. */
  at: number
  lastWriteAt = 0
  /** Consecutive values are far apart, so that their order isn't the order of the writes. */
  readonly #toValue: (index: number) => number
  #drawnCount = 0
  #faultFreeAt = 0
  readonly #writes: LimitWrite[] = []
  readonly #faults: Fault[] = []

  constructor(size: number, at: number, rng: Rng) {
    this.nodes = nodeIds(size)
    this.at = at
    const first = randInt(rng, 0, 89_999)
    this.#toValue = (index) => 10_000 + ((first + 7919 * index) % 90_000)
  }

  drawItems(count: number): Value[] {
    return times(count, () => this.#toValue(this.#drawnCount++))
  }

  wait(ms: number): void {
    this.at += ms
  }

  write(node: string, item: Value, thenWaitMs = 100, options: WriteOptions = {}): void {
    const { key = `k${item}`, length, filler = '.', isRemove = false } = options
    const pad = (value: Value) =>
      length === undefined
        ? value
        : filler.repeat(Math.max(0, length - String(value).length) / filler.length) + value
    const [value = 0] = this.drawItems(1)
    this.#writes.push({ at: this.at, node, element: pad(item), key, value: pad(value), isRemove })
    this.lastWriteAt = this.at
    this.wait(thenWaitMs)
  }

  remove(node: string, item: Value, thenWaitMs?: number): void {
    this.write(node, item, thenWaitMs, { isRemove: true })
  }

  /** Isolates n1. Returns the function that heals the partition. */
  partition(): () => void {
    const from = this.at
    this.wait(50)
    return () => {
      this.#faults.push(partition('n1 alone', from, this.at, partitionBetween(['n1'], this.nodes.slice(1))))
      this.#faultFreeAt = this.at
    }
  }

  /** Returns the function that restarts the node. */
  crash(node: string): () => void {
    const at = this.at
    this.wait(200)
    return () => {
      this.#faults.push({ kind: 'crash', node, at, restartAt: this.at })
      this.#faultFreeAt = this.at
      this.wait(100)
    }
  }

  build(): LimitScript {
    const quietAt = Math.max(this.lastWriteAt, this.#faultFreeAt)
    return { nodes: this.nodes, writes: this.#writes, faults: this.#faults, quietAt }
  }
}
