import { earliest, fail, format, groupBy, memoizePerRun, pairwise, type Run, step, subjects } from '#checks'
import { findGossipRounds, findIdleIntervals, type GossipRound, isCatchingUp } from '#gossip'
import { getTimerStartMs, type SentMessage } from '#trace'
import { findDelayedReply } from '../../../shared/delayed-replies.ts'

export const defaults = { fanout: 2, intervalMs: 200 }

// A correct program misses either deadline with probability below 10⁻⁸ per value. See grader.test.ts.
export const deadlineMs = 5000
export const pullDeadlineMs = 16_000

/** The fraction by which the gap between rounds may differ from the interval. */
export const tolerance = 0.1

/** The time allowed after convergence for extra traffic to stop. */
const settleMs = 1000

const sync = 'gossip_sync'

export const idleForwards = subjects.define('no node gossiped after the cluster converged', (run) =>
  run.forwards().some(({ event }) => isIdle(run, event.at)),
)

/**
 * Once the cluster has converged, each timer tick must send one sync to each of `fanout` distinct peers (or all peers,
 * if there are fewer), and nothing else. Replies and client-triggered messages are exempt.
 */
export function* sendsOnlyRounds(run: Run) {
  for (const { node, fanout, includes } of getPeriods(run)) {
    const expected = Math.min(fanout, run.nodes.length - 1)
    const idle = run
      .forwards({ from: node })
      .filter((sent) => includes(sent) && isIdle(run, sent.event.at) && run.triggerOf(sent).kind !== 'client')
    for (const sends of groupBy(idle, ({ event }) => event.cause).values()) {
      const blame = (sent: SentMessage | undefined, reason: string, message: string) =>
        sent && fail({ reason, message, steps: [step.sent(sent)] })
      const peers = sends.map(({ event }) => event.dest)
      const other = sends.find(({ event }) => event.body.type !== sync)
      const duplicate = sends.find(({ event }, index) => peers.indexOf(event.dest) < index)
      const { from } = run.triggerOf(sends[0])
      yield blame(
        other,
        'unexpected-message-type',
        `${node} sent ${format.type(other?.event.body.type)} after convergence. Only "${sync}" rounds should continue.`,
      )
      if (from !== undefined)
        yield blame(
          sends[0],
          'triggered-by-peer',
          `After convergence, a message from ${from} made ${node} send a "${sync}" outside its rounds. ` +
            'Put anything the sender needs in the reply.',
        )
      yield blame(sends[peers.indexOf(node)], 'sent-to-self', `${node} sent a "${sync}" to itself.`)
      yield blame(
        duplicate,
        'duplicate-target',
        `${node} selected ${duplicate?.event.dest} twice in one round.`,
      )
      if (peers.length === expected) continue
      const messageCount = format.count(peers.length, 'message')
      yield fail({
        reason: 'wrong-round-size',
        message:
          `After convergence, ${node} sent ${messageCount} in a round. ` +
          `With fanout ${fanout}, it should send ${expected}, all at once.`,
        expected,
        actual: peers.length,
        steps: [step.event(sends[0].event, `${node} sent "${sync}" to ${format.list(peers)}.`)],
      })
    }
  }
}

/**
 * A node must start a round within 1.1 intervals of its startup, its last `configure` or its previous round. Timer
 * rounds must also be at least 0.9 intervals apart, but only after convergence, because nodes may push values eagerly.
 */
export const keepsInterval = (run: Run) => earliest(findMistimedRounds(run))

function* findMistimedRounds(run: Run) {
  for (const { node, start, end, intervalMs, rounds, ticks } of getPeriods(run)) {
    const min = intervalMs * (1 - tolerance)
    const max = intervalMs * (1 + tolerance)
    const action = start.kind === 'start' ? 'started' : 'was configured'
    const began = step.note(start.at, `${node} ${action} with a ${intervalMs} ms interval.`, { node })
    const show = (round?: GossipRound) =>
      round?.sends[0] && step.event(round.sends[0].event, `${node} gossiped to ${format.list(round.peers)}.`)
    for (const [previous, next] of pairwise([undefined, ...rounds, undefined])) {
      const from = getTimerStartMs(run.plan, node, (previous ?? start).at)
      const gap = (next ?? end).at - from
      if (gap <= max) continue
      const due = step.missing(from + max, `${node} should have started a round by now.`, { node })
      const lastEvent = previous ? 'its last one' : `it ${action}`
      yield fail({
        reason: next ? 'late-round' : 'missing-round',
        message:
          `${node} started no round for ${format.time(gap)} after ${lastEvent}. ` +
          `With a ${intervalMs} ms interval, the limit is ${format.time(max)}.`,
        at: due.at,
        expected: max,
        actual: gap,
        steps: [began, show(previous), due, show(next)],
      })
    }
    for (const [previous, next] of pairwise(ticks)) {
      const gap = next.at - previous.at
      if (gap >= min || !isIdle(run, previous.at, next.at) || isCatchingUp(run, previous.sends[0])) continue
      yield fail({
        reason: 'early-round',
        message:
          `After convergence, ${node} started two rounds ${format.time(gap)} apart. ` +
          `They should be ${format.time(min)} to ${format.time(max)} apart.`,
        expected: min,
        actual: gap,
        steps: [began, show(previous), show(next)],
      })
    }
  }
}

/**
 * The intervals in which a node was up and its settings didn't change, by node and then by time. `ticks` are the rounds
 * that a timer started. `rounds` are those that count toward the interval, which `configure` may start too.
 */
export const getPeriods = memoizePerRun((run) => {
  const roundsByNode = groupBy(findGossipRounds(run), ({ node }) => node)
  const triggerOf = ({ sends }: GossipRound) => run.triggerOf(sends[0])
  return run.nodes.flatMap((node) => {
    const lifecycle = run.events('start', 'crash').filter((event) => event.node === node)
    const changes = [
      ...lifecycle.map((start) => ({ arrival: start, start, ...defaults })),
      ...run.requests('configure').flatMap((operation) => {
        const { request, sent } = operation
        const [arrival] = sent.deliveries
        if (operation.node !== node || arrival === undefined) return []
        // Until the node replies, it may follow either settings.
        const start = findDelayedReply(operation) ?? arrival
        return {
          arrival,
          start,
          fanout: Number(request.fanout),
          intervalMs: Number(request.gossip_interval_ms),
        }
      }),
    ].sort((a, b) => a.arrival.id - b.arrival.id)
    return changes.flatMap((change, index) => {
      const end = changes[index + 1]?.arrival ?? { at: run.endsAt, id: Number.POSITIVE_INFINITY }
      const includes = ({ event }: SentMessage) => event.id > change.start.id && event.id < end.id
      const own = (roundsByNode.get(node) ?? []).filter(({ sends }) => includes(sends[0]))
      const ticks = own.filter((round) => triggerOf(round).kind === 'timer')
      const rounds = own.filter((round) => {
        const { kind, body } = triggerOf(round)
        return (
          kind !== 'node' &&
          body?.type !== 'broadcast' &&
          round.sends.some(({ event }) => event.body.type === sync)
        )
      })
      return change.start.kind === 'crash' ? [] : { ...change, node, end, includes, ticks, rounds }
    })
  })
})

const getIdleIntervals = memoizePerRun((run) => findIdleIntervals(run, settleMs))

/** Whether nodes should have sent nothing but their periodic rounds during this time. */
function isIdle(run: Run, start: number, end = start): boolean {
  return getIdleIntervals(run).some(({ from, to }) => start >= from && end < to)
}
