import { cite, format, groupBy, type Mistake } from '#checks'
import { countEdges, findFirstArrivals, findValueForwards } from '#gossip'
import { echoesToSender } from '#mistakes'
import { broadcastWorkload as workload } from '#sets'
import { hasCycle } from './scenarios.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'floods-instead-of-tree',
    title: "The links in use don't form a tree",
    cause:
      'Nodes forward values over every link of the topology. ' +
      'If you do build a tree, look for two bugs: each node using itself as the root, ' +
      'and a traversal that visits a node twice and keeps both links.',
    fix: 'Check that values go only to tree neighbors, and that every node builds its tree from the same root.',
    *evidence(run) {
      // Flooding is correct if the topology is already a tree.
      if (!hasCycle(run)) return
      for (const value of run.replicas.stored) {
        const forwards = run.forwards({ carrying: value })
        const links = new Set(forwards.map(({ event }) => `${event.src}>${event.dest}`))
        const crossedEveryEdge = run.nodes.every((a) =>
          run.plan.topology?.[a]?.every((b) => links.has(`${a}>${b}`) || links.has(`${b}>${a}`)),
        )
        const forwardCount = format.count(forwards.length, 'forward')
        const linkCount = format.count(countEdges(run.plan), 'link')
        const treeEdges = run.nodes.length - 1
        const text =
          `${format.value(value)} crossed every link of the topology: ${forwardCount} over ${linkCount}. ` +
          `A tree needs ${treeEdges}.`
        if (crossedEveryEdge) yield cite(forwards, text)
      }
    },
  },
  {
    slug: 'inconsistent-trees',
    title: 'A link carries values in only one direction',
    cause:
      'The nodes may disagree about the tree. If only one endpoint uses a link, values miss nodes or arrive twice. ' +
      'Check whether each node uses itself as the root, or chooses links randomly.',
    fix: 'Check that every node uses the same root (not itself), makes no random choices, and sends to both its parent and its children.',
    /**
     * Looks for an edge used in one direction: A sends to B, but B never sends to A, even with a value from elsewhere.
     * B must relay to some other node, or the bug could be that it never forwards at all.
     */
    *evidence(run) {
      if (!hasCycle(run)) return
      const links = groupBy(
        findValueForwards(run, workload),
        ({ forward: { event } }) => `${event.src}>${event.dest}`,
      )
      const arrivals = [...findFirstArrivals(run).values()]
      const relays = new Set(arrivals.filter(({ hops }) => hops > 1).map(({ from }) => from))
      for (const [{ forward, values }] of links.values()) {
        const { src: a, dest: b, at } = forward.event
        if (links.has(`${b}>${a}`) || !relays.has(b)) continue
        for (const { node, from, value, delivery } of arrivals) {
          if (node !== b || from === a) continue
          const received = format.value(value)
          const receivedAt = format.time(delivery.at)
          const text =
            `${a} sent ${format.value(values[0])} to ${b} at ${format.time(at)}. ` +
            `${b} never sent a value to ${a}, even after receiving ${received} from ${delivery.src} at ${receivedAt}.`
          yield cite([forward, delivery], text)
        }
      }
    },
    // Where the topology is a tree already, nodes can't disagree about it, so the forwarding must be wrong.
    isRefutedBy: (run, hasFailed) => hasFailed && !hasCycle(run),
  },
  echoesToSender,
]
