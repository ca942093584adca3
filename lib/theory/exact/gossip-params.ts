/**
 * `nodes` includes the source, which is always alive, and the `crashed` nodes, which can be picked but never send or
 * receive. A sender picks `fanout` distinct peers uniformly. Each message is lost independently with probability `loss`.
 */
export type GossipParams = { nodes: number; fanout: number; loss: number; crashed: number }

/**
 * `pAll` is the probability that every live node is informed. `pMiss` is its complement, summed separately because
 * 1 − pAll would lose precision. `missed` is the expected number of uninformed live nodes.
 */
export type ReachStats = { pAll: number; pMiss: number; missed: number }

/** Also validates the parameters, throwing a RangeError if they're invalid. */
export function countLiveNodes({ nodes, fanout, loss, crashed }: GossipParams): number {
  const validCounts = [nodes, fanout, crashed].every((number) => Number.isSafeInteger(number) && number >= 0)
  if (!validCounts || nodes < 1) throw new RangeError('Counts must be nonnegative integers, with nodes ≥ 1.')
  if (fanout > nodes - 1) throw new RangeError(`Can't pick ${fanout} of ${nodes - 1} peers.`)
  if (crashed > nodes - 1) throw new RangeError('The source must be alive.')
  if (!(loss >= 0 && loss <= 1)) throw new RangeError('Loss must be between 0 and 1.')
  return nodes - crashed
}
