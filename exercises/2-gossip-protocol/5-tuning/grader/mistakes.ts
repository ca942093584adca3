import { cite, format, groupBy, type Mistake, maxBy } from '#checks'
import { divisionByZero, evictsPeers, fireAndForget } from '#mistakes'
import { valueKey } from '#trace'

/** The shortest wait at a hop that counts as a delay. Shorter waits matter less than the network latency. */
const minWaitMs = 100

const ratio = { requestType: 'gossip_stats', ratioField: 'messages_per_op', denominatorType: 'broadcast' }

export const mistakes: Mistake[] = [
  divisionByZero(ratio),
  {
    slug: 'unbatched-flooding',
    title: "Values aren't batched",
    cause:
      'Values travel one per message, over more links than a tree needs. ' +
      'Usually each node floods a new value to all its neighbors as soon as it arrives.',
    fix: 'Send a peer one message per gossip round, with all the waiting values in it, or forward values along a tree.',
    reasons: ['too-many-messages'],
    /** Values traveled one per message, over far more links than a spanning tree has. Retries on a link count once. */
    *evidence(run) {
      const forwards = run.forwards()
      const singles = []
      for (const [index, { event }] of forwards.entries()) {
        const values = run.replicas.valuesIn(event.body)
        if (values.size === 1)
          singles.push({ event, key: `${event.src}>${event.dest} ${[...values].map(valueKey)}` })
        // Stop early, because scanning every message of full-state gossip takes seconds.
        if (index - singles.length > 0.1 * forwards.length) return
      }
      const count = groupBy(singles, ({ key }) => key).size
      const values = run.replicas.stored.size
      const treeEdges = run.nodes.length - 1
      if (count < 0.9 * forwards.length || count < 1.5 * treeEdges * values) return
      const perValue = format.number(count / values)
      const text =
        `${format.count(values, 'value')} took ${format.count(count, 'single-value message')}. ` +
        `That's ${perValue} per value, while a tree of ${run.nodes.length} nodes needs ${treeEdges}.`
      for (const { event } of singles) yield cite([event], text)
    },
  },
  {
    slug: 'excessive-hop-delay',
    title: 'A node is slow to forward a value',
    cause:
      'The value waits at a node, usually for a gossip timer or a batch. Each wait adds to 100 ms of network latency per hop.',
    fix: 'Shorten the wait, or raise the fanout so that values spread in fewer rounds. Both cost messages, so check the budget.',
    reasons: ['latency-too-high'],
    /** The slowest value waited at a hop. If most peers had been sent it by then, one was skipped rather than delayed. */
    *evidence(run, finding) {
      const waits = (finding?.steps ?? []).flatMap(({ value, link }) => {
        if (value === undefined || link === undefined) return []
        const learn = run.replicas.learned(value).get(link.from)
        // The node didn't pick the peers that pulled the value meanwhile.
        const sends = run.forwards({ from: link.from, carrying: value }).map(({ event }) => event)
        const hop = run.messages({ from: link.from, to: link.to, carrying: value })[0]?.event
        if (!learn || !hop || hop.at - learn.at < minWaitMs) return []
        const earlierPeers = new Set(sends.filter(({ at }) => at < hop.at).map(({ dest }) => dest))
        const [first, wait] = [sends[0] ?? hop, hop].map(({ at }) => format.time(at - learn.at))
        const delay =
          earlierPeers.size > 0
            ? `first forwarded ${format.value(value)} after ${first}, but picked ${link.to} only after ${wait}`
            : `held ${format.value(value)} for ${wait} before sending it to ${link.to}`
        const text = `${link.from} ${delay}.`
        return earlierPeers.size < run.nodes.length / 2 ? { learn, hop, text } : []
      })
      const longest = maxBy(waits, ({ learn, hop }) => hop.at - learn.at)
      if (longest) yield cite([longest.learn, longest.hop], longest.text)
    },
  },
  evictsPeers,
  fireAndForget,
]
