import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { loadConcepts } from '../../../../lib/course/track/study/concepts.ts'
import { loadInterviewQuestions } from '../../../../lib/course/track/study/interview.ts'
import { loadKeyMistakes } from '../../../../lib/course/track/study/key-mistakes.ts'
import { readTaskText } from '../../../../lib/course/track/task-text.ts'
import { loadComparisons } from '../../../../lib/demos/compare/load.ts'
import { computeExpectedRounds } from '../../../../lib/theory/expected-rounds.ts'
import { computeReachDistribution } from '../../../../lib/theory/forward-once.ts'
import { findSingleSenderFanout } from '../../../../lib/theory/independent-fanout.ts'
import { findMinFanout } from '../../../../lib/theory/minimum-fanout.ts'

const root = findPackageRoot()
const track = loadTrack(root)
const toPlainText = (text: string) =>
  text
    .replace(/\]\([^)]*\)/g, ']')
    .replace(/`[^`]*`/g, '`')
    .split(/\s+/)
    .join(' ')

/** Quotes from the study material. Each number is computed here, cited from a source, or a task's limit. */
type Claims = {
  computed: string[]
  cited: [sentence: string, source: RegExp][]
  limits: [sentence: string, task: string, limit: string][]
}

const solveOnce = (nodes: number) =>
  findMinFanout({ nodes, target: 0.99, model: 'once', rounds: 'inf', loss: 0, crashed: 0 })
const solveForever = (rounds: number) =>
  findMinFanout({ nodes: 25, target: 0.99, model: 'forever', rounds, loss: 0, crashed: 0 })
const formatPercent = (fraction: number, digits = 0) => `${(100 * fraction).toFixed(digits)} %`

/** Returns the mean reach and the probability of full reach for forward-once gossip on 25 nodes. */
function formatReach(fanout: number, excludesSource: boolean, digits: [number, number]): [string, string] {
  const reach = computeReachDistribution({ nodes: 25, fanout, excludesSource })
  const mean = reach.reduce((sum, p, nodes) => sum + p * nodes, 0)
  return [formatPercent(mean / 25, digits[0]), formatPercent(reach[25] ?? 0, digits[1])]
}

const countFloodMessages = (nodes: number, links: number) => 2 * links - (nodes - 1)
const countMeshLinks = (nodes: number) => (nodes * (nodes - 1)) / 2
const detectionPeriods = Math.E / (Math.E - 1)
const merkleHashes = 1 + 16 * 3 * (Math.log(1e6) / Math.log(16))

