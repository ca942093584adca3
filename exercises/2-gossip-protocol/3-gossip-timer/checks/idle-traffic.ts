import {
  type Finding,
  fail,
  findBackgroundForwards,
  findSettingsPeriods,
  formatList,
  formatType,
  type GossipSettings,
  getSendTrigger,
  holds,
  pluralize,
  type Run,
  type SettingsPeriod,
  step,
} from '#checks'
import type { SentMessage } from '#trace'
import { findSteadyIntervals, isWithin } from './round-interval.ts'

/**
 * Once the cluster has converged, each timer tick must send one message of `type` to each of `fanout` distinct peers
 * (or all peers, if there are fewer), and nothing else. Replies and client-triggered messages are exempt.
 */
export function checkIdleTraffic(run: Run, defaults: GossipSettings, type: string): Finding {
  const peerCount = run.trace.plan.nodes.length - 1
  const steadyIntervals = findSteadyIntervals(run)
  for (const period of findSettingsPeriods(run, defaults)) {
    const expected = Math.min(period.settings.fanout, peerCount)
    const idleSends = findBackgroundForwards(run, period.node).filter(
      ({ event }) =>
        isWithin(event.id, period) &&
        steadyIntervals.some(({ from, to }) => event.at >= from && event.at < to),
    )
    const rounds = new Map<number | undefined, SentMessage[]>()
    for (const sent of idleSends)
      rounds.set(sent.event.cause, [...(rounds.get(sent.event.cause) ?? []), sent])
    for (const sends of rounds.values()) {
      const finding = checkRound(run, period, sends, expected, type)
      if (finding.kind === 'fails') return finding
    }
  }
  return holds
}

function checkRound(
  run: Run,
  { node, settings }: SettingsPeriod,
  sends: SentMessage[],
  expected: number,
  type: string,
): Finding {
  const [first] = sends
  if (first === undefined) return holds
  const peers = sends.map(({ event }) => event.dest)
  const failWith = (reason: string, message: string, culprit: SentMessage) =>
    fail({ reason, message, steps: [step.sent(culprit)] })

  const unexpected = sends.find(({ event }) => event.body.type !== type)
  if (unexpected !== undefined) {
    const message = `${node} sent ${formatType(unexpected.event.body.type)} after convergence. Only "${type}" rounds should continue.`
    return failWith('unexpected-message-type', message, unexpected)
  }
  const trigger = getSendTrigger(run, first)
  if (trigger.kind === 'node') {
    const message = `After convergence, a message from ${trigger.from} made ${node} send ${formatType(type)} outside its rounds. Put anything the sender needs in the reply.`
    return failWith('triggered-by-peer', message, first)
  }
  const toSelf = sends[peers.indexOf(node)]
  if (toSelf !== undefined)
    return failWith('sent-to-self', `${node} sent ${formatType(type)} to itself.`, toSelf)
  const duplicate = sends.find(({ event }, index) => peers.indexOf(event.dest) < index)
  if (duplicate !== undefined)
    return failWith(
      'duplicate-target',
      `${node} selected ${duplicate.event.dest} twice in one round.`,
      duplicate,
    )
  if (peers.length === expected) return holds
  return fail({
    reason: 'wrong-round-size',
    message: `After convergence, ${node} sent ${pluralize(peers.length, 'message')} in a round. With fanout ${settings.fanout}, it should send ${expected}, all at once.`,
    expected,
    actual: peers.length,
    steps: [step.event(first.event, `${node} sent "${type}" to ${formatList(peers)}.`)],
  })
}
