import type { GossipParams, ReachStats } from '../../lib/theory/exact/gossip-params.ts'

/** Bitmasks of the informed and newly informed nodes. Bit 0 is the source. */
type State = { informed: number; newlyInformed: number }

/**
 * A brute-force oracle that shares no math with the solvers: it enumerates every choice of peers and every pattern
 * of message loss. The highest-numbered nodes are the crashed ones.
 */
export function enumerate(params: GossipParams, rounds: number, model: 'forever' | 'once'): ReachStats {
  const live = (1 << (params.nodes - params.crashed)) - 1
  let states = new Map([[encodeState({ informed: 1, newlyInformed: 1 }), 1]])
  for (let round = 0; round < rounds; round++) {
    const next = new Map<string, number>()
    for (const [key, probability] of states) {
      const { informed, newlyInformed } = decodeState(key)
      const senders = model === 'once' ? newlyInformed : informed
      for (const [after, weight] of enumerateRound(informed, senders, params, live)) {
        const state = encodeState({ informed: after, newlyInformed: after & ~informed })
        next.set(state, (next.get(state) ?? 0) + probability * weight)
      }
    }
    states = next
  }
  const reach = { pAll: 0, pMiss: 0, missed: 0 }
  for (const [key, probability] of states) {
    const missed = countBits(live & ~decodeState(key).informed)
    if (missed === 0) reach.pAll += probability
    else reach.pMiss += probability
    reach.missed += missed * probability
  }
  return reach
}

/** The same oracle under a send limit. A state lists each node's remaining sends, or −1 if it's uninformed. */
export function enumerateLimited(params: GossipParams, maxSends: number, rounds: number) {
  const alive = params.nodes - params.crashed
  let states = new Map([[[maxSends, ...Array(alive - 1).fill(-1)].join(), 1]])
  let messages = 0
  for (let round = 0; round < rounds; round++) {
    const next = new Map<string, number>()
    for (const [key, probability] of states) {
      const sendsLeft = key.split(',').map(Number)
      let outcomes: [number, number][] = [[0, probability]]
      for (const [sender, left] of sendsLeft.entries()) {
        const fanout = Math.max(0, Math.min(left, params.fanout))
        const recipients = [...enumerateRecipients(sender, { ...params, fanout })]
        outcomes = outcomes.flatMap(([hit, p]) =>
          recipients.map(([set, q]): [number, number] => [hit | set, p * q]),
        )
        messages += probability * fanout
      }
      for (const [hit, weight] of outcomes) {
        const after = sendsLeft
          .map((left, node) =>
            left >= 0 ? Math.max(0, left - params.fanout) : (hit >> node) & 1 ? maxSends : -1,
          )
          .join()
        next.set(after, (next.get(after) ?? 0) + weight)
      }
    }
    states = next
  }
  const result = { pAll: 0, missed: 0, messages }
  for (const [key, probability] of states) {
    const missed = key.split(',').filter((left) => left === '-1').length
    if (missed === 0) result.pAll += probability
    result.missed += missed * probability
  }
  return result
}

function enumerateRound(
  informed: number,
  senders: number,
  params: GossipParams,
  live: number,
): Map<number, number> {
  let current = new Map([[informed, 1]])
  for (let sender = 0; sender < params.nodes; sender++) {
    if (((senders >> sender) & 1) === 0) continue
    const next = new Map<number, number>()
    for (const [state, probability] of current) {
      for (const [recipients, weight] of enumerateRecipients(sender, params)) {
        const after = state | (recipients & live)
        next.set(after, (next.get(after) ?? 0) + probability * weight)
      }
    }
    current = next
  }
  return current
}

/** Maps each set of nodes that could receive a sender's messages to its probability. */
function enumerateRecipients(sender: number, { nodes, fanout, loss }: GossipParams): Map<number, number> {
  const others = ((1 << nodes) - 1) & ~(1 << sender)
  const choices = listSubsets(others).filter((set) => countBits(set) === fanout)
  const outcomes = new Map<number, number>()
  for (const targets of choices) {
    for (const arrived of listSubsets(targets)) {
      const probability = (1 - loss) ** countBits(arrived) * loss ** (fanout - countBits(arrived))
      outcomes.set(arrived, (outcomes.get(arrived) ?? 0) + probability / choices.length)
    }
  }
  return outcomes
}

function listSubsets(set: number): number[] {
  const all = [0]
  for (let subset = set; subset > 0; subset = (subset - 1) & set) all.push(subset)
  return all
}

function countBits(set: number): number {
  let count = 0
  for (let rest = set; rest > 0; rest >>= 1) count += rest & 1
  return count
}

const encodeState = ({ informed, newlyInformed }: State) => `${informed}/${newlyInformed}`

function decodeState(key: string): State {
  const [informed = 0, newlyInformed = 0] = key.split('/').map(Number)
  return { informed, newlyInformed }
}
