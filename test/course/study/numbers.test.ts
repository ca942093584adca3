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
import { joinQuestionText } from '../../support/question-text.ts'
import { containsQuote, matchQuote } from '../../support/quotes.ts'

const root = findPackageRoot()
const track = loadTrack(root)
const toPlainText = (text: string) =>
  text
    .replace(/\]\([^)]*\)/g, ']')
    .replace(/`[^`]*`/g, '…')
    .split(/\s+/)
    .join(' ')

/**
 * Quotes from the study material, with … for inline code. Each number is computed here or cited from a source.
 * test/cli/interview-commands.slow.test.ts runs the commands that the answers give.
 */
type Claims = {
  computed: string[]
  cited: [sentence: string, source: RegExp][]
}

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

function computeClaims(): string[] {
  const [k25, k100, k1000, k10000] = [25, 100, 1000, 10_000].map((nodes) => solveOnce(nodes).minFanout)
  const lowTarget = solveOnce(1000, 0.7)
  const fiveRounds = solveForever(5)
  const [needed, bound] = [fiveRounds.deliveryAt(3).messages, fiveRounds.deliveryAt(15).messages]
  const [fanout2, fanout3] = [formatReach(2, false), formatReach(3, false)]
  const [fanout2NoEcho, fanout3NoEcho] = [formatReach(2, true), formatReach(3, true)]
  const [push, pull, pushPull] = (['push', 'pull', 'push-pull'] as const).map((mode) =>
    computeExpectedRounds(1000, mode).toFixed(2),
  )
  return [
    `With 25 nodes, flooding one value takes ${countFloodMessages(25, 24)} messages in a line, ${countFloodMessages(25, 40)} in a 5×5 grid and ${countFloodMessages(25, countMeshLinks(25))} in a full mesh`,
    `which is ${countFloodMessages(25, countMeshLinks(25)) / 24} times as many in a full mesh of 25 nodes (${countFloodMessages(25, countMeshLinks(25))} versus 24)`,
    `one request becomes ${3 ** 3} calls`,
    `fanout is ${k25} for 25 nodes, ${k100} for 100, ${k1000} for 1,000 and ${k10000} for 10,000`,
    `with a fanout of 8 instead of ${k1000}, only ${formatPercent(lowTarget.deliveryAt(8).reach.pAll)} of runs reach all 1,000 nodes`,
    `For c = ${(-Math.log(-Math.log(0.99))).toFixed(1)}, this probability is 0.99`,
    `raises the fanout by only ln 10 ≈ ${Math.LN10.toFixed(1)}`,
    `each sender reaches ${1 - 0.1}·K`,
    `gives ${k1000}, and with … it rises to ${Math.ceil((Math.log(1000) - Math.log(-Math.log(0.99))) / 0.9)}`,
    `gives ${countRounds(25, 3)} rounds, and … gives ${countRounds(1000, 3)} rounds`,
    `K = ${fiveRounds.minFanout} informs all 25 nodes in 5 rounds in ${formatPercent(fiveRounds.deliveryAt(3).reach.pAll)} of runs`,
    `the formula's answer of ${findSingleSenderFanout({ nodes: 25, rounds: 5 }, 0.99)} for comparison`,
    `${spellNumber(Math.round(bound / needed))} times the traffic: ${Math.round(bound).toLocaleString('en-US')} messages on average, against ${Math.round(needed)}`,
    `Missing at least one of the ${25 - 1} peers is up to ${25 - 1} times`,
    `Synchronous rounds with K = ${solveForever(7).minFanout} inform all 25 nodes within 7 rounds in ${formatPercent(solveForever(7).deliveryAt(2).reach.pAll)} of runs`,
    `With 25 nodes, a value reaches ${fanout2[0]} of them on average, but reaches all of them in only ${fanout2[1]} of runs`,
    `With three peers, the numbers are ${fanout3[0]} and ${fanout3[1]}`,
    // The grader for 2.1 checks 2,000 broadcasts against these values.
    `exclude the sender, the numbers are ${fanout2NoEcho[0]} and ${fanout2NoEcho[1]} with two peers. With three, they are ${fanout3NoEcho[0]} and ${fanout3NoEcho[1]}`,
    `informing 1,000 nodes takes ${push} rounds with push, ${pull} with pull and ${pushPull} with both`,
    `For a million leaves, d = 3 and b = 16, that's about ${Math.round(merkleHashes / 10) * 10} hashes`,
    `e/(e − 1) ≈ ${detectionPeriods.toFixed(2)} periods`,
    `With a 1 s period, about ${Math.floor(10 - detectionPeriods)} s`,
    `which is ${4 * Math.log10(1000)} s for 1,000 nodes`,
    `reached after 8 · ln 10 ≈ ${(8 * Math.LN10).toFixed(1)} mean intervals`,
    `It takes about ${Math.round(8 * Math.LN10)} s`,
    `φ = 8 would mean one false alarm in 10⁸ heartbeats`,
    `A binary tree of 100 nodes is ${spellNumber(Math.floor(Math.log2(100)))} edges deep`,
  ]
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

