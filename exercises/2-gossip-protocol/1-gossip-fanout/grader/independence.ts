// A choice of peers can be even overall, and still depend on the value's sender or on an earlier choice.
import { fail, format, groupBy, maxBy, pairwise, type Run, step, sum } from '#checks'
import { describeOdds, describeReceipt, errorRates, getChoices, type Wave } from './checks.ts'
import { countBound } from './count-bound.ts'

const odds = describeOdds(errorRates.independence)

/** For each node, sender and eligible peer, how often the node picked that peer, and the uniform expectation. */
function countSelectionsBySender(run: Run) {
  return [...groupBy(getChoices(run), ({ node, from }) => `${node} ${from}`).values()].flatMap((waves) => {
    const { node, from, candidates } = waves[0]
    const counts = new Map<string, number>()
    for (const { targets } of waves) for (const peer of targets) counts.set(peer, (counts.get(peer) ?? 0) + 1)
    const expected = sum(waves.map(({ size }) => size)) / candidates.length
    // Places count from the sender, or from the node itself if the sender is a client.
    const start = run.nodes.indexOf(from ?? node)
    const ring = [...run.nodes.slice(start), ...run.nodes.slice(0, start)].filter((peer) =>
      candidates.includes(peer),
    )
    return ring.map((peer, index) => ({
      waves,
      node,
      from,
      peer,
      place: index + 1,
      count: counts.get(peer) ?? 0,
      expected,
    }))
  })
}

type Cell = ReturnType<typeof countSelectionsBySender>[number]

/**
 * One cell has too few picks to show a mild bias, so cells with the same description are pooled. A pool has at most one
 * cell of each node and sender, which makes each wave one trial.
 */
const poolings: ((cell: Cell) => string)[] = [
  ({ from, place }) =>
    from === undefined
      ? `For values from clients, nodes picked the peer that is ${place} after themselves in the list`
      : `Nodes picked the peer that is ${place} after the value's sender in the list`,
  ({ from = 'clients', peer }) => `For values from ${from}, nodes picked ${peer}`,
  ({ from = 'clients', node, peer }) => `For values from ${from}, ${node} picked ${peer}`,
]

/** Catches, for example, replacing a pick of the sender with the next peer, which doubles that peer's probability. */
export function* selectsUniformlyForEachSender(run: Run) {
  const cells = countSelectionsBySender(run)
  // A union bound. The poolings have at most 2n, n² and n(n − 1)² pools.
  const ratePerPool = errorRates.independence / run.nodes.length ** 3
  for (const describe of poolings) {
    const pools = Array.from(groupBy(cells, describe), ([text, pooled]) => {
      const count = sum(pooled.map(({ count }) => count))
      const expected = sum(pooled.map(({ expected }) => expected))
      return { text, pooled, count, expected, probability: countBound(count, expected) }
    })
    const worst = maxBy(pools, ({ probability }) => -probability)
    if (!worst || worst.probability > ratePerPool) continue
    const { text, pooled, count, expected } = worst
    const [example] = pooled.flatMap(({ waves, peer }) =>
      waves.filter(({ targets }) => targets.includes(peer) === count > expected),
    )
    yield fail({
      reason: 'biased-by-sender',
      message: `${text} ${formatCounts(count, expected)} ${odds}`,
      expected,
      actual: count,
      steps: example ? [describeReceipt(example), describeChoice(example)] : [],
    })
  }
}

/** Catches reusing a sample for several values, and seeding every node's generator alike. */
export function* selectsIndependently(run: Run) {
  const turns = new Map<string, number>()
  const takeTurn = ({ node }: Wave) => turns.set(node, (turns.get(node) ?? 0) + 1).get(node)
  const patterns = [
    {
      reason: 'reused-peers',
      text: 'Nodes reused the first peer that they had picked for their previous value',
      sequences: groupBy(getChoices(run), ({ node }) => node),
      predict: ({ targets }: Wave) => targets[0],
    },
    {
      reason: 'lockstep',
      text: 'The nodes seem to draw the same random numbers. After equally many draws, two nodes picked the same position in their lists',
      sequences: groupBy(getChoices(run), takeTurn),
      predict: ({ candidates, targets: [first = ''] }: Wave, next: Wave) =>
        next.candidates[candidates.indexOf(first)],
    },
  ]
  for (const { reason, text, sequences, predict } of patterns) {
    const matches: Wave[][] = []
    let expected = 0
    for (const waves of sequences.values())
      for (const [earlier, wave] of pairwise(waves)) {
        const peer = predict(earlier, wave) ?? ''
        if (wave.candidates.includes(peer)) expected += wave.size / wave.candidates.length
        if (wave.targets.includes(peer)) matches.push([earlier, wave])
      }
    const count = matches.length
    // Too few matches are allowed, so that a node may deal its targets from a shuffled list.
    if (count <= expected || countBound(count, expected) > errorRates.independence / patterns.length) continue
    yield fail({
      reason,
      message: `${text} ${formatCounts(count, expected)} ${odds}`,
      expected,
      actual: count,
      steps: matches[0]?.map(describeChoice) ?? [],
    })
  }
}

const formatCounts = (count: number, expected: number) =>
  `${format.times(count)}, instead of about ${format.number(Math.round(expected))}.`

const describeChoice = ({ node, value, targets, sends: [first] }: Wave) =>
  first &&
  step.event(first.event, `${node} forwarded ${format.value(value)} to ${format.list(targets)}.`, value)
