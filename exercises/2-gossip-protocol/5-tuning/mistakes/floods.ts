import { findValuesInBody, formatNumber, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, valueKey } from '#trace'
import { measureCost } from '../checks/load-cost.ts'

export const unbatchedFlooding: Mistake = {
  slug: 'floods',
  title: 'Unbatched flooding',
  cause:
    'Each node immediately forwards every new value to all its neighbors. In a topology with cycles, most of those messages are duplicates, and acks double the cost.',
  fix: 'Forward along a tree or through a few hubs, so that each node receives a value once. Batch values that arrive close together.',
  supersedes: ['ignores-configure'],
  /** Values traveled one per message, over far more links than a spanning tree has. Retries on a link count once. */
  evidence(run) {
    const cost = measureCost(run, workload)
    if (cost === undefined) return undefined
    const values = getWrittenValues(run, workload)
    const treeEdges = run.trace.plan.nodes.length - 1
    const forwards = run.index.serverMessages.filter(isForward)
    const links = new Set(
      forwards.flatMap(({ event: { src, dest, body } }) => {
        const [value, ...rest] = findValuesInBody(body, values)
        return value === undefined || rest.length > 0 ? [] : [`${src} ${dest} ${valueKey(value)}`]
      }),
    )
    const unbatched = links.size
    const valueCount = run.index.replicaState.size
    if (unbatched < minUnbatchedFraction * forwards.length || unbatched < 1.5 * treeEdges * valueCount)
      return undefined
    const replies = run.index.serverMessages.length - forwards.length
    const repliesNote = replies > unbatched / 2 ? `, plus ${pluralize(replies, 'reply', 'replies')}` : ''
    return `${pluralize(valueCount, 'value')} took ${pluralize(unbatched, 'single-value message')}${repliesNote}. That's ${formatNumber(unbatched / valueCount)} per value, while a tree of ${treeEdges + 1} nodes needs ${treeEdges}. The rest were duplicates.`
  },
}

/** The fraction of forwards that must carry exactly one value. */
const minUnbatchedFraction = 0.9