const claims: Claims = {
  computed: [...computeClaims(), ...computeMembershipClaims(10_000)],
  cited: [
    ['changed from 0 to 5 in version 4.0', /KIP-1030/],
    [
      'Through version 5.0, it does: gossip carries tokens and the schema version. The alpha of 6.0',
      /CEP-21/,
    ],
    ['Gossip Glomers exercises run 25 nodes at 100 operations per second, with 100 ms per hop', /Glomers/],
    [
      'Exercise 3d allows 30 messages per operation, a median latency of 400 ms and a maximum latency of 600 ms',
      /exercise 3d/,
    ],
    ['20 messages, 1 s and 2 s in exercise 3e', /exercise 3e/],
    ['gossips to 3 peers every 200 ms', /Consul: gossip parameters/],
    [
      'In the alpha of version 6.0, the sender may also contact a cluster metadata node as a fourth peer',
      /Gossiper/,
    ],
    ['after 4·⌈log₁₀(n + 1)⌉ transmissions', /memberlist/],
    ['memberlist waits at least 4·log₁₀ n periods', /memberlist/],
    ['never more than 2n − 1 periods apart', /SWIM/],
    ['a default threshold of 8', /FailureDetector/],
    ['version 2.2 recommends 10 or 12 on Amazon EC2', /DataStax: failure detection/],
    ['about 6 links per node by default', /gossipsub/],
    ["Kingsbury's 2013 tests, Riak with last-write-wins lost 30–70% of writes", /Kingsbury/],
    ['Riak has supported dotted version vectors since version 2.0', /Riak: causal context/],
    ['N = 3, R = 2 and W = 2, a common choice in Dynamo', /DeCandia/],
    ['at most 5,000 Consul clients per pool', /Consul: operating at scale/],
  ],
}

/** Digits that need no verification: names, formulas, versions and the premises of questions. */
const ignoredPatterns = [
  /\btasks? \d\.\d((,| and) \d\.\d)*/gi,
  /\bpart 4\b/g,
  /\bACK2\b/g,
  /\bn[1-9]\b/g,
  /\bp99\b/g,
  /\bHTTP\/(?:1\.1|2)(?!\d)/g,
  /\{s:\d\}/g,
  /2P-Set/g,
  /2E − \(n − 1\)/g,
  /\bn − 1\b/g,
  /\(1 − K\/\(N−1\)\)\^[NR]/g,
  /\blibp2p\b/g,
  /1 \+ b·d·log_b L/g,
  /ln 10\b/g,
  /\bfanout of 2 sometimes reaches\b/g,
  /\bfanout of 1 or 2 is enough\b/g,
  /\bin round [12]\b/g,
  /from 25 to 1,000 nodes/g,
  /1 from "1", and \[1,2\] from \[12\]/g,
  /"All 25"/g,
  /95th percentile/g,
]

it('a quoted number matches only the whole number', () => {
  const texts = ['500', '25', '0.5', '5.5', '5,000', '5_000', '5e3', 'n5', 'about 5.', 'f(5, 6)']
  expect(texts.filter((text) => containsQuote(text, '5'))).toEqual(['about 5.', 'f(5, 6)'])
})

describe('numbers in interview answers', () => {
  const questions = loadInterviewQuestions(root, track).map((question) => ({
    text: toPlainText(joinQuestionText(question)),
    sources: question.sources,
  }))
  const findQuestions = (sentence: string) => questions.filter(({ text }) => containsQuote(text, sentence))

  it.each(claims.computed)('match the computed value: %s', (sentence) => {
    expect(findQuestions(sentence)).not.toEqual([])
  })

  it.each(claims.cited)('cite a source: %s', (sentence, source) => {
    const hasSource = findQuestions(sentence).map(({ sources }) =>
      sources.some(({ text }) => source.test(text)),
    )
    expect(hasSource).toEqual([true])
  })

  it('are all verified by this file', () => {
    const known = [...claims.computed, ...claims.cited.map(([sentence]) => sentence)]
    const texts = questions.map(({ text }) => text)
    expect(findUnverified(texts, known), failureHint).toEqual([])
  })
})

describe('numbers in the glossary and key mistakes', () => {
  const known = [
    // The entries cite sources for these.
    'every 200 ms on a local network',
    'limits a gossip packet to 1,400 bytes by default',
    'In July 2008, Amazon S3',
    'Bailis and Kingsbury, 2014',
    // These follow from the definitions.
    'If nodes resend in every round, a fanout of 1 is enough',
    'm / (n − 1) − 1, for m payload messages and n nodes. For a tree, the result is zero',
    'such as 1 and "1"',
    'with probability (1 − K/(n − 1))^R',
    'the 99th percentile is the smallest sample that at least 99% of the samples',
    'The 50th percentile is the median',
  ]
  const texts = [
    ...loadConcepts(root, track).map(({ text }) => toPlainText(text)),
    ...loadKeyMistakes(root, track).map(({ whyItMatters }) => toPlainText(whyItMatters)),
  ]

  it.each(known)('still include: %s', (sentence) => {
    expect(texts.filter((text) => containsQuote(text, sentence))).not.toEqual([])
  })

  it('are all listed in this file', () => {
    expect(findUnverified(texts, known), failureHint).toEqual([])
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

const failureHint = 'Unverified number. Compute it or cite its source in test/course/study/numbers.test.ts'

/** Returns an excerpt around the first unverified digit in each text. */
function findUnverified(texts: string[], known: readonly string[]): string[] {
  return texts.flatMap((text) => stripVerified(text, known).match(/.{0,50}\d.{0,50}/)?.[0] ?? [])
}

function stripVerified(text: string, sentences: readonly string[]): string {
  const stripped = [...sentences]
    .sort((a, b) => b.length - a.length)
    .reduce((rest, sentence) => rest.replaceAll(matchQuote(sentence), ' '), text)
  return ignoredPatterns.reduce((rest, pattern) => rest.replace(pattern, ' '), stripped)
}

function spellNumber(number: number): string {
  return ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'][number] ?? String(number)
}
