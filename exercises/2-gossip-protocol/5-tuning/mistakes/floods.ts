import { cite, findValuesInBody, formatNumber, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage, valueKey } from '#trace'

export const unbatchedFlooding: Mistake = {
  slug: 'floods',
  title: 'Unbatched flooding',
  reasons: ['too-many-messages'],
  cause:
    'Each node immediately forwards every new value to all its neighbors. In a topology with cycles, most of those messages are duplicates, and acks double the cost.',
  fix: 'Forward along a tree or through a few hubs, so that each node receives a value once. Batch values that arrive close together.',
  /** Values traveled one per message, over far more links than a spanning tree has. Retries on a link count once. */
  *evidence(run) {
    const values = getWrittenValues(run, workload)
    const treeEdges = run.trace.plan.nodes.length - 1
    const forwards = run.index.serverMessages.filter(isForward)
    const byLink = new Map<string, SentMessage>()
    for (const sent of forwards) {
      const [value, ...rest] = findValuesInBody(sent.event.body, values)
      if (value !== undefined && rest.length === 0)
        byLink.set(`${sent.event.src} ${sent.event.dest} ${valueKey(value)}`, sent)
    }
    const [unbatched, valueCount] = [byLink.size, run.index.replicaState.size]
    if (
      valueCount === 0 ||
      unbatched < minUnbatchedFraction * forwards.length ||
      unbatched < 1.5 * treeEdges * valueCount
    )
      return
    const text = `${pluralize(valueCount, 'value')} took ${pluralize(unbatched, 'single-value message')}. That's ${formatNumber(unbatched / valueCount)} per value, while a tree of ${treeEdges + 1} nodes needs ${treeEdges}.`
    for (const sent of byLink.values()) yield cite([sent], text)
  },
}

/** The fraction of forwards that must carry exactly one value. */
const minUnbatchedFraction = 0.9
