import { findValuesInBody, formatNumber, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, valueKey } from '#trace'
import { costOf } from '../checks/load-cost.ts'

export const floods: Mistake = {
  slug: 'floods',
  title: 'Every value floods the network by itself',
  cause:
    'A node passes each new value on to all its neighbours at once. On a map with cycles most of these messages come to nodes that know the value, and if each is answered the cost doubles.',
  fix: 'Send along a tree, or by way of a few nodes, so that each node gets a value once; and let values that come close together share a message.',
  supersedes: ['ignores-configure'],
  /** Values travelled one by one, each over far more links than a tree has. What is repeated on a link is no flood. */
  evidence(run) {
    const cost = costOf(run, workload)
    if (cost === undefined) return undefined
    const values = getWrittenValues(run, workload)
    const tree = run.trace.plan.nodes.length - 1
    const forwards = run.index.serverMessages.filter(isForward)
    const links = new Set(
      forwards.flatMap(({ event: { src, dest, body } }) => {
        const [value, ...more] = findValuesInBody(body, values)
        return value === undefined || more.length > 0 ? [] : [`${src} ${dest} ${valueKey(value)}`]
      }),
    )
    const single = links.size
    const known = run.index.replicaState.size
    if (single < mostOfThem * forwards.length || single < 1.5 * tree * known) return undefined
    const answers = run.index.serverMessages.length - forwards.length
    const answered = answers > single / 2 ? `, and ${pluralize(answers, 'answer')} came back` : ''
    return `${pluralize(known, 'value')} went out in ${pluralize(single, 'message')} of one value each${answered}. That is ${formatNumber(single / known)} for a value, where a tree of ${tree + 1} nodes has ${tree}: most came to nodes that knew it.`
  },
}

/** Of the forwards so many must carry one value and no more, to speak of flooding. */
const mostOfThem = 0.9
