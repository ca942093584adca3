import { type DebriefSpec, format, type Run, sum } from '#checks'
import { measureBroadcast } from '#demos'
import { createRng, fullMeshTopology, nodeIds, type Rng, randInt, times } from '#scenarios'
import { envelopeBytes, type PlanDraft } from '#trace'
import { healWithinMs } from './checks.ts'
import { planPartition } from './scenarios.ts'

const seeds = 3
const writes = 30
const partitionMs = 10_000

/** Each of these tries a blocked link again once a second. */
const references = {
  'anti-entropy': 'our anti-entropy',
  'batched-acks': 'our acks, batched',
  'ack-per-value': 'our acks, per value',
}

/** The heals are spread evenly over a second, so that no timer is favored by firing just after all of them. */
const plans = times(seeds, (index) => (rng: Rng) => {
  const seed = randInt(rng, 1, 1_000_000) + index
  const from = 1000 + Math.round((1000 * (index + 0.5)) / seeds)
  const sides = [nodeIds(5).slice(0, 2), nodeIds(5).slice(2)] as const
  const setup = { topology: fullMeshTopology(5), from, to: from + partitionMs, sides, writes }
  return { ...planPartition(createRng(seed, 'load'), setup), seed }
})

export const debrief: DebriefSpec = {
  async measure({ run, runReference }) {
    const measure = async (design: string, runPlan: (plan: (rng: Rng) => PlanDraft) => Promise<Run>) => ({
      design,
      ...summarize(await Promise.all(plans.map(runPlan))),
    })
    const rows = await Promise.all([
      measure('your program', run),
      ...Object.entries(references).map(([name, label]) =>
        measure(label, (plan) => runReference(name, plan)),
      ),
    ])
    const [own] = rows
    return {
      summary: `A full mesh of 5 takes ${writes} writes during a 10 s partition (mean of ${seeds} seeds). The partition dropped ${format.number(own.messages)} of your messages. Our designs all retry once a second. Our anti-entropy also floods each new value, and keeps sending when idle. With acks per value, each value has its own retries.`,
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'converges in', unit: 'ms' },
          { heading: 'dropped' },
          { heading: 'bytes dropped', unit: 'bytes' },
          { heading: 'idle messages/s' },
        ],
        rows: rows.map((row) => [row.design, row.convergenceMs, row.messages, row.bytes, row.idleRate]),
      },
      limitation:
        "reads miss the other side's writes. In a partition, no design can both answer every request and keep reads up to date (the CAP theorem).",
    }
  },
}

function summarize(runs: Run[]) {
  const dropped = runs.flatMap((run) => run.messages({ droppedBy: 'partition' }))
  const delays = runs.flatMap((run) => measureBroadcast(run).convergenceMs ?? [])
  return {
    convergenceMs: delays.length === seeds ? sum(delays) / seeds : null,
    messages: Math.round(dropped.length / seeds),
    bytes: sum(dropped.map(({ event }) => envelopeBytes(event.src, event.dest, event.body))) / seeds,
    idleRate: sum(runs.map(measureIdleRate)) / seeds,
  }
}

/** For the whole cluster, in the 2 s after the convergence deadline. */
function measureIdleRate(run: Run): number {
  const from = (run.healedAt ?? 0) + healWithinMs
  return run.messages().filter(({ event }) => event.at >= from && event.at < from + 2000).length / 2
}
