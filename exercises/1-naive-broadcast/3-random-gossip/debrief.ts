import { type DebriefSpec, format, type Run, sum } from '#checks'
import {
  broadcastDefaults,
  broadcastRequest,
  definePlans,
  gridTopology,
  type Rng,
  randInt,
  times,
} from '#scenarios'
import { convergenceMs } from './checks.ts'

const seeds = 5
const loss = 0.2

/** The write follows any gossip at startup, and falls at a different point of the round for each seed. */
const listPlans = (loss: number) =>
  times(seeds, (index) => (rng: Rng) => {
    const writeAt = 1000 + 47 * index
    const plan = definePlans(broadcastDefaults)({
      topology: gridTopology(5),
      requests: [broadcastRequest(writeAt, 'n1', 42)],
      loss,
      readAt: 'never',
      until: writeAt + convergenceMs,
    })
    return { ...plan, seed: randInt(rng, 1, 1_000_000) + index }
  })

export const debrief: DebriefSpec = {
  async measure({ run, runEarlier, runReference }) {
    const plans = [...listPlans(0), ...listPlans(loss)]
    const [gossipRuns, earlier] = await Promise.all([
      Promise.all(plans.map(run)),
      Promise.all(plans.map((plan) => runEarlier('1.2', plan))),
    ])
    // Our tree stands in for the learner's in any run that theirs doesn't finish. Both rows must show the same program.
    const [label, otherLabel] = new Set(earlier.map(({ label }) => label))
    const treeLabel = `${otherLabel === undefined ? label : 'our 1.2'} tree`
    const treeRuns =
      otherLabel === undefined
        ? earlier.map(({ run }) => run)
        : await Promise.all(plans.map((plan) => runReference('tree', plan)))
    const [tree, gossip] = [summarize(treeRuns.slice(seeds)), summarize(gossipRuns.slice(seeds))]
    const rows = [
      { design: treeLabel, loss: 0, ...summarize(treeRuns.slice(0, seeds)) },
      { design: 'your gossip', loss: 0, ...summarize(gossipRuns.slice(0, seeds)) },
      { design: treeLabel, loss, ...tree },
      { design: 'your gossip', loss, ...gossip },
    ]
    return {
      summary: `With 20% loss, your gossip reached ${format.percent(gossip.reached)} of the nodes, and ${treeLabel} reached ${format.percent(tree.reached)}. Yours sent ${format.metric(gossip.spreading)} messages until the last arrival, and ${format.metric(gossip.afterward)} afterward. Each row follows a single value on a 5×5 grid for 5 s (mean of ${seeds} seeds), so no other values share those messages.`,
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
          row.spreadMs,
          row.spreading,
          row.afterward,
        ]),
      },
      limitation:
        "gossip can't promise when a value arrives. Until it does, a read at that node misses a write that another node has already acknowledged.",
    }
  },
}

function summarize(runs: Run[]) {
  const samples = runs.map(measureSpread)
  const mean = (key: keyof (typeof samples)[number]) =>
    sum(samples.map((sample) => sample[key])) / runs.length
  return {
    reached: mean('reached'),
    spreadMs: mean('spreadMs'),
    spreading: Math.round(mean('spreading')),
    afterward: Math.round(mean('afterward')),
  }
}

/** Splits the messages at the last arrival, because the later ones mostly measure how long the run lasts. */
function measureSpread(run: Run) {
  const arrivals = [...run.replicas.learned(42).values()].map(({ at }) => at)
  const [first, last] = [Math.min(...arrivals), Math.max(...arrivals)]
  const sendTimes = run.messages().flatMap(({ event }) => (event.at >= first ? event.at : []))
  const spreading = sendTimes.filter((at) => at < last).length
  return {
    reached: arrivals.length / run.nodes.length,
    spreadMs: last - first,
    spreading,
    afterward: sendTimes.length - spreading,
  }
}
