import { cite, format, groupBy, type Mistake, type Run } from '#checks'
import { findGossipRounds, findIdleIntervals } from '#gossip'
import type { Body, SentMessage } from '#trace'
import { containsValue, getContentKey } from '#trace'
import { type DigestSample, findConflicts, getDigestSamples, idle } from './checks.ts'

/** The exchanges needed as evidence. Fewer don't show what a node does every time. */
const minExchanges = 10

export const mistakes: Mistake[] = [
  {
    slug: 'order-dependent-digest',
    title: 'Order-dependent digest',
    cause:
      'The digest depends on insertion order. Nodes receive values in different orders, so their digests may never match.',
    fix:
      'Check that the values are sorted before hashing, and that no two can tie. ' +
      'If values can be strings, a sort by their text ties 1 and "1", and a sort by locale ties some strings.',
    reasons: ['unstable-digest'],
    explainsUnusualData: true,
    *evidence(run) {
      const samples = findOrderedSamples(run)
      if (!determinesDigest(samples, getOrder)) return
      for (const conflict of findConflicts(samples)) if (!conflict.isCollision) yield citeConflict(conflict)
    },
    // A run in which no order repeats can't rule out a digest that depends on the node.
    isRefutedBy: (run) => !determinesDigest(findOrderedSamples(run), getOrder),
  },
  {
    slug: 'count-as-digest',
    title: "The digest depends only on the set's size",
    cause:
      'The digest depends only on the number of values. Two nodes with different sets of the same size look identical and never sync.',
    fix: 'Check that the values themselves reach the hash. For example, encode each value as JSON, then sort and join the strings.',
    reasons: ['digest-collision'],
    *evidence(run) {
      const samples = getDigestSamples(run)
      const conflicts = findConflicts(samples)
      const size = ({ values }: DigestSample) => values.length
      // Fewer collisions could be a coincidence.
      if (conflicts.length < 3 || !determinesDigest(samples, size)) return
      if (conflicts.some(({ earlier, later }) => size(earlier) !== size(later))) return
      for (const { text, events } of conflicts.map(citeConflict))
        yield cite(events, `${text} Digests matched exactly when the sets had the same size.`)
    },
  },
  {
    slug: 'ambiguous-digest-encoding',
    title: 'Ambiguous digest encoding',
    cause:
      'Values may be hashed as plain strings. Then 1 and "1" look the same, and two concatenated values can look like one.',
    fix: 'Hash an unambiguous encoding. Encode each value as JSON to keep its quotes, then sort the strings and join them with commas.',
    reasons: ['digest-collision'],
    explainsUnusualData: true,
    *evidence(run) {
      if (hashesPlainStrings(run)) yield* findCollisions(run).map(citeConflict)
    },
    // A run with only a few sets can fit by coincidence.
    isRefutedBy: (run) => !hashesPlainStrings(run),
  },
  {
    slug: 'stale-digest',
    title: 'Stale digest',
    cause: "Values from peers don't change the digest. Usually it's cached, and only a broadcast updates it.",
    fix: 'Check that a value from a peer updates or invalidates the digest, as a value from a client does.',
    reasons: ['digest-collision', 'unstable-digest'],
    /** A node with values only from peers still had the empty set's digest, although digests otherwise vary. */
    *evidence(run) {
      const samples = getDigestSamples(run)
      const stale = findCollisions(run).find(
        ({ earlier, later }) =>
          earlier.values.length === 0 &&
          findBroadcasts(run, later).length === 0 &&
          hasOddReceipts(run, later),
      )
      if (stale === undefined || groupBy(samples, ({ digest }) => digest).size < 2) return
      for (const { text, events } of findConflicts(samples).map(citeConflict))
        yield cite(events, `${text} Values from peers didn't change ${stale.later.node}'s digest.`)
    },
    /** If nodes without any broadcast have different digests, then values from peers do change a digest. */
    isRefutedBy(run) {
      const fromPeersOnly = getDigestSamples(run).filter((sample) => findBroadcasts(run, sample).length === 0)
      return groupBy(fromPeersOnly, ({ digest }) => digest).size > 1
    },
  },
  {
    slug: 'duplicates-change-digest',
    title: 'Duplicates change the digest',
    cause:
      'The digest changes when the node receives a value that it already has. ' +
      'An XOR-based digest then loses the value, while a sum or a hashed array counts it twice.',
    fix: 'Check that a value that the node already has is neither stored again nor added to the digest.',
    reasons: ['unstable-digest'],
    /** Equal sets had different digests only where a node received a value twice. */
    *evidence(run) {
      const conflicts = findConflicts(getDigestSamples(run))
      const hadDuplicate = (sample: DigestSample) => findBroadcasts(run, sample).length > sample.values.length
      if (conflicts.every(({ isCollision, later }) => !isCollision && hadDuplicate(later)))
        yield* conflicts.map(citeConflict)
    },
  },
  {
    slug: 'always-full-state',
    title: 'Full state in every exchange',
    cause:
      'The node starts each exchange by sending all or most of its values, even after the nodes have converged.',
    fix: 'Check that an exchange starts with only the digest, and that values follow only if the reply reports a mismatch.',
    reasons: ['idle-traffic-too-high'],
    /** Only timers count, because values sent in a response could be due to a wrong digest. */
    *evidence(run) {
      const total = run.replicas.stored.size
      // Nodes that start early are also idle before the first write, when they have nothing to send.
      const firstWriteAt = run.events('learn')[0]?.at ?? 0
      const intervals = findIdleIntervals(run, idle.afterMs).filter(({ from }) => from > firstWriteAt)
      const transfers = findGossipRounds(run)
        .filter(
          ({ at, triggeredBy }) => !triggeredBy && intervals.some(({ from, to }) => at >= from && at < to),
        )
        .map((round) => ({ ...round, count: countDistinctValues(run, round.sends) }))
      if (transfers.length < minExchanges || transfers.some(({ count }) => count <= total / 2)) return
      // A node may send everything only on its first contact with each peer.
      const links = groupBy(transfers, ({ node, peers }) => `${node} ${peers}`)
      if (links.size === transfers.length) return
      for (const { node, at, sends, count } of transfers) {
        const valueCount = format.count(total, 'value')
        const text =
          `At ${format.time(at)}, after convergence, ` +
          `${node} sent ${format.number(count)} of ${valueCount} that no peer had requested. ` +
          `All ${format.count(transfers.length, 'exchange')} after convergence began with most of the values.`
        yield cite(sends, text)
      }
    },
  },
]