function computeClaims(): string[] {
  const [k25, k100, k1000, k10000] = [25, 100, 1000, 10_000].map((nodes) => solveOnce(nodes).minFanout)
  const lowTarget = findMinFanout({
    nodes: 1000,
    target: 0.7,
    model: 'once',
    rounds: 'inf',
    loss: 0,
    crashed: 0,
  })
  const fiveRounds = solveForever(5)
  const [fanout2, fanout3] = [formatReach(2, false, [1, 0]), formatReach(3, false, [1, 0])]
  const [fanout2NoEcho, fanout3NoEcho] = [formatReach(2, true, [2, 2]), formatReach(3, true, [2, 2])]
  const [push, pull, pushPull] = (['push', 'pull', 'push-pull'] as const).map((mode) =>
    computeExpectedRounds(1000, mode).toFixed(2),
  )
  return [
    // npx workbench grade 1.1, and npx workbench compare spreading
    `For a line of 25 nodes that is ${countFloodMessages(25, 24)}, for a 5×5 grid ${countFloodMessages(25, 40)}, for 25 nodes that all know each other ${countFloodMessages(25, countMeshLinks(25))}`,
    `which is ${countFloodMessages(25, countMeshLinks(25)) / 24} times as many where 25 nodes all know each other (${countFloodMessages(25, countMeshLinks(25))} against 24)`,
    `makes ${3 ** 3} calls out of one`,
    // npx workbench fanout --nodes … --model once --rounds inf --target 0.99
    `gives ${k25}, and for 100, 1,000 and 10,000 nodes it gives ${k100}, ${k1000} and ${k10000}`,
    `with 8 instead of ${k1000} a thousand nodes are all reached in ${formatPercent(lowTarget.deliveryAt(8).reach.pAll)} of runs`,
    `For c = ${(-Math.log(-Math.log(0.99))).toFixed(1)} that is 0.99`,
    `higher by ln 10 ≈ ${Math.LN10.toFixed(1)}`,
    // The same command with --loss 0.1
    `Each sender reaches ${1 - 0.1}·K`,
    // npx workbench fanout --nodes 25 --target 0.99 --rounds 5, and 7
    `K = ${fiveRounds.minFanout} informs all 25 nodes in 5 rounds with probability ${fiveRounds.deliveryAt(3).reach.pAll.toFixed(4)}`,
    `the formula's ${findSingleSenderFanout({ nodes: 25, rounds: 5 }, 0.99)} beside it`,
    `for "all ${25 - 1} others" its miss probability has to be counted up to ${25 - 1} times`,
    `periodic rounds with K = ${solveForever(7).minFanout} inform all 25 within 7 rounds with probability ${solveForever(7).deliveryAt(2).reach.pAll.toFixed(3)}`,
    // npx workbench fanout --nodes 25 --target 0.01 --rounds inf --model once
    `With 25 nodes such a wave reaches ${fanout2[0]} of the nodes on average, and all of them in ${fanout2[1]} of runs`,
    `with three peers it is ${fanout3[0]} and ${fanout3[1]}`,
    // The grader for 2.1 checks 2,000 broadcasts against these values.
    `as in task 2.1, gets ${fanout2NoEcho[0]} and ${fanout2NoEcho[1]}, or ${fanout3NoEcho[0]} and ${fanout3NoEcho[1]}`,
    // npx workbench simulate --nodes 1000 --fanout 1 --model push, pull and push-pull
    `For 1,000 nodes the expected number of rounds until all know is ${push} with push, ${pull} with pull and ${pushPull} with both`,
    `For d = 3 and a million leaves with 16 children that is at most some ${Math.round(merkleHashes / 10) * 10} hashes`,
    `e/(e − 1) ≈ ${detectionPeriods.toFixed(2)} periods`,
    `With a period of 1 s that leaves on average some ${Math.floor(10 - detectionPeriods)} s of the ten`,
    `which with 1,000 nodes is ${4 * Math.log10(1000)} s`,
    `reached after 8 · ln 10 ≈ ${(8 * Math.LN10).toFixed(1)} mean intervals`,
    `About ${Math.round(8 * Math.LN10)} s, by the formula above`,
    `φ = 8 would mean one false alarm in 10⁸ heartbeats`,
    `with two children 100 nodes are ${spellNumber(Math.floor(Math.log2(100)))} edges deep`,
  ]
}

const claims: Claims = {
  computed: computeClaims(),
  cited: [
    ['was 0 by default until version 4.0 made it 5', /KIP-1030/],
    ['Up to version 5.0 tokens and the schema version were told by gossip, too; from 6.0 on', /CEP-21/],
    ['Gossip Glomers (25 nodes, 100 ms a hop, 100 operations a second)', /Glomers/],
    ['30 messages per operation, 400 ms median and 600 ms maximum in challenge 3d', /challenge 3d/],
    ['20, 1 s and 2 s in 3e', /challenge 3e/],
    ['by default sends what is new to 3 nodes every 200 ms', /Consul: gossip parameters/],
    ['From version 6.0 on there may be a fourth', /Gossiper/],
    ['memberlist waits 4·log₁₀ n periods at least', /memberlist/],
    ['never more than 2n − 1 periods apart', /SWIM/],
    ['the default threshold of 8', /FailureDetector/],
    ["10 or 12 for Amazon's EC2 (documentation of version 2.2)", /DataStax: failure detection/],
    ['some 6 links a node by default', /gossipsub/],
    ["Kingsbury's tests of 2013 Riak with last-write-wins dropped 30 to 70 % of writes", /Kingsbury/],
    ['Riak has them since 2.0', /Riak: causal context/],
  ],
  limits: [
    ['within 5 s after the last write or heal', '4.5', '5 s after the last write'],
    [
      'three messages that name any one value',
      '1.5',
      'at most 3 forwards a second that go into it name the same value',
    ],
    ['and ten that name none', '1.5', 'and at most 10 name none'],
    ['allows a node ten in all once its clients are quiet', '1.5', 'more than 10 messages in any second'],
  ],
}

