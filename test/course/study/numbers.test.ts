import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadConcepts } from '../../../lib/course/study/concepts.ts'
import { loadInterviewQuestions } from '../../../lib/course/study/interview.ts'
import { loadKeyMistakes } from '../../../lib/course/study/key-mistakes.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { loadComparisons } from '../../../lib/demos/compare/load.ts'
import { computeReachDistribution } from '../../../lib/theory/forward-once.ts'
import { findSingleSenderFanout } from '../../../lib/theory/independent-fanout.ts'
import { findMinFanout } from '../../../lib/theory/minimum-fanout.ts'
import { computeExpectedRounds } from '../../support/expected-rounds.ts'
import { hasDigits, listNumbers } from '../../support/numbers.ts'
import { joinQuestionText } from '../../support/question-text.ts'
import { containsQuote } from '../../support/quotes.ts'

const root = findPackageRoot()
const track = loadTrack(root)

/**
 * Each entry's numbers, in order. A number is computed here, cited from a source, or the premise of an example.
 * test/cli/interview-commands.slow.test.ts runs the commands that the answers give.
 */
type Claims = Record<string, (string | { claim: string; source: RegExp })[]>

const cite = (claim: string, source: RegExp) => ({ claim, source })

const solveOnce = (nodes: number, target = 0.99) =>
  findMinFanout({ nodes, target, model: 'once', rounds: 'inf', loss: 0, crashed: 0 })
const solveForever = (rounds: number) =>
  findMinFanout({ nodes: 25, target: 0.99, model: 'forever', rounds, loss: 0, crashed: 0 })
const formatPercent = (fraction: number) => `${(100 * fraction).toFixed(2)}%`

/** Returns the mean reach and the probability of full reach for forward-once gossip on 25 nodes. */
function formatReach(fanout: number, excludesSource: boolean): [string, string] {
  const reach = computeReachDistribution({ nodes: 25, fanout, excludesSource })
  const mean = reach.reduce((sum, p, nodes) => sum + p * nodes, 0)
  return [formatPercent(mean / 25), formatPercent(reach[25] ?? 0)]
}

/** A mean-field estimate of the rounds of push gossip that reach every node 99% of the time. */
function countRounds(nodes: number, fanout: number): number {
  let rounds = 0
  for (let missed = nodes - 1; missed > 0.01; rounds++)
    missed *= (1 - fanout / (nodes - 1)) ** (nodes - missed)
  return rounds
}

const countFloodMessages = (nodes: number, links: number) => 2 * links - (nodes - 1)
const countMeshLinks = (nodes: number) => (nodes * (nodes - 1)) / 2
const detectionPeriods = Math.E / (Math.E - 1)
const merkleHashes = 1 + 16 * 3 * (Math.log(1e6) / Math.log(16))

