import { attack, type Challenge, notMet } from '#challenges'
import { type Exchange, fail, failRequest, format, type Run, step } from '#checks'
import { describeArrival } from '#sets'
import type { EventOf, TraceEvent } from '#trace'

const { send, wait, partition } = attack
const read = { type: 'read' }
const add = { type: 'add', element: 'milk' }
const remove = { type: 'remove', element: 'milk' }

const minGapMs = 3000

export const challenges: Challenge[] = [
  {
    slug: 'late-tombstone',
    title: 'A tombstone cancels a later add',
    goal: 'Make a node hold "milk" after an add and then lose it, although that add came at least 3 s after the last remove.',
    cluster: 3,
    requests: [add, remove, read],
    faults: { partition: 1 },
    evaluate: losesLaterAdd,
    hint: "A tombstone beats every add, even a later one. What if a node hasn't heard of the tombstone yet?",
    lesson:
      "A 2P-Set's tombstone cancels every add of its element, even one that the remove never saw. " +
      'The OR-Set in task 5.3 tags each add, so a new one survives.',
    attacks: () => [
      [
        partition('n3'),
        send('n1', add),
        wait(1000),
        send('n1', remove),
        wait(4000),
        send('n3', add),
        wait(1000),
      ],
    ],
  },
  {
    slug: 'zombie',
    title: 'The deleted element returns',
    program: 'references/expiring-tombstones.ts',
    goal: 'Remove "milk", and make it come back on every node without adding it again.',
    cluster: 3,
    requests: [add, remove, read],
    faults: { partition: 1, skew: 1 },
    evaluate: resurrects,
    hint: 'This program purges a tombstone after 5 s. What if a replica is away for longer than that?',
    lesson:
      "Once the tombstone had expired, a stale replica's copy looked like a new add. Cassandra calls this a zombie.",
    source: {
      title: 'Tombstones in Cassandra',
      url: 'https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction/tombstones.html',
    },
    attacks: () => [[send('n1', add), wait(1000), partition('n3'), send('n1', remove), wait(7000)]],
    fixes: [
      {
        advice:
          'Keep every tombstone forever, which costs memory. ' +
          'No timeout is safe. ' +
          'In this task, neither is purging once every node has the tombstone, ' +
          'because a client can still add or merge the element later.',
        program: 'repairs/zombie.ts',
      },
    ],
  },
]

function* losesLaterAdd(run: Run) {
  const removal = run.exchanges('remove').at(-1)
  if (removal === undefined) {
    yield notMet('No remove was acknowledged.')
    return
  }
  for (const write of run
    .exchanges('add')
    .filter(({ at }) => at > removal.at)
    .toReversed()) {
    const loss = run.events('forget').find(({ node, at }) => node === write.node && at > write.at)
    const delay = format.time(write.at - removal.at)
    const isKept = !run.replicas.nodesMissing('milk').includes(write.node)
    if (loss === undefined)
      yield notMet(`${write.node} ${isKept ? 'kept' : 'never held'} "milk" after the last add.`)
    else if (write.at - removal.at < minGapMs)
      yield notMet(`${write.node} lost "milk", but the add came only ${delay} after the remove.`)
    else
      yield failRequest(write.operation, {
        reason: 'add-lost',
        message: `${write.node} accepted "milk" ${delay} after the last remove, and dropped it at ${format.time(loss.at)}.`,
        at: loss.at,
        steps: [step.requested(removal.operation), describeLoss(run, loss)],
      })
  }
  yield notMet('No add came after the last remove.')
}

function describeLoss(run: Run, loss: EventOf<'forget'>) {
  const { message } = run.triggerOf(loss)
  return message ? step.received(message, loss.value) : step.stateChanged(loss)
}

function resurrects(run: Run) {
  const last = run.exchanges('add', 'remove').at(-1)
  if (last?.request.type !== 'remove') return notMet('The last acknowledged update must be a remove.')
  const revival = run.events('learn').findLast(({ node, at }) => node === last.node && at > last.at)
  if (!revival || run.replicas.nodesMissing('milk').length > 0)
    return notMet(`"milk" didn't come back on every node.`)
  return fail({
    reason: 'element-resurrected',
    message: `${last.node} removed "milk" at ${format.time(last.at)}, and now every node has it.`,
    value: 'milk',
    nodes: run.nodes,
    steps: [step.requested(last.operation), describePurge(run, last, revival), describeArrival(run, revival)],
  })
}

/** Reads don't show a tombstone, but gossip does, so a purge is when the node's messages stop mentioning the element. */
function describePurge(run: Run, { node, arrival }: Exchange, revival: TraceEvent) {
  const type = run.forwards({ carrying: 'milk' }).at(-1)?.event.body.type
  const gossip = run
    .forwards({ from: node })
    .filter(({ event }) => arrival.id < event.id && event.id < revival.id && event.body.type === type)
  const lastMention = gossip.findLastIndex(({ event }) => run.replicas.isCarriedBy(event.body, 'milk'))
  const omission = gossip[lastMention + 1]?.event
  if (omission === undefined) return undefined
  const text = `${node} ${lastMention === -1 ? 'gossiped without' : 'stopped sending'} its tombstone for "milk".`
  return step.cause(step.event(run.trace.events[omission.cause ?? -1] ?? omission, text, 'milk'))
}
