import { countMessagesPerFlood } from './memory-budget.ts'
import { buildTestPlan } from './plan.ts'
import type { TestRunner } from './run-test.ts'
import type { TestSettings } from './settings.ts'

const nodes = 25
/** What a flood of all the values may cost, so that a refusal is quick. */
const maxMessages = 12_000
const maxValues = 99
/** Values are easy to find in a message of any shape, and above the message IDs of such a short run. */
const firstValue = 70_001
const valuePattern = /\b700\d\d\b/g
/** After every node has started and received its topology. */
const burstAt = 200
const lateBurst = { at: 700, size: 2 }
const untilMs = 1200

/**
 * Whether a program sends every value on its own, at least as often as a flood does. One node of a small cluster gets
 * many values at once, which a program may batch, and later a few more, by when it may have pruned its links.
 */
export async function isFlooding(runTest: TestRunner, { topology, seed }: TestSettings): Promise<boolean> {
  const settings: TestSettings = {
    workload: 'broadcast',
    nodes,
    clients: 0,
    timeLimitMs: 0,
    rate: 1,
    latency: { kind: 'constant', ms: 1 },
    topology,
    nemesis: [],
    nemesisIntervalMs: 0,
    loss: 0,
    duplicate: 0,
    seed,
  }
  const perFlood = countMessagesPerFlood(settings)
  const length = Math.min(maxValues, Math.floor(maxMessages / perFlood))
  const values = Array.from({ length }, (_, index) => firstValue + index)
  const operations = values.map((message, index) => ({
    at: index < length - lateBurst.size ? burstAt : lateBurst.at,
    client: `c${index + 1}`,
    node: 'n0',
    body: { type: 'broadcast', message },
  }))
  const plan = { ...buildTestPlan(settings), operations, until: untilMs, awaitsReplies: false }
  const { trace } = await runTest(plan)
  const isNode = (id: string): boolean => plan.nodes.includes(id)
  const singles = new Map<number, number>()
  for (const event of trace.events) {
    if (event.kind !== 'send' || !isNode(event.src) || !isNode(event.dest)) continue
    const [value, ...others] = new Set(JSON.stringify(event.body).match(valuePattern)?.map(Number))
    if (value !== undefined && others.length === 0) singles.set(value, (singles.get(value) ?? 0) + 1)
  }
  return values.every((value) => (singles.get(value) ?? 0) >= perFlood)
}
