/** "once" is push gossip in which each informed node sends for only one round. */
export type GossipMode = 'push' | 'pull' | 'push-pull' | 'once'

/**
 * The spread of one message from node 0, for at most `rounds` rounds. In each round, every active node contacts
 * `fanout` distinct random peers, using its state from the start of the round. Each message is lost with probability
 * `loss`. The last `crashed` nodes neither send nor reply.
 */
export type EpidemicConfig = {
  nodes: number
  fanout: number
  loss: number
  crashed: number
  mode: GossipMode
  rounds: number
}

/**
 * `informed[r]` and `messages[r]` count the informed nodes and the messages carrying the value after r rounds.
 * `informedInRound[node]` is the round in which a node was informed and `informedBy[node]` is the sender, or −1 if there is none.
 */
export type EpidemicResult = {
  informed: number[]
  messages: number[]
  informedInRound: Int32Array
  informedBy: Int32Array
}
