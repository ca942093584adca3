import { type DebriefSpec, format, type Run } from '#checks'
import { findPeerArrivals, warmUpEndsAt } from './checks.ts'

export const debrief: DebriefSpec = {
  scenarios: ['fault-free-25', 'crash-7', 'generated'],
  measure({ getGradedRuns }) {
    const faultFree = measureDeliveries('no faults', getGradedRuns('fault-free-25'), warmUpEndsAt)
    const crashes = measureDeliveries('two crashes', getGradedRuns('crash-7'))
    const partitions = measureDeliveries('loss, partitions', getGradedRuns('generated'))
    const lesson =
      crashes.gossip === 0
        ? 'Your repairs are `tree_broadcast` messages too, so they count as the tree.'
        : 'The tree provides the speed, and gossip provides the reliability.'
    return {
      summary:
        faultFree.tree === undefined || crashes.gossip === undefined
          ? "Your messages encode their values, so the workbench can't tell whether the tree or gossip delivered them."
          : `Without faults, your tree made ${format.percent(faultFree.tree)} of the deliveries. With two nodes crashed, your gossip made ${format.percent(crashes.gossip)}. ${lesson}`,
      table: {
        columns: [
          { heading: 'conditions' },
          { heading: 'by tree', unit: 'fraction' },
          { heading: 'by gossip', unit: 'fraction' },
          { heading: 'slowest delivery', unit: 'ms' },
        ],
        rows: [faultFree, crashes, partitions].map(
          ({ label, tree = 'unknown', gossip = 'unknown', slowestMs }) => [label, tree, gossip, slowestMs],
        ),
      },
      limitation: `gossip can't cross a partition. Including the wait for a heal, a value took up to ${format.duration(partitions.slowestMs)} to reach every node. Until then, nodes gave different answers to the same read.`,
    }
  },
}

/** `tree` and `gossip` are shares of the messages that gave a node a new value. */
function measureDeliveries(label: string, runs: Run[], since = 0) {
  const arrivals = runs.flatMap((run) => findPeerArrivals(run, since))
  const spreadTimes = runs.flatMap(({ replicas }) =>
    [...replicas.stored].map((value) => {
      const times = [...replicas.learned(value).values()].map(({ at }) => at)
      return Math.min(...times) < since ? 0 : Math.max(...times) - Math.min(...times)
    }),
  )
  const slowestMs = Math.max(...spreadTimes)
  if (arrivals.length === 0) return { label, slowestMs }
  const tree = arrivals.filter(({ via }) => via === 'tree').length / arrivals.length
  return { label, tree, gossip: 1 - tree, slowestMs }
}