function listInterviewClaims(): Claims {
  const [k25, k100, k1000, k10000] = [25, 100, 1000, 10_000].map((nodes) => solveOnce(nodes).minFanout)
  const lowTarget = solveOnce(1000, 0.7)
  const fiveRounds = solveForever(5)
  const [needed, bound] = [fiveRounds.deliveryAt(3).messages, fiveRounds.deliveryAt(15).messages]
  const [fanout2, fanout3] = [formatReach(2, false), formatReach(3, false)]
  const [fanout2NoEcho, fanout3NoEcho] = [formatReach(2, true), formatReach(3, true)]
  const [push, pull, pushPull] = (['push', 'pull', 'push-pull'] as const).map((mode) =>
    computeExpectedRounds(1000, mode).toFixed(2),
  )
  const mesh = countFloodMessages(25, countMeshLinks(25))
  return {
    'flood-cost': [
      `25 nodes: line ${countFloodMessages(25, 24)}, ${countFloodMessages(25, 40)} in a 5×5 grid, mesh ${mesh}`,
    ],
    'flood-or-tree': [`${mesh / 24} times as many for 25 nodes (${mesh} versus 24)`],
    'random-peers': ['fanout 2'],
    batching: [cite('from 0 to 5 in version 4.0', /KIP-1030/)],
    'safe-retries': [`three attempts, ${3 ** 3} calls`],
    'forward-once': [
      `25 nodes: mean ${fanout2[0]}, all ${fanout2[1]}`,
      `three peers: ${fanout3[0]} and ${fanout3[1]}`,
      // The grader for 2.1 checks 2,000 broadcasts against these values.
      `without the sender: ${fanout2NoEcho[0]} and ${fanout2NoEcho[1]} with two peers`,
      `three peers: ${fanout3NoEcho[0]} and ${fanout3NoEcho[1]}`,
      `K = ${solveForever(7).minFanout}, 25 nodes, 7 rounds: ${formatPercent(solveForever(7).deliveryAt(2).reach.pAll)}`,
    ],
    'one-sender-bound': [
      'rounds 1 and 2',
      `K = ${fiveRounds.minFanout}, 25 nodes, 5 rounds: ${formatPercent(fiveRounds.deliveryAt(3).reach.pAll)}`,
      `${25 - 1} peers, up to ${25 - 1} times as likely`,
      `${spellNumber(Math.round(bound / needed))} times the traffic`,
      `${Math.round(bound).toLocaleString('en-US')} messages against ${Math.round(needed)}`,
      `the formula gives ${findSingleSenderFanout({ nodes: 25, rounds: 5 }, 0.99)}`,
    ],
    'log-fanout': [
      `c = ${(-Math.log(-Math.log(0.99))).toFixed(1)} for 0.99`,
      `ln 10 ≈ ${Math.LN10.toFixed(1)}`,
      `${k25} for 25 nodes, ${k100} for 100, ${k1000} for 1,000 and ${k10000} for 10,000`,
      `8 instead of ${k1000}: ${formatPercent(lowTarget.deliveryAt(8).reach.pAll)} reach all 1,000`,
      'fanout 1 or 2, if nodes keep sending',
      `with loss, a sender reaches ${1 - 0.1}·K`,
      `${k1000} rises to ${Math.ceil((Math.log(1000) - Math.log(-Math.log(0.99))) / 0.9)}`,
    ],
    'push-or-pull': [`1,000 nodes: push ${push}, pull ${pull}, both ${pushPull}`],
    'find-differences': [
      `a million leaves, d = 3, b = 16: ${Math.round(merkleHashes / 10) * 10} hashes`,
      '1 and "1", [1,2] and [12]',
    ],
    'cassandra-gossip': [
      cite('version 6.0 has a fourth peer', /Gossiper/),
      cite('tokens are gossiped in 5.0, but not in 6.0', /CEP-21/),
    ],
    tuning: [
      cite('25 nodes, 100 operations per second, 100 ms per hop', /Glomers/),
      cite('3d: 30 messages, median 400 ms, maximum 600 ms', /exercise 3d/),
      cite('20 messages, 1 s and 2 s in 3e', /exercise 3e/),
      cite('3 peers every 200 ms', /Consul: gossip parameters/),
      cite('4·⌈log₁₀(n + 1)⌉ transmissions', /memberlist/),
      `25 and 1,000 nodes: ${countRounds(25, 3)} and ${countRounds(1000, 3)} rounds`,
    ],
    'detection-deadline': [
      `e/(e − 1) ≈ ${detectionPeriods.toFixed(2)} periods`,
      `a 1 s period leaves ${Math.floor(10 - detectionPeriods)} s`,
      cite('4·log₁₀ n periods', /memberlist/),
      `${4 * Math.log10(1000)} s for 1,000 nodes`,
      cite('2n − 1 periods apart', /SWIM/),
    ],
    'tree-shape': [`100 nodes, ${spellNumber(Math.floor(Math.log2(100)))} edges deep`],
    'hybrid-broadcast': [cite('6 links per node', /gossipsub/)],
    'lww-losses': [cite('in 2013, Riak lost 30–70%', /Kingsbury/)],
    'per-server-vectors': [cite('since Riak 2.0', /Riak: causal context/)],
    'measuring-a-store': ['95th percentile'],
    'design-key-value-store': [cite('N = 3, R = 2, W = 2', /DeCandia/)],
    'timeout-or-phi': [
      'φ = 8 is a false alarm in 10⁸ heartbeats',
      cite('a default threshold of 8', /FailureDetector/),
      `about ${Math.round(8 * Math.LN10)} s`,
      `8 · ln 10 ≈ ${(8 * Math.LN10).toFixed(1)} mean intervals`,
      cite('version 2.2 recommends 10 or 12', /DataStax: failure detection/),
    ],
    'design-membership': [
      ...computeMembershipClaims(10_000),
      cite('5,000 clients per pool', /Consul: operating at scale/),
    ],
  }
}

/** Closed forms for memberlist's LAN defaults. */
function computeMembershipClaims(nodes: number): string[] {
  const formatRoughly = (value: number) => value.toLocaleString('en-US', { maximumSignificantDigits: 1 })
  const suspicionSeconds = 4 * Math.log10(nodes)
  const sends = 4 * Math.ceil(Math.log10(nodes + 1))
  // Push gossip in continuous time takes 2·H(n) / rate, where H(n) ≈ ln n + 0.577. A node sends to 3 peers every 0.2 s.
  const spreadSeconds = (2 * (Math.log(nodes) + 0.577)) / (3 / 0.2)
  return [
    `about ${formatRoughly((nodes * (nodes - 1)) / 1e6)} million messages per period`,
    `That takes ${formatRoughly(2 * nodes)} messages`,
    `At 100 bytes per member, the list takes ${(100 * nodes) / 1e6} MB`,
    `It takes about ${formatRoughly(detectionPeriods + suspicionSeconds + spreadSeconds)} s with the LAN defaults`,
    `at least 4·log₁₀ n seconds, which is ${suspicionSeconds} s`,
    `a median of ${spreadSeconds.toFixed(1)} s`,
    `sends an update ${sends} times`,
    `about one update in ${formatRoughly(Math.exp(sends) / nodes)} misses`,
  ]
}

