import { attack, type Challenge, notMet } from '#challenges'
import { fail, format, type Run } from '#checks'
import { getStoreHistory } from '#stores'
import { explainMissing } from './explain.ts'
import { listWinners } from './model.ts'

const { send } = attack
/** Two of these don't fit in one packet. */
const writeLong = (key: string) => ({ type: 'write', key, value: `${'.'.repeat(700)}${key}` })
const longX = writeLong('x')
const longY = writeLong('y')
const shortZ = { type: 'write', key: 'z' }

export const challenges: Challenge[] = [
  {
    slug: 'skipped-entry',
    title: 'A write falls into a gap',
    program: 'mistakes/skips-large-entry.ts',
    goal: 'Make a node miss an acknowledged write for good.',
    note: 'The long values of x and y each fill more than half a packet.',
    cluster: 3,
    requests: [longX, longY, shortZ],
    faults: { partition: 1 },
    evaluate: missesWrite,
    hint: "What does buildDelta do after an entry that doesn't fit, and what does the receiver's digest say afterward?",
    lesson:
      "A smaller, later entry took the place of one that didn't fit. " +
      "The receiver's version then covered both, so it never asked for the skipped one.",
    source: {
      title: 'Efficient reconciliation and flow control for anti-entropy protocols',
      url: 'https://www.cs.cornell.edu/home/rvr/papers/flowgossip.pdf',
    },
    attacks: () => [[send('n1', longX), send('n1', longY), send('n1', shortZ)]],
    fixes: [
      {
        advice:
          "Once one of a writer's entries doesn't fit, leave out all of that writer's later entries too.",
        program: 'repairs/skipped-entry.ts',
      },
    ],
  },
]

function* missesWrite(run: Run) {
  const winners = listWinners(run, run.endsAt)
  for (const write of winners) {
    const nodes = run.liveNodes.filter(
      (node) => getStoreHistory(run).entryAt(node, write.key)?.entryId !== write.entryId,
    )
    const [node] = nodes
    if (node === undefined) continue
    yield fail({
      reason: 'not-converged',
      message: `${write.node} acknowledged a write to ${format.value(write.key)}, which is still missing on ${format.list(nodes)}.`,
      value: write.entryId,
      nodes,
      at: run.endsAt,
      steps: explainMissing(run, { write, node, deadline: run.endsAt }),
    })
  }
  yield notMet(
    winners.length === 0 ? 'No write was acknowledged.' : 'Every live node has the latest write to each key.',
  )
}
