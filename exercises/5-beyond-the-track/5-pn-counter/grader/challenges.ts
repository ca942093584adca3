import { attack, type Challenge, notMet } from '#challenges'
import { type Exchange, fail, type Run, step } from '#checks'
import { getStoreHistory, sumDeltas } from '#stores'
import type { EventOf } from '#trace'
import { getChanges } from './checks.ts'

const { send, wait, restart } = attack
const read = { type: 'read' }
const addTen = { type: 'add', delta: 10 }
const addThree = { type: 'add', delta: 3 }

export const challenges: Challenge[] = [
  {
    slug: 'reused-identity',
    title: 'A restart loses an add',
    // Task 5.5 has no crashes, so its solution has this flaw.
    program: 'solution.ts',
    goal: 'Make the cluster lose an add, although no crash destroys its only copy.',
    note: 'Each node counts its adds under its own ID, and restarts with empty memory.',
    cluster: 3,
    requests: [addTen, addThree, read],
    faults: { restart: 1, partition: 2 },
    evaluate: losesAdd,
    hint:
      'A restarted node counts from zero under its old name, until gossip reminds it. ' +
      'While the clock is paused, an action takes only 1 ms.',
    lesson:
      'The node reused its ID with a fresh count, so merges kept only one of its two counts. Riak lost writes this way.',
    source: { title: "Riak's issue 679", url: 'https://github.com/basho/riak_kv/issues/679' },
    attacks: () => [[send('n1', addTen), wait(2000), restart('n1'), send('n1', addThree)]],
    fixes: [
      {
        advice: 'Give each incarnation its own random ID, which adds an entry to the state for good.',
        program: 'repairs/reused-identity.ts',
      },
      {
        advice:
          "Or keep new adds out of the node's entry, but in its reads, " +
          'until every peer has sent its state in reply to this incarnation. ' +
          'Other gossip may predate the restart. ' +
          'One absent peer then keeps those adds from spreading.',
        program: 'repairs/reused-identity.hold-back.ts',
      },
    ],
  },
]

function losesAdd(run: Run) {
  const adds = run.exchanges('add')
  const readAt = (node: string) => Number(getStoreHistory(run).entryAt(node, 'sum')?.value ?? 0)
  const total = sumDeltas(adds)
  const node = run.nodes.find((other) => readAt(other) < total)
  if (node === undefined) return notMet(`No add was lost. They total ${total}.`)
  const summary = `The adds total ${total}, but ${node} reads ${readAt(node)}.`
  for (const outage of run.events('crash')) {
    const destroyed = adds.filter(
      (add) => add.node === outage.node && add.arrival.id < outage.id && !wasReplicated(run, add, outage.id),
    )
    if (total - readAt(node) <= sumDeltas(destroyed))
      return notMet(
        `${summary} That doesn't count, because ${outage.node} crashed with the only copy of an add.`,
      )
  }
  return fail({
    reason: 'wrong-total',
    message: summary,
    nodes: [node],
    at: run.endsAt,
    steps: run
      .events('crash')
      .map((crash) => explainRecount(run, crash))
      .find(Boolean) ?? [
      ...adds.slice(-4).map(({ operation }) => step.requested(operation)),
      step.missing(run.endsAt, summary, { node }),
    ],
  })
}

/** Whether a message that the node sent between the add and its crash changed another node's count. */
function wasReplicated(run: Run, add: Exchange, crashId: number): boolean {
  return run.events('learn').some((learn) => {
    const { arrival } = run.triggerOf(learn)
    const sent = arrival && run.index.sent[arrival.message]?.event
    return sent?.src === add.node && sent.id > add.arrival.id && sent.id < crashId
  })
}

/** An add that a restarted node took before it had heard from any peer that knew its earlier count. */
function explainRecount(run: Run, { node, id: crashId }: EventOf<'crash'>) {
  const own = run.exchanges('add').filter((add) => add.node === node)
  const earlier = own.findLast((add) => wasReplicated(run, add, crashId))
  const later = own.find(({ arrival }) => arrival.id > crashId)
  if (!earlier || !later) return undefined
  const mayCarryAdd = traceAdd(run, earlier, crashId)
  const heard = run
    .events('deliver')
    .filter(({ id, src, dest }) => id > crashId && dest === node && run.nodes.includes(src))
  const reminder = heard.find(mayCarryAdd)
  if (!reminder || reminder.id < later.arrival.id) return undefined
  // The first message from the last peer that the node heard from before the reminder.
  const stale = heard.findLast(
    (delivery) => delivery.id < reminder.id && heard.find(({ src }) => src === delivery.src) === delivery,
  )
  const oldAdd = `add of ${earlier.request.delta}`
  const describeAdd = ({ operation: { client, sent }, request }: Exchange, detail = '') =>
    step.event(sent.event, `${client} added ${request.delta} at ${node}${detail}.`)
  return [
    describeAdd(earlier),
    step.cause(describeAdd(later, `, which had forgotten its ${oldAdd}`)),
    stale && step.event(stale, `${stale.src} sent this message before it had counted the ${oldAdd}.`),
    step.received(run.messageOf(reminder)),
  ]
}

/** Returns whether a message's sender could have counted the add. Programs encode counts freely, so this follows reads. */
function traceAdd(run: Run, { node: origin, arrival }: Exchange, crashId: number) {
  const countedAt = new Map([[origin, arrival.id]])
  const mayCarryAdd = (delivery: EventOf<'deliver'>) => {
    const { src, id } = run.messageOf(delivery).event
    return id > (countedAt.get(src) ?? Infinity) && (src !== origin || id < crashId)
  }
  for (const { node, trigger } of getChanges(run))
    if (trigger.arrival && !countedAt.has(node) && mayCarryAdd(trigger.arrival))
      countedAt.set(node, trigger.arrival.id)
  return mayCarryAdd
}
