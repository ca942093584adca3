import type { Node } from 'gossip-workbench'

/** Paxos acceptor state for one seat: the highest promised ballot and the last accepted proposal. */
type Vote = { promised: number; ballot: number; buyer: string }

const noVote: Vote = { promised: 0, ballot: 0, buyer: '' }
const rpcTimeoutMs = 100
/** Stays under the client's 1 s timeout. */
const retryBudgetMs = 800

/**
 * Consensus, for comparison with escrow. Runs single-decree Paxos for each seat: it is sold once a majority
 * accepts the same proposal. The minority side of a partition can't sell anything.
 */
export default function (node: Node) {
  const votes = new Map<number, Vote>()
  let seats = 0
  /** The first seat that is not known to be sold. */
  let nextSeat = 1
  let rounds = 0
  let buyerCount = 0
  /** Serializes purchases, so that this node's proposals don't preempt each other. */
  let previousSale: Promise<unknown> = Promise.resolve()

  node.on('open', (body) => {
    seats = body.seats
    return { type: 'open_ok' }
  })
  node.on('left', () => ({ type: 'left_ok', left: Math.max(0, seats - nextSeat + 1) }))

  function promise(seat: number, ballot: number): Vote {
    const vote = votes.get(seat) ?? noVote
    if (ballot <= vote.promised) throw node.error(11, 'promised a higher ballot')
    votes.set(seat, { ...vote, promised: ballot })
    return vote
  }

  function accept(seat: number, ballot: number, buyer: string) {
    if (ballot < (votes.get(seat) ?? noVote).promised) throw node.error(11, 'promised a higher ballot')
    votes.set(seat, { promised: ballot, ballot, buyer })
  }

  node.on('promise', ({ seat, ballot }) => ({ type: 'promise_ok', vote: promise(seat, ballot) }))
  node.on('accept', ({ seat, ballot, buyer }) => {
    accept(seat, ballot, buyer)
    return { type: 'accept_ok' }
  })
  node.on('sold', ({ seat }) => {
    nextSeat = Math.max(nextSeat, seat + 1)
  })

  /**
   * Sends a request to all peers. Resolves to the replies once a majority (counting this node) agrees, or
   * else to undefined.
   */
  // biome-ignore lint/suspicious/noExplicitAny: RPC replies are untyped
  function requestQuorum(type: string, fields: object): Promise<any[] | undefined> {
    const needed = Math.floor(node.nodeIds.length / 2)
    return new Promise((resolve) => {
      const replies: unknown[] = []
      let pending = node.peers.length
      const settle = () => {
        if (replies.length >= needed) resolve(replies)
        else if (pending === 0) resolve(undefined)
      }
      for (const peer of node.peers) {
        node
          .rpc(peer, { type, ...fields }, { timeoutMs: rpcTimeoutMs })
          .then((reply) => replies.push(reply))
          .catch(() => {})
          .finally(() => {
            pending--
            settle()
          })
      }
    })
  }

  /** Runs both Paxos phases. Returns the chosen buyer, or undefined if the ballot failed. */
  async function propose(seat: number, buyer: string): Promise<string | undefined> {
    const ballot = ++rounds * node.nodeIds.length + node.nodeIds.indexOf(node.id)
    try {
      const localVote = promise(seat, ballot)
      const replies = await requestQuorum('promise', { seat, ballot })
      if (replies === undefined) return undefined
      const [latest = noVote] = [localVote, ...replies.map(({ vote }) => vote as Vote)].sort(
        (a, b) => b.ballot - a.ballot,
      )
      const chosen = latest.ballot > 0 ? latest.buyer : buyer
      accept(seat, ballot, chosen)
      return (await requestQuorum('accept', { seat, ballot, buyer: chosen })) && chosen
    } catch {
      // This node has already promised a higher ballot.
      return undefined
    }
  }

  async function sell(deadline: number): Promise<boolean> {
    const buyer = `${node.id}-${++buyerCount}`
    while (nextSeat <= seats && node.now() < deadline) {
      const seat = nextSeat
      const owner = await propose(seat, buyer)
      if (owner === undefined) {
        await new Promise<void>((resolve) => node.after(node.random() * 50, resolve))
        continue
      }
      nextSeat = Math.max(nextSeat, seat + 1)
      for (const peer of node.peers) node.send(peer, { type: 'sold', seat })
      if (owner === buyer) return true
    }
    return false
  }

  node.on('buy', async () => {
    const deadline = node.now() + retryBudgetMs
    const sale = previousSale.then(() => sell(deadline))
    previousSale = sale
    if (!(await sale)) throw node.error(22, 'no seat, or no majority')
    return { type: 'buy_ok' }
  })
}
