import {
  averageSamples,
  type DebriefSpec,
  format,
  meanBy,
  measureTimeToConverge,
  type Run,
  summarizeLatency,
  ungradedRuns,
} from '#checks'
import { lineTopology, nodeIds, planSeeds, type Rng } from '#scenarios'
import type { PlanDraft } from '#trace'
import { healWithinMs } from './checks.ts'
import { planPartition } from './scenarios.ts'

/** The runs to average. A mean of so few is rough, but each seed costs two runs per design. */
const seeds = 3
const writes = 30
const partitionMs = 10_000
/** A multiple of the usual timer periods, so that it holds whole rounds even of a slow timer. */
const idleMs = 12_000

/** Except for the gossip, each of these tries a blocked link again once a second. */
const references = {
  'anti-entropy': 'flood + anti-entropy',
  gossip: 'gossip, as in 1.3',
  'ack-per-value': 'flood + retries',
}

/** The faults end at even steps over a second, so that no timer is favored by firing just after all of them. */
const plans = planSeeds(seeds, (rng, index) => {
  const from = 1000 + Math.round((1000 * (index + 0.5)) / seeds)
  const sides = [nodeIds(5).slice(0, 2), nodeIds(5).slice(2)] as const
  const setup = { topology: lineTopology(5), from, to: from + partitionMs, sides, writes }
  return { ...planPartition(rng, setup), until: setup.to + healWithinMs + idleMs }
})

/**
 * The same runs with another fault: n5 restarts empty when the partition would have healed. That's well after the last
 * write, so these runs also show the latency on a healthy network.
 */
const restartPlans = plans.map((plan) => (rng: Rng): PlanDraft => {
  const draft = plan(rng)
  const { to } = draft.faults[0] as { to: number }
  return { ...draft, faults: [{ kind: 'crash', node: 'n5', at: to - 100, restartAt: to }] }
})

export const debrief: DebriefSpec = {
  async measure({ run, runReference }) {
    const measure = async (design: string, runPlan: typeof run) => {
      const [partitioned, restarted] = await Promise.all([
        Promise.all(plans.map(runPlan)),
        // The task promises no crashes, so a passing program may fail here.
        Promise.all(restartPlans.map(runPlan)).then(
          (runs) => ({
            latencyMs: averageSamples(listLatencies(runs)),
            restartMs: averageSamples(listDelays(runs)),
          }),
          () => ({ latencyMs: 'unknown', restartMs: 'stopped' }),
        ),
      ])
      return { design, ...restarted, ...summarize(partitioned) }
    }
    const rows = await Promise.all([
      measure('your program', run),
      ...Object.entries(references).map(([name, label]) =>
        measure(label, (plan) => runReference(name, plan)),
      ),
    ])
    const [{ delays, restartMs }] = rows
    const outcome = delays.every((ms) => ms !== null)
      ? `Your nodes converged ${format.durationRange(delays)} after the partition healed.`
      : "Your nodes didn't always converge after the partition healed."
    return {
      summary:
        `${outcome} On a healthy network, a flood beats gossip, which waits for a round at every hop. ` +
        'Anti-entropy also repairs a node that restarts empty. ' +
        "Retrying until an ack doesn't, because that node has already acked the values that it lost.",
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'healthy latency', unit: 'ms' },
          { heading: 'converges after heal', unit: 'ms' },
          { heading: 'messages dropped' },
          { heading: 'total idle messages/s' },
          { heading: 'converges after restart', unit: 'ms' },
        ],
        rows: rows.map((row) => [
          row.design,
          row.latencyMs,
          averageSamples(row.delays),
          row.messages,
          row.idleRate,
          row.restartMs,
        ]),
      },
      ...((typeof restartMs !== 'number' || restartMs > healWithinMs) && {
        whyPassStands: 'no node restarts in a graded run',
      }),
      ...(delays.some((ms) => ms === null || ms > healWithinMs) && ungradedRuns),
      method:
        `5 nodes in a line, ${writes} writes, a 10 s partition. Our floods compare sets, or retry each value, once a second. ` +
        `Latency is the median time to reach every node. Mean of ${seeds} seeds, so times are rough.`,
      limitation:
        "reads miss the other side's writes. " +
        'In a partition, no design can both answer every request and keep reads up to date (the CAP theorem).',
    }
  },
}

const listDelays = (runs: Run[]) => runs.map((run) => measureTimeToConverge(run))

const listLatencies = (runs: Run[]) => runs.map((run) => summarizeLatency(run).medianMs)

function summarize(runs: Run[]) {
  const dropped = runs.flatMap((run) => run.messages({ droppedBy: 'partition' }))
  return {
    delays: listDelays(runs),
    messages: Math.round(dropped.length / seeds),
    idleRate: meanBy(runs, measureIdleRate),
  }
}

/** For the whole cluster, after the convergence deadline. */
function measureIdleRate(run: Run): number {
  const from = (run.healedAt ?? 0) + healWithinMs
  return run.messages({ since: from, before: from + idleMs }).length / (idleMs / 1000)
}
