import { attack, type Challenge, notMet } from '#challenges'
import { type Exchange, fail, type Run, step, sum } from '#checks'
import { getStoreHistory } from '#stores'

const { send, wait, restart } = attack
const read = { type: 'read' }
const addTen = { type: 'add', delta: 10 }
const addThree = { type: 'add', delta: 3 }

export const challenges: Challenge[] = [
  {
    slug: 'reused-identity',
    goal: 'Make the cluster lose an add, although no crash destroys its only copy.',
    cluster: 3,
    requests: [addTen, addThree, read],
    faults: { restart: 1, partition: 1 },
    evaluate: losesAdd,
    hint: 'A restarted node counts from zero under its old name, until gossip reminds it. No time passes while the clock is paused.',
    lesson:
      'The node reused its ID with a fresh count, so a merge took its new entry for a copy of the old one. Riak lost writes this way. Give each incarnation its own ID.',
    source: { title: "Riak's issue 679", url: 'https://github.com/basho/riak_kv/issues/679' },
    attacks: () => [[send('n1', addTen), wait(2000), restart('n1'), send('n1', addThree)]],
  },
]

function losesAdd(run: Run) {
  const adds = run.exchanges('add')
  const sumDeltas = (some: Exchange[]) => sum(some.map(({ request }) => Number(request.delta)))
  const readAt = (node: string, eventId?: number) =>
    Number(getStoreHistory(run).entryAt(node, 'sum', eventId)?.value ?? 0)
  const total = sumDeltas(adds)
  const node = run.nodes.find((other) => readAt(other) < total)
  if (node === undefined) return notMet(`No add was lost. They total ${total}.`)
  const summary = `The adds total ${total}, but ${node} reads ${readAt(node)}.`
  for (const outage of run.events('crash')) {
    // Every delta is positive, so a peer that reads the sum so far has all of those adds.
    const earlier = sumDeltas(adds.filter(({ arrival }) => arrival.id < outage.id))
    if (!run.nodes.some((peer) => peer !== outage.node && readAt(peer, outage.id) === earlier))
      return notMet(
        `${summary} That doesn't count, because no other node had all the adds when ${outage.node} crashed.`,
      )
  }
  return fail({
    reason: 'wrong-total',
    message: summary,
    nodes: [node],
    steps: [step.missing(run.endsAt, summary, { node })],
  })
}
