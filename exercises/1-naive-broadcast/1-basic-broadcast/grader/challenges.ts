import { attack, type Challenge, leavesGap, notMet } from '#challenges'
import { fail, format, type Run, step } from '#checks'
import { lineTopology, rectangularGridTopology, ringTopology } from '#scenarios'
import { getContentKey, type SentMessage } from '#trace'

const { send, wait, drop } = attack
const broadcast = { type: 'broadcast' }
const read = { type: 'read' }
const joinEnds = { type: 'topology', topology: ringTopology(3) }

export const challenges: Challenge[] = [
  {
    slug: 'one-left-out',
    title: 'One node is left out',
    goal: 'Make exactly one node miss a value for good.',
    cluster: rectangularGridTopology(6, 3),
    requests: [broadcast],
    faults: { drop: 3 },
    evaluate: leavesGap(({ missing }) => missing.length > 1 && 'the goal is exactly one node'),
    hint: 'A node can get a copy from each of its neighbors. Which nodes have the fewest neighbors?',
    lesson:
      "A flood's spare copies hide most losses, but nothing replaces the last one. " +
      'Task 1.3 keeps gossiping, so a later round repairs any loss.',
    attacks: (nodes) =>
      nodes.slice(1).map((victim) => [send('n1', broadcast), drop(victim), drop(victim), drop(victim)]),
  },
  {
    slug: 'no-dedup',
    title: 'A flood that never stops',
    program: 'mistakes/no-dedup.ts',
    goal: 'Make the nodes keep sending messages long after the last request.',
    note: 'The topology request on offer links all three nodes to each other.',
    cluster: lineTopology(3),
    requests: [broadcast, read, joinEnds],
    faults: {},
    evaluate: keepsSending,
    hint: "On a line, a value stops at the ends. A topology request changes a node's neighbors.",
    lesson:
      'The program forwards every copy, even of a value that it has seen, so a value circles a cycle forever.',
    attacks: () => [[send('n1', joinEnds), send('n3', joinEnds), wait(1000), send('n1', broadcast)]],
    fixes: [
      {
        advice: 'Deduplicate: forward a value only the first time that the node sees it.',
        program: 'repairs/no-dedup.ts',
      },
    ],
  },
]

function keepsSending(run: Run) {
  const last = run.messages().at(-1)
  if (last === undefined || last.event.at < run.endsAt - 1000)
    return notMet(`The traffic stopped after ${format.count(run.messages().length, 'message')}.`)
  const broadcastCount = format.count(run.requests('broadcast').length, 'broadcast')
  const messageCount = format.count(run.messages().length, 'message')
  return fail({
    reason: 'message-storm',
    message: `${broadcastCount} caused ${messageCount}, and the nodes are still sending.`,
    at: last.event.at,
    steps: explainCycle(run, last),
  })
}

/** Follows the chain of messages that led to `last`, until a node repeats one of them. */
function explainCycle(run: Run, last: SentMessage) {
  const chain: SentMessage[] = []
  for (let sent: SentMessage | undefined = last; sent; sent = run.triggerOf(sent).message) chain.push(sent)
  chain.reverse()
  const contents = chain.map(({ event: { src, dest, body } }) => `${src} ${dest} ${getContentKey(body)}`)
  const index = contents.findIndex((content, position) => contents.indexOf(content) < position)
  const repeat = chain[index]?.event
  if (repeat === undefined) return [step.sent(last)]
  const request = run.requests().find(({ sent }) => sent === chain[0])
  return [
    request && step.requested(request),
    ...chain.slice(request ? 1 : 0, index).map((sent) => step.sent(sent)),
    step.cause(step.event(repeat, `${repeat.src} sent ${repeat.dest} the same message again.`)),
  ]
}
