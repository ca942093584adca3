import { type DebriefSpec, format, type Run, sum, ungradedRuns } from '#checks'
import { measureBroadcast } from '#demos'
import { fullMeshTopology, nodeIds, planSeeds, type Rng } from '#scenarios'
import { envelopeBytes, type PlanDraft } from '#trace'
import { healWithinMs } from './checks.ts'
import { planPartition } from './scenarios.ts'

/** The runs to average. The mean can be off by 40%, but 10 seeds still leave 30%, and each seed costs eight runs. */
const seeds = 3
const writes = 30
const partitionMs = 10_000
/** A multiple of the usual timer periods, so that it holds whole rounds even of a slow timer. */
const idleMs = 12_000

/** Each of these tries a blocked link again once a second. */
const references = {
  'anti-entropy': 'our anti-entropy',
  'batched-acks': 'our acks, batched',
  'ack-per-value': 'our acks, per value',
}

/** The faults end at even steps over a second, so that no timer is favored by firing just after all of them. */
const plans = planSeeds(seeds, (rng, index) => {
  const from = 1000 + Math.round((1000 * (index + 0.5)) / seeds)
  const sides = [nodeIds(5).slice(0, 2), nodeIds(5).slice(2)] as const
  const setup = { topology: fullMeshTopology(5), from, to: from + partitionMs, sides, writes }
  return { ...planPartition(rng, setup), until: setup.to + healWithinMs + idleMs }
})

/** The same runs with another fault: n5 restarts empty when the partition would have healed, well after the last write. */
const restartPlans = plans.map((plan) => (rng: Rng): PlanDraft => {
  const draft = plan(rng)
  const { to } = draft.faults[0] as { to: number }
  return { ...draft, faults: [{ kind: 'crash', node: 'n5', at: to - 100, restartAt: to }] }
})

export const debrief: DebriefSpec = {
  async measure({ run, runReference }) {
    const measure = async (design: string, runPlan: typeof run) => {
      const [partitioned, restartMs] = await Promise.all([
        Promise.all(plans.map(runPlan)),
        // The task promises no crashes, so a passing program may fail here.
        Promise.all(restartPlans.map(runPlan)).then(
          (runs) => average(listDelays(runs)),
          () => 'stopped',
        ),
      ])
      return { design, restartMs, ...summarize(partitioned) }
    }
    const rows = await Promise.all([
      measure('your program', run),
      ...Object.entries(references).map(([name, label]) =>
        measure(label, (plan) => runReference(name, plan)),
      ),
    ])
    const [{ delays, restartMs }] = rows
    const outcome =
      delays.length === seeds
        ? `Your nodes converged ${format.durationRange(delays)} after the partition healed.`
        : "Your nodes didn't always converge after the partition healed."
    return {
      summary:
        `${outcome} With only ${seeds} seeds, these times are rough. ` +
        'Anti-entropy also repairs a node that restarts empty. ' +
        "Retrying until an ack doesn't, because that node has already acked the values that it lost.",
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'converges after heal', unit: 'ms' },
          { heading: 'messages dropped' },
          { heading: 'bytes dropped', unit: 'bytes' },
          { heading: 'total idle messages/s' },
          { heading: 'converges after restart', unit: 'ms' },
        ],
        rows: rows.map((row) => [
          row.design,
          average(row.delays),
          row.messages,
          row.bytes,
          row.idleRate,
          row.restartMs,
        ]),
      },
      ...((typeof restartMs !== 'number' || restartMs > healWithinMs) && {
        whyPassStands: 'no node restarts in a graded run',
      }),
      ...((delays.length < seeds || Math.max(...delays) > healWithinMs) && ungradedRuns),
      method: `5 nodes, ${writes} writes, a 10 s partition. We retry after 1 s. Mean of ${seeds} seeds.`,
      limitation:
        "reads miss the other side's writes. " +
        'In a partition, no design can both answer every request and keep reads up to date (the CAP theorem).',
    }
  },
}

const listDelays = (runs: Run[]) => runs.flatMap((run) => measureBroadcast(run).convergenceMs ?? [])

/** Null unless every run converged. */
const average = (delays: number[]) => (delays.length === seeds ? sum(delays) / seeds : null)

function summarize(runs: Run[]) {
  const dropped = runs.flatMap((run) => run.messages({ droppedBy: 'partition' }))
  return {
    delays: listDelays(runs),
    messages: Math.round(dropped.length / seeds),
    bytes: sum(dropped.map(({ event }) => envelopeBytes(event.src, event.dest, event.body))) / seeds,
    idleRate: sum(runs.map(measureIdleRate)) / seeds,
  }
}

/** For the whole cluster, after the convergence deadline. */
function measureIdleRate(run: Run): number {
  const from = (run.healedAt ?? 0) + healWithinMs
  const sent = run.messages().filter(({ event }) => event.at >= from && event.at < from + idleMs)
  return sent.length / (idleMs / 1000)
}
