import { describe, expect, it } from 'vitest'
import { loadConcepts } from '../../../lib/course/study/concepts.ts'
import { findConcept } from '../../../lib/course/study/find-concept.ts'
import { loadInterviewQuestions } from '../../../lib/course/study/interview.ts'
import { loadPrerequisites } from '../../../lib/course/study/prerequisites.ts'
import { loadReadingList } from '../../../lib/course/study/reading.ts'
import type { SourceLink } from '../../../lib/course/study/references.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { readTaskText } from '../../../lib/course/track/task-text.ts'

const root = findPackageRoot()
const track = loadTrack(root)
const concepts = loadConcepts(root, track)
const reading = loadReadingList(root, track)
const isKnown = (term: string) => findConcept(concepts, term).kind === 'found'

const requiredTerms =
  `broadcast, flooding, message propagation, spanning tree, tree topology, efficient propagation,
  gossip protocol, random selection, probabilistic broadcast, batching, throughput optimisation, latency trade-off,
  network partition, resynchronisation, anti-entropy, fanout, random peer selection, gossip reliability,
  fanout analysis, convergence, periodic gossip, convergence time, pull gossip, digest, set reconciliation,
  bandwidth optimisation, parameter tuning, messages-per-op, gossip optimisation, tree broadcast, overlay network,
  message forwarding, fault tolerance, tree failure, ack timeout, direct delivery, hybrid broadcast, tree overlay,
  gossip fallback, convergence speed, partition healing, split brain, G-Set, CRDT, set union, eventual consistency,
  2P-Set, tombstone set, add-remove semantics, LWW register, conflict resolution, timestamp ordering,
  gossip replication, LWW limitation, data loss, version vectors, conflict detection, benchmarking,
  message overhead, consistency, happens-before, G-Counter, delta-state, CAP, hybrid logical clock, backoff,
  state-based CRDT, operation-based CRDT, read repair, strong eventual consistency, sloppy quorum, partial views,
  causal broadcast, packet size limits, linearizability, consensus, reliable broadcast, vector clock, ack implosion,
  sibling explosion, consistent hashing, virtual nodes, fencing token, read-your-writes, monotonic reads,
  causal consistency, causal stability, CRDT maps, sequence CRDTs, hostile peers, skew, Lamport clock,
  best-effort broadcast, quorum, topology-aware, seed node, semilattice, multi-value register, Bimodal Multicast,
  tie-breaker`
    .split(',')
    .map((term) => term.trim())

/** Italicized phrases that the glossary lists under another name. */
const aliases: { [phrase: string]: string } = {
  'End-to-End Arguments in System Design': 'end-to-end argument',
}

/** Italicized phrases that aren't glossary terms, with the reason. */
const ignoredPhrases: { [phrase: string]: string } = {
  'The trouble with timestamps': 'a title',
}

describe('the glossary', () => {
  it('defines every required term', () => {
    expect(requiredTerms.filter((term) => !isKnown(term))).toEqual([])
  })

  it('has no duplicate tasks in each entry', () => {
    const repeats = concepts.filter(({ tasks }) => new Set(tasks).size < tasks.length)
    expect(repeats.map(({ term }) => term)).toEqual([])
  })
})

describe('italicized phrases', () => {
  const phrases = track.tasks.flatMap((task) =>
    findItalics(readTaskText(task)).map((phrase) => [task.number, phrase] as const),
  )

  it.each(phrases)('in task %s are in the glossary: %s', (_, phrase) => {
    const isExplained = isKnown(aliases[phrase] ?? phrase) || phrase in ignoredPhrases
    expect(isExplained, `Add "${phrase}" to exercises/study/concepts.md`).toBe(true)
  })

  it('have glossary entries that list their task', () => {
    const unlisted = phrases.filter(([task, phrase]) => {
      const lookup = findConcept(concepts, aliases[phrase] ?? phrase)
      return lookup.kind === 'found' && !lookup.concept.tasks.includes(task)
    })
    expect(unlisted).toEqual([])
  })

  it('have no unused exceptions in this file', () => {
    const used = new Set(phrases.map(([, phrase]) => phrase))
    const exceptions = [...Object.keys(aliases), ...Object.keys(ignoredPhrases)]
    expect(exceptions.filter((phrase) => !used.has(phrase))).toEqual([])
  })
})

describe('source links', () => {
  const sources: SourceLink[] = [
    ...concepts.flatMap(({ sources }) => sources),
    ...loadInterviewQuestions(root, track).flatMap(({ sources }) => sources),
    ...loadPrerequisites(root, track).flatMap(({ sources }) => sources),
  ]
  const urls = [...sources, ...reading].map(({ url }) => url)

  it('use HTTPS and a qualified host, without credentials or tracking parameters', () => {
    const isValid = (url: string) => {
      const { protocol, hostname, username, search } = new URL(url)
      return (
        protocol === 'https:' &&
        /^[a-z\d-]+(\.[a-z\d-]+)+$/.test(hostname) &&
        username === '' &&
        !/utm_/.test(search)
      )
    }
    expect(urls.filter((url) => !isValid(url))).toEqual([])
  })

  it('use the same title for the same URL', () => {
    const names = new Map<string, Set<string>>()
    for (const { text, url } of sources) names.set(url, (names.get(url) ?? new Set()).add(text))
    expect([...names.values()].filter((texts) => texts.size > 1).map((texts) => [...texts])).toEqual([])
  })
})

describe('numbers in the reading list', () => {
  const text = reading.map(({ about, lookFor }) => `${about} ${lookFor}`.replace(/\s+/g, ' ')).join(' ')

  it.each([
    ['full reach with a fanout of ln n', `only ${Math.round(100 * Math.exp(-1))}% of the time`],
    ["Cassandra's failure detection delay", `≈ ${(8 * Math.LN10).toFixed(1)} mean intervals`],
    ["percentages that don't sum to 100", `add up to ${(99.94 + 0.00057 + 0.00047 + 0.00009).toFixed(3)}%`],
  ])('%s', (_, sentence) => {
    expect(text).toContain(sentence)
  })
})

function findItalics(text: string): string[] {
  const prose = text.replace(/^```[\s\S]*?^```/gm, '').replace(/`[^`]*`/g, '')
  return [...prose.matchAll(/(?<!\w)_([^_\s][^_]*)_(?!\w)/g)].map(([, words = '']) =>
    words.replace(/\s+/g, ' '),
  )
}