/** Digits that need no verification: names, formulas, versions and the premises of questions. */
const ignoredPatterns = [
  /\btasks? \d\.\d(, \d\.\d)*/g,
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
  /\bfanout of 2 is now and then 1\b/g,
  /\bfanout of 1 or 2 is enough\b/g,
  /\bin round [12]\b/g,
  /from 25 to 1,000 nodes/g,
  /1 from "1" and \[1,2\] from \[12\]/g,
  /"All 25"/g,
  /95th percentile/g,
]

describe('numbers in interview answers', () => {
  const questions = loadInterviewQuestions(root, track).map(
    ({ answer, weakAnswerMisses, followUp, sources }) => ({
      text: toPlainText(`${answer} ${weakAnswerMisses} ${followUp}`),
      sources,
    }),
  )
  const findQuestions = (sentence: string) => questions.filter(({ text }) => text.includes(sentence))

  it.each(claims.computed)('match the computed value: %s', (sentence) => {
    expect(findQuestions(sentence)).not.toEqual([])
  })

  it.each(claims.cited)('cite a source: %s', (sentence, source) => {
    const hasSource = findQuestions(sentence).map(({ sources }) =>
      sources.some(({ text }) => source.test(text)),
    )
    expect(hasSource).toEqual([true])
  })

  it.each(claims.limits)("match the task's limit: %s", (sentence, number, limit) => {
    expect(findQuestions(sentence)).toHaveLength(1)
    const task = track.tasks.find((task) => task.number === number)
    expect(task && readTaskText(task).split(/\s+/).join(' ')).toContain(limit)
  })

  it('are all verified by this file', () => {
    const known = [...claims.computed, ...[...claims.cited, ...claims.limits].map(([sentence]) => sentence)]
    const texts = questions.map(({ text }) => text)
    expect(findUnverified(texts, known), failureHint).toEqual([])
  })
})

describe('numbers in the glossary and key mistakes', () => {
  const known = [
    // The entries cite sources for these.
    'every 200 ms on a local network',
    'In July 2008 Amazon S3',
    'Bailis and Kingsbury, 2014',
    // These follow from the definitions.
    'Where nodes repeat in every round, 1 is enough',
    'divided by n − 1, less 1; for a tree that is 0',
    'such as 1 and "1"',
  ]
  const texts = [
    ...loadConcepts(root, track).map(({ text }) => toPlainText(text)),
    ...loadKeyMistakes(root, track).map(({ why }) => toPlainText(why)),
  ]

  it.each(known)('still include: %s', (sentence) => {
    expect(texts.filter((text) => text.includes(sentence))).not.toEqual([])
  })

  it('are all listed in this file', () => {
    expect(findUnverified(texts, known), failureHint).toEqual([])
  })
})

describe("numbers in a compared program's description appear in its source", async () => {
  const contenders = (await loadComparisons(root)).flatMap(({ contenders }) => contenders)

  it.each(contenders.map(({ name, what, program }) => [name, what, program]))(
    '%s: %s',
    (_, what, program) => {
      const source = readFileSync(join(root, program), 'utf8')
      const digits = what.replace('5×5 grid', '').match(/\bn?\d+\b/g) ?? []
      expect(digits.filter((digit) => !source.includes(digit))).toEqual([])
    },
  )
})

const failureHint =
  'Unverified number. Compute it or cite its source in test/course/track/study/numbers.test.ts'

/** Returns an excerpt around the first unverified digit in each text. */
function findUnverified(texts: string[], known: readonly string[]): string[] {
  return texts.flatMap((text) => stripVerified(text, known).match(/.{0,50}\d.{0,50}/)?.[0] ?? [])
}

function stripVerified(text: string, sentences: readonly string[]): string {
  const stripped = [...sentences]
    .sort((a, b) => b.length - a.length)
    .reduce((rest, sentence) => rest.replaceAll(sentence, ' '), text)
  return ignoredPatterns.reduce((rest, pattern) => rest.replace(pattern, ' '), stripped)
}

function spellNumber(number: number): string {
  return ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'][number] ?? String(number)
}