function countDistinctValues({ replicas }: Run, sends: SentMessage[]): number {
  const bodies = [...new Map(sends.map(({ event: { body } }) => [getContentKey(body), body])).values()]
  if (bodies.length === 1) return replicas.countValuesIn(bodies[0] as Body)
  return new Set(bodies.flatMap((body) => [...replicas.valuesIn(body)])).size
}

const getOrder = ({ values }: DigestSample) => JSON.stringify(values)

/** The samples whose insertion order is known, because each of their values came from a client, once. */
function findOrderedSamples(run: Run): DigestSample[] {
  return getDigestSamples(run).filter(
    (sample) => sample.values.length > 1 && JSON.stringify(findBroadcasts(run, sample)) === getOrder(sample),
  )
}

const findCollisions = (run: Run) =>
  findConflicts(getDigestSamples(run)).filter(({ isCollision }) => isCollision)

/** Whether, for some way of combining them, digests collide exactly when the values are equal as plain strings. */
function hashesPlainStrings(run: Run): boolean {
  const joins = [',', '', '\0'].map((separator) => (strings: string[]) => strings.join(separator))
  return [...joins, JSON.stringify].some((combine) => {
    const encode = ({ values }: DigestSample) => combine(values.map(String).sort())
    const explainsAll = findCollisions(run).every(({ earlier, later }) => encode(earlier) === encode(later))
    return explainsAll && determinesDigest(getDigestSamples(run), encode)
  })
}

/** Whether samples with the same key always have the same digest. */
function determinesDigest(samples: DigestSample[], getKey: (sample: DigestSample) => unknown): boolean {
  const groups = [...groupBy(samples, getKey).values()]
  return groups.every((group) => group.every(({ digest }) => digest === group[0].digest))
}

/** The values that clients had broadcast to the sample's node, including repeats. */
function findBroadcasts(run: Run, { node, arrival }: DigestSample) {
  const earlier = run
    .exchanges('broadcast')
    .filter((write) => write.node === node && write.arrival.id < arrival.id)
  return earlier.map(({ request }) => request.message)
}

/**
 * In an XOR digest that counts duplicates, a value that arrived an even number of times cancels out. That's ruled out if the
 * node gave this digest to a client or a peer after an odd number.
 */
function hasOddReceipts(run: Run, { node, values, arrival, reply: { digest } }: DigestSample): boolean {
  const isTraceable = typeof digest === 'string' || typeof digest === 'number'
  const sends = run
    .messages({ from: node })
    .filter(({ event }) => isTraceable && containsValue(event.body, digest))
  // A handler may compute its digest before it merges the values that it received.
  const uses = [
    arrival,
    ...sends.filter((sent) => run.triggerOf(sent).kind === 'timer').map(({ event }) => event),
  ]
  return values.some((value) => {
    const deliveries = run.messages({ to: node, carrying: value }).flatMap((sent) => sent.deliveries)
    return uses.some((use) => deliveries.filter(({ id }) => id < use.id).length % 2 === 1)
  })
}

function citeConflict({ earlier, later }: { earlier: DigestSample; later: DigestSample }) {
  return cite([earlier.operation, later.operation], `${earlier.text} ${later.text}`)
}
