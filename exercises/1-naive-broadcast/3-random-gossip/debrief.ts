import { type DebriefSpec, format, type Run, sum } from '#checks'
import { measureBroadcast } from '#demos'
import { broadcastDefaults, broadcastRequest, definePlans, gridTopology } from '#scenarios'
import { convergenceMs, measureIdleTraffic } from './checks.ts'
import { idleScenarios } from './scenarios.ts'

/** A tree has no latency to measure once it loses a message. */
const planFaultFree = () =>
  definePlans(broadcastDefaults)({
    topology: gridTopology(5),
    requests: [broadcastRequest(300, 'n1', 42)],
    until: 400 + convergenceMs,
  })

export const debrief: DebriefSpec = {
  scenarios: idleScenarios,
  async measure({ getGradedRuns, run, runEarlier }) {
    const [lossy] = getGradedRuns('grid-5x5')
    const [faultFree, treeLossy, treeFaultFree] = await Promise.all([
      run(planFaultFree),
      runEarlier('1.2', () => lossy.plan),
      runEarlier('1.2', planFaultFree),
    ])
    const tree = summarize(treeLossy.run, treeFaultFree.run, [treeLossy.run])
    // Idle traffic comes from the same runs as the star, so that the two agree.
    const gossip = summarize(lossy, faultFree, idleScenarios.flatMap(getGradedRuns))
    const costs = [
      `${format.metric(gossip.messages)} messages per value (${lossy.replicas.stored.size} values in ${format.duration(lossy.plan.until)})`,
      ...(gossip.idle > 0 ? [`up to ${format.metric(gossip.idle)} messages/s from each idle node`] : []),
    ]
    // If the learner's tree crashes under loss, ours stands in for it in that run.
    const treeLabel = treeLossy.label === treeFaultFree.label ? `${treeLossy.label} tree` : 'a tree'
    return {
      summary: `On a 5×5 grid with 20% loss, your gossip brought every value to every node, while ${treeLabel} reached ${format.percent(tree.reached)} of the nodes on average. Repetition repairs the losses, and you paid for it with ${format.list(costs)}.`,
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'reached', unit: 'fraction' },
          { heading: 'messages/value' },
          { heading: 'idle messages/s' },
          { heading: 'latency, no loss', unit: 'ms' },
        ],
        rows: Object.entries({ [treeLabel]: tree, 'your gossip': gossip }).map(
          ([label, { reached, messages, idle, latencyMs }]) => [label, reached, messages, idle, latencyMs],
        ),
      },
      limitation:
        "gossip can't promise when a value arrives. Until it does, a read at that node misses a write that another node has already acknowledged.",
    }
  },
}

function summarize(lossy: Run, faultFree: Run, idleRuns: Run[]) {
  const { nodes, replicas } = lossy
  const copies = sum(nodes.map((node) => replicas.valuesAt(node).length))
  return {
    reached: copies / (replicas.stored.size * nodes.length),
    messages: measureBroadcast(lossy).messagesPerValue,
    idle: Math.max(...idleRuns.map((run) => measureIdleTraffic(run).rate)),
    latencyMs: measureBroadcast(faultFree).maxMs,
  }
}
