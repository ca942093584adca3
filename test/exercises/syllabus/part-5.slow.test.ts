import { testOmissions } from './omissions.ts'

// biome-ignore format: one row per line
await testOmissions('5', [
  ['5.1', 'ping one member instead of all', 'references/heartbeats.ts', 'load', 'fault-free'],
  ['5.1', 'detect crashes by pinging', 'shortcuts/gossiped-heartbeats.js', 'crash-detection', 'crash'],
  ['5.1', 'ping indirectly', 'mistakes/no-indirect-ping.ts', 'no-false-suspicions', 'broken-link'],
  ['5.1', 'show its suspicions', 'shortcuts/hidden-suspicions.js', 'crash-detection', 'crash'],
  ['5.1', 'suspect a node before dropping it', 'mistakes/no-suspicion-period.ts', 'no-false-drops', 'stall'],
  ['5.1', 'refute with a higher incarnation', 'mistakes/incarnation-not-raised.ts', 'no-false-drops', 'stall'],
  ['5.2', 'adapt to the measured gaps', 'solution.ts', 'phi', 'restart', ['mean(intervals) * Math.LN10', '1000 * Math.LN10']],
  ['5.2', 'use the threshold of the caller', 'solution.ts', 'suspects', 'relayed', ['> threshold', '> 8']],
  ['5.2', 'gossip the heartbeats of other nodes', 'solution.ts', 'update-interval', 'fault-free', ['table[id] = entry', 'void entry']],
  ['5.3', 'let an element be added again', 'mistakes/tombstones-without-tags.ts', 'convergence', 'partition'],
  ['5.3', 'cancel only the observed adds', 'mistakes/timestamps-instead-of-tags.ts', 'convergence', 'partition'],
  ['5.3', 'cancel only the observed adds', 'shortcuts/version-per-element.js', 'convergence', 'partition'],
  ['5.4', 'enforce the bound', 'mistakes/sells-full-inventory.ts', 'no-overselling', 'partition'],
  ['5.4', 'sell from a share without coordination', 'references/majority.ts', 'partition-sales', 'partition'],
  ['5.4', 'move seats between nodes', 'mistakes/no-rebalancing.ts', 'no-false-rejections', 'hot-node'],
  ['5.5', 'count concurrent adds', 'mistakes/merge-picks-one-total.ts', 'convergence', 'increments'],
  ['5.5', 'count decrements', 'mistakes/merge-drops-decrements.ts', 'convergence', 'up-and-down'],
  ['5.5', 'keep totals instead of adds', 'shortcuts/set-of-adds.ts', 'bounded-state', 'many-adds'],
  ['5.5', 'keep totals instead of adds', 'shortcuts/operation-log.ts', 'bounded-state', 'many-adds'],
  ['5.5', 'keep totals instead of adds', 'shortcuts/pull-logs.ts', 'bounded-state', 'many-adds'],
  ['5.6', 'fit its messages in a packet', 'mistakes/unbounded-message.ts', 'convergence', 'few-packets'],
  ['5.6', 'compare replicas before it sends', 'shortcuts/rotating-state.ts', 'idle', 'idle'],
  ['5.6', 'tell its incarnations apart', 'mistakes/versions-restart.ts', 'restarts', 'restart'],
])
