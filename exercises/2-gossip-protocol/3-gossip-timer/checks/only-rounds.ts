import {
  type Finding,
  findBackgroundForwards,
  findGossipRounds,
  findSettingsPeriods,
  formatList,
  formatTime,
  formatType,
  type GossipSettings,
  getSendTrigger,
  holds,
  pluralize,
  type Run,
  type SettingsPeriod,
} from '#checks'
import type { SentMessage } from '#trace'
import { calmTimes, isWithin } from './round-interval.ts'

/**
 * While nobody lacks anything, a node sends what its rounds are and no more: each time its timer rings, one message of
 * this type to as many different other nodes as its fanout says (all, if they are fewer). Answers are free, and so is
 * what a client asked for.
 */
export function onlyRounds(run: Run, defaults: GossipSettings, type: string): Finding {
  const others = run.trace.plan.nodes.length - 1
  const calm = calmTimes(run)
  for (const stretch of findSettingsPeriods(run, defaults)) {
    const due = Math.min(stretch.settings.fanout, others)
    const own = findBackgroundForwards(run, stretch.node).filter(
      ({ event }) =>
        isWithin(event.id, stretch) && calm.some(({ from, to }) => event.at >= from && event.at < to),
    )
    const rounds = new Map<number | undefined, SentMessage[]>()
    for (const sent of own) rounds.set(sent.event.cause, [...(rounds.get(sent.event.cause) ?? []), sent])
    for (const sends of rounds.values()) {
      const problem = problemOf(run, stretch, sends, due, type)
      if (problem !== undefined)
        return {
          kind: 'fails',
          at: sends[0]?.event.at ?? 0,
          message: problem,
          chain: sends.length < due ? endOfDeck(run, stretch.node, sends) : [],
        }
    }
  }
  return holds
}

function problemOf(
  run: Run,
  { node, settings }: SettingsPeriod,
  sends: SentMessage[],
  due: number,
  type: string,
): string | undefined {
  const [first] = sends
  if (first === undefined) return undefined
  const at = formatTime(first.event.at)
  const peers = sends.map(({ event }) => event.dest)
  const occasion = getSendTrigger(run, first)
  const calmly = `Nobody lacked anything, and at ${at} ${node}`
  const other = sends.find(({ event }) => event.body.type !== type)
  if (other !== undefined)
    return `${calmly} sent ${other.event.dest} ${formatType(other.event.body.type)}. Then only the rounds go on, made of "${type}".`
  if (occasion.kind === 'node')
    return `${calmly} sent ${formatList(peers)} ${formatType(type)} because of a message from ${occasion.from}. Then a node sends of itself only its rounds; what it owes the other belongs in the answer.`
  if (peers.includes(node)) return `At ${at} ${node} sent ${formatType(type)} to itself.`
  if (new Set(peers).size < peers.length)
    return `At ${at} ${node} sent "${type}" to ${formatList(peers)}: the same node twice in a round.`
  if (peers.length === due) return undefined
  return `${calmly} sent ${pluralize(peers.length, 'message')} in a round, to ${formatList(peers)}. With fanout ${settings.fanout} a round has ${pluralize(due, 'message')}, all at one instant.`
}

/** Who deals out a shuffled list is short of peers at its end: each had its turn, and nobody a second one. */
function endOfDeck(run: Run, node: string, short: SentMessage[]): string[] {
  const others = run.trace.plan.nodes.length - 1
  const told = new Set(short.map(({ event }) => event.dest))
  const before = findGossipRounds(run).filter(
    (round) => round.node === node && round.at < (short[0]?.event.at ?? 0),
  )
  let rounds = 0
  for (const { peers } of before.reverse()) {
    if (told.size === others || peers.some((peer) => told.has(peer))) break
    for (const peer of peers) told.add(peer)
    rounds++
  }
  if (told.size < others || rounds === 0) return []
  return [
    `With the ${rounds === 1 ? 'round' : `${rounds} rounds`} before this one ${node} had then told each of the ${others} others once.`,
  ]
}
