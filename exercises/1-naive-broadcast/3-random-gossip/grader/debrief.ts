import { type DebriefSpec, format, meanBy, measureLatency, type Run } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, gridTopology, planSeeds } from '#scenarios'
import { convergenceMs } from './checks.ts'

/** The runs to average, because one value's time varies by about a fifth with the phases of the timers. */
const seeds = 10
const loss = 0.2

/** When the value is broadcast: after any gossip at startup. */
const writeAt = 1000

const plan = definePlans({
  ...broadcastDefaults,
  topology: gridTopology(5),
  requests: [broadcastRequest(writeAt, 'n1', 42)],
  readAt: 'never',
  until: writeAt + convergenceMs,
})

/** The tree is always ours. The learner's file for 1.2 may no longer be a tree, and could even be this same program. */
export const debrief: DebriefSpec = {
  async measure({ run, runReference }) {
    const measure = async (design: string, loss: number, runPlan: typeof run, count = seeds) => ({
      design,
      loss,
      ...summarize(await Promise.all(planSeeds(count, () => plan({ loss })).map(runPlan))),
    })
    const runTree: typeof run = (plan) => runReference('tree', plan)
    const rows = await Promise.all([
      // The tree has no timers, so without loss, every seed gives the same figures.
      measure('our 1.2 tree', 0, runTree, 1),
      measure('your gossip', 0, run),
      measure('our 1.2 tree', loss, runTree),
      measure('your gossip', loss, run),
    ])
    const [, lossless, tree, gossip] = rows
    const misses = lossless.misses + gossip.misses
    const runCount = 2 * seeds
    const detail =
      misses === 0
        ? `Depending on the run, yours took ${format.durationRange(gossip.spreadsMs)}.`
        : `In ${misses} of your ${runCount} runs here, a node still lacked the value after 5 s ("incomplete"), ` +
          'so your gossip meets the deadline only some of the time.'
    const gossipCoverage = format.percent(gossip.reached)
    const treeCoverage = format.percent(tree.reached)
    return {
      summary:
        `With 20% loss, your gossip reached ${gossipCoverage} of the nodes, ` +
        `and our tree reached ${treeCoverage}. ${detail}`,
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'loss', unit: 'fraction' },
          { heading: 'reached', unit: 'fraction' },
          { heading: 'last arrival', unit: 'ms' },
          { heading: 'messages until then' },
          { heading: 'afterward' },
        ],
        rows: rows.map((row) => [
          row.design,
          row.loss,
          row.reached,
          // Show a time only if every node was reached, so that a design that gives up early doesn't look fast.
          row.reached === 1 ? row.spreadMs : 'incomplete',
          row.spreading,
          row.afterward,
        ]),
      },
      ...(misses > 0 && { whyPassStands: 'the graded runs all converged, and these are extra' }),
      method: `One value from a corner of a 5×5 grid, for 5 s. Mean of ${seeds} seeds.`,
      limitation:
        "gossip can't promise when a value arrives. " +
        'Until it does, a read at that node misses a write that another node has already acknowledged.',
    }
  },
}

function summarize(runs: Run[]) {
  const samples = runs.map(measureSpread)
  return {
    reached: meanBy(samples, ({ reached }) => reached),
    misses: samples.filter(({ reached }) => reached < 1).length,
    spreadMs: meanBy(samples, ({ spreadMs }) => spreadMs),
    spreadsMs: samples.map(({ spreadMs }) => spreadMs),
    spreading: Math.round(meanBy(samples, ({ spreading }) => spreading)),
    afterward: Math.round(meanBy(samples, ({ afterward }) => afterward)),
  }
}

/** Splits the messages at the last arrival, because the later ones mostly measure how long the run lasts. */
function measureSpread(run: Run) {
  const arrivals = [...run.replicas.learned(42).values()].map(({ at }) => at)
  const last = Math.max(...arrivals)
  return {
    reached: arrivals.length / run.nodes.length,
    spreadMs: measureLatency(run, { value: 42, requestedAt: writeAt }),
    spreading: run.messages({ since: writeAt, before: last }).length,
    afterward: run.messages({ since: last }).length,
  }
}
