import { type DebriefSpec, maxBy, type Run, summarizeLatency, ungradedRuns } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, gridTopology } from '#scenarios'

const plan = definePlans({
  ...broadcastDefaults,
  topology: gridTopology(5),
  requests: [broadcastRequest(100, 'n1', 42)],
})

/** Just before an RPC to the crashed node times out, which programs for this task don't have to handle. */
const beforeTimeoutMs = 1090

const summarize = (run: Run) => ({
  forwards: run.forwards({ since: 0 }).length,
  latencyMs: summarizeLatency(run).maxMs,
})
const countMissed = (run: Run) => run.replicas.nodesMissing(42).length

export const debrief: DebriefSpec = {
  async measure({ run, runEarlier }) {
    const healthy = () => plan({ until: 4000 })
    const [floodRun, treeRun] = await Promise.all([runEarlier('1.1', healthy), run(healthy)])
    const flood = summarize(floodRun.run)
    const tree = summarize(treeRun)
    const relays = treeRun.nodes.filter((node) => node !== 'n1')
    const victim = maxBy(relays, (node) => treeRun.messages({ from: node, since: 0 }).length) as string
    const until = Math.max(beforeTimeoutMs, 101 + (tree.latencyMs ?? 0))
    const crash = () => plan({ faults: [{ kind: 'crash', node: victim, at: 50 }], until })
    const [floodCrash, treeCrash] = await Promise.all([runEarlier('1.1', crash), run(crash)])
    const missed = countMissed(treeCrash)
    const outcome =
      missed === 0
        ? `With its busiest relay down, it still reached every live node.`
        : `But with its busiest relay down, ${missed} of the 24 live nodes missed the value.`
    return {
      summary: `Your tree used ${tree.forwards} messages, where ${floodRun.label} used ${flood.forwards}. ${outcome}`,
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'messages' },
          { heading: 'latency', unit: 'ms' },
          { heading: `nodes missed with ${victim} down` },
        ],
        rows: [
          [floodRun.label, flood.forwards, flood.latencyMs, countMissed(floodCrash.run)],
          ['your tree', tree.forwards, tree.latencyMs, missed],
        ],
      },
      ...(missed > 0 && { whyPassStands: 'no node crashes in a graded run' }),
      ...(tree.latencyMs === null && ungradedRuns),
      method: "One value, from a corner of a 5×5 grid. Replies aren't counted.",
      limitation:
        'a tree has one path to each node. Unless something repairs it, one lost message or crashed node cuts off every node behind it.',
    }
  },
}
