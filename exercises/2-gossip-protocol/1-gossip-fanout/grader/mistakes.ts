import { cite, format, type Mistake, sum } from '#checks'
import { fixedPeers, noDedup, sendsToSelf } from '#mistakes'
import { chiSquareTail, pearsonChiSquare } from '#statistics'
import { countPeerSelections, getWaves, isValidWave, type Wave } from './checks.ts'

const biased = ['biased-peers', 'biased-pairs']

/** The smallest samples that count as evidence. A smaller one, such as a shrunk run, could fit by coincidence. */
const minSample = { shortWaves: 20, forwards: 2000 }

export const mistakes: Mistake[] = [
  {
    slug: 'fanout-exceeds-peers',
    title: 'Crash when the fanout exceeds the peer count',
    cause:
      'The node probably tries to select `fanout` peers, even when fewer are available. ' +
      'It may pick from an empty array, or loop forever looking for another distinct peer.',
    fix: 'Select min(fanout, number of candidates) peers. For example, shuffle the candidates and take that many.',
    explainsCrashes: true,
    /** The program failed on a value for which it had too few peers, after relaying another one correctly. */
    *evidence(run) {
      const { end } = run.trace
      if (end.kind !== 'threw' && end.kind !== 'stuck' && end.kind !== 'out-of-memory') return
      const lastReceipt = run.events('deliver').findLast(({ dest }) => dest === end.node)
      const wave = getWaves(run).find(({ receipt }) => receipt === lastReceipt)
      const hasRelayed = getWaves(run).some((other) => other.from && other !== wave && isValidWave(other))
      if (!wave || wave.size === wave.fanout || !hasRelayed) return
      const { node, value, receipt, fanout, size } = wave
      const eligiblePeers = format.count(size, 'eligible peer')
      const text =
        `The program failed after ${node} received ${format.value(value)} at ${format.time(receipt.at)} ` +
        `with fanout ${fanout} and ${eligiblePeers}.`
      yield cite([receipt], text)
    },
  },
  noDedup,
  { ...sendsToSelf, reasons: ['sent-to-self'] },
  {
    slug: 'samples-with-replacement',
    title: 'A value is sent to the same peer twice',
    cause:
      'Usually a picked peer stays in the candidate list, or is listed twice, so it can come up again. ' +
      'With fanout 2, the value is then sent to only one node.',
    fix:
      'Check that you sample without replacement: ' +
      'shuffle a copy of the list and take the first peers, or remove each pick from the copy.',
    reasons: ['duplicate-target'],
    *evidence(run) {
      for (const { node, value, sends, targets } of getWaves(run))
        if (new Set(targets).size < targets.length)
          yield cite(sends, `${node} forwarded ${format.value(value)} to ${format.list(targets, 8)}.`)
    },
    /** More sends than the fanout suggest that nodes forward values twice instead. */
    isRefutedBy: (run) => getWaves(run).some(({ sends, fanout }) => sends.length > fanout),
  },
  {
    slug: 'excludes-sender-after-sampling',
    title: 'Relayed values sometimes go to one peer too few',
    cause:
      'The node may sample from all its peers and only then skip the sender, or pick an index past the end of its list.',
    fix: 'Check that you exclude the sender before sampling, and pick only from the peers that remain.',
    reasons: ['too-few-targets'],
    /** Relayed waves are one peer short about as often as the source would be sampled. All other waves are valid. */
    *evidence(run) {
      const peers = run.nodes.length - 1
      const relayed = getWaves(run).filter(({ from }) => from !== undefined)
      const short = getWaves(run).filter((wave) => !isValidWave(wave))
      const isOneShort = (wave: Wave) => wave.from && isValidWave({ ...wave, size: wave.size - 1 })
      if (short.length < minSample.shortWaves || !short.every(isOneShort)) return
      // If the fanout covers all peers, removing the source still leaves a complete wave.
      const expected = sum(relayed.map(({ fanout }) => (fanout < peers ? fanout / peers : 0)))
      if (Math.abs(short.length - expected) > expected / 3) return
      for (const { node, value, from, receipt, sends, fanout } of short) {
        const peerCount = format.count(sends.length, 'peer')
        const shortCount = format.number(short.length)
        const relayedValues = format.count(relayed.length, 'value')
        const text =
          `${node} forwarded ${format.value(value)} from ${from} to ${peerCount}, despite fanout ${fanout}. ` +
          `Nodes picked one peer too few for ${shortCount} of ${relayedValues} from peers, ` +
          'but never for a value from a client.'
        yield cite([receipt, ...sends], text)
      }
    },
  },
  {
    ...fixedPeers,
    reasons: biased,
    /** The counts in the report must all be about one node. */
    *evidence(run, finding) {
      const node = finding?.reason === 'biased-peers' ? finding.steps[0]?.node : undefined
      for (const evidence of fixedPeers.evidence(run, finding))
        if (evidence.events.every((event) => node === undefined || ('src' in event && event.src === node)))
          yield evidence
    },
  },
  {
    slug: 'biased-shuffle',
    title: 'Biased sampling',
    cause:
      "The draw isn't fair: nodes pick some array positions more often than others. " +
      'Common causes are sorting with a random comparator, ' +
      'a shuffle that swaps each element with any index (or never with itself), ' +
      'and rounding a random number to the nearest index, which halves the probability of the first and last index.',
    fix:
      'Check that a random index rounds down, and that a shuffle swaps each element with itself or one not yet visited. ' +
      'Sorting with a random comparator is biased.',
    reasons: biased,
    /** Every peer gets selected, but a χ² test shows that some positions in the candidate list are favored. */
    *evidence(run) {
      if (countPeerSelections(run).some(({ counts }) => counts.includes(0))) return
      const relayed = getWaves(run).filter(({ from }) => from !== undefined)
      const picks = relayed.flatMap(({ targets, candidates }) => targets.map((to) => candidates.indexOf(to)))
      const counts = run.nodes.slice(2).map((_, position) => picks.filter((pick) => pick === position).length)
      if (sum(counts) < minSample.forwards) return
      const mean = sum(counts) / counts.length
      const expected = counts.map(() => mean)
      if (chiSquareTail(pearsonChiSquare(counts, expected), counts.length - 1) > 1e-6) return
      const describe = (count: number) => {
        const position = counts.indexOf(count) + 1
        return `${format.number(count)} for position ${position}`
      }
      const total = format.number(sum(counts))
      const fairShare = format.number(Math.round(mean))
      const fewest = describe(Math.min(...counts))
      const most = describe(Math.max(...counts))
      const text =
        `With ${total} messages, ` +
        `each of the ${counts.length} positions in the peer list should be picked about ${fairShare} times. ` +
        `The counts ranged from ${fewest} to ${most}.`
      for (const { sends } of relayed) yield cite(sends, text)
    },
  },
]