const glossaryAndMistakeClaims: Claims = {
  // The entries cite sources for these.
  'Periodic gossip': ['Consul gossips every 200 ms'],
  'Packet size limit': ['1,400 bytes in memberlist'],
  'no-dedup': ["Amazon's outage in 2008"],
  'fire-and-forget': ['Bailis and Kingsbury, 2014'],
  // These follow from the definitions.
  Fanout: ['1 is enough, if nodes resend'],
  'Message overhead': ['zero for a tree'],
  Digest: ['1 and "1"'],
  Percentile: ['the 99th covers 99%', 'the 50th is the median'],
}

/** Names and formulas. A changed formula no longer matches, so its digits count as unverified numbers. */
const ignoredPatterns = [
  /\btasks? \d\.\d((,| and) \d\.\d)*/gi,
  /\b(part 4|ACK2|n[1-9]|p99|2P-Set|libp2p|S3|EC2)/g,
  /\bHTTP\/(?:1\.1|2)(?!\d)/g,
  /\{s:\d\}/g,
  /2E − \(n − 1\)/g,
  /m \/ \(n − 1\) − 1\b/g,
  /\(1 − K\/\((N−1|n − 1)\)\)\^[NR]/g,
  /\bn − 1\b/g,
  /1 \+ b·d·log_b L/g,
  /4·⌈log₁₀\(n \+ 1\)⌉/g,
  /4·log₁₀ n/g,
  /e\/\(e − 1\)/g,
  /ln 10\b/g,
]

it('a quoted number matches only the whole number', () => {
  const texts = ['500', '25', '0.5', '5.5', '5,000', '5_000', '5e3', 'n5', 'about 5.', 'f(5, 6)']
  expect(texts.filter((text) => containsQuote(text, '5'))).toEqual(['about 5.', 'f(5, 6)'])
})

type Entry = { id: string; text: string; sources?: readonly { text: string }[] }

const answers: Entry[] = loadInterviewQuestions(root, track).map((question) => ({
  ...question,
  text: joinQuestionText(question),
}))
const glossaryAndMistakes: Entry[] = [
  ...loadConcepts(root, track).map(({ term, text }) => ({ id: term, text })),
  ...loadKeyMistakes(root, track).map(({ slug, whyItMatters }) => ({ id: slug, text: whyItMatters })),
]

describe.each([
  ['interview answers', answers, listInterviewClaims()],
  ['the glossary and key mistakes', glossaryAndMistakes, glossaryAndMistakeClaims],
])('numbers in %s', (_, entries, claims) => {
  it('are claimed only for entries that exist', () => {
    expect(entries.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(claims)))
  })

  it.each(entries)('are computed or cited in $id', ({ id, text, sources = [] }) => {
    const own = claims[id] ?? []
    const expected = own.flatMap((entry) => listQuantities(typeof entry === 'string' ? entry : entry.claim))
    const stated: string[] = []
    // A number in words needs no claim, so it counts only where one is expected.
    for (const number of listQuantities(text))
      if (hasDigits(number) || number === expected[stated.length]) stated.push(number)
    expect(stated, failureHint).toEqual(expected)
    for (const { claim, source } of own.filter((entry) => typeof entry !== 'string'))
      expect(sources.map(({ text }) => text).join('\n'), claim).toMatch(source)
  })
})

describe("numbers in a compared program's description appear in its source", async () => {
  const contenders = (await loadComparisons(root)).flatMap(({ contenders }) => contenders)

  it.each(contenders.map(({ name, description, program }) => [name, description, program]))(
    '%s: %s',
    (_, description, program) => {
      const source = readFileSync(join(root, program), 'utf8')
      const numbers = description.replace('5×5 grid', '').match(/\bn?\d+(?:\.\d+)?/g) ?? []
      expect(numbers.filter((number) => !containsQuote(source, number))).toEqual([])
    },
  )
})

const failureHint = "Compute or cite each number, in the text's order, in test/course/study/numbers.test.ts"

function listQuantities(text: string): string[] {
  return listNumbers(
    ignoredPatterns.reduce((rest, pattern) => rest.replace(pattern, '…'), text.replace(/\s+/g, ' ')),
  )
}

function spellNumber(number: number): string {
  return ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'][number] ?? String(number)
}
