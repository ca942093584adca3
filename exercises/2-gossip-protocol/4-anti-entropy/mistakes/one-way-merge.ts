import { formatList, formatTime, formatValue, type Mistake, pluralize, type Run } from '#checks'
import { broughtTo } from '../checks/brought-values.ts'
import { oneWayIn, tellsNothing } from '../checks/learns-both-ways.ts'

export const oneWayMerge: Mistake = {
  slug: 'one-way-merge',
  title: 'Only one side learns',
  cause:
    'Of the two nodes in an exchange one takes what the other holds more, and the other takes nothing: what came with the request is not merged, or what came back with the answer.',
  fix: 'Merge on both sides: remote_messages when a request comes, local_messages when its answer comes.',
  /** What came with a `digest_sync` was not kept, or exchanges taught one side only, though the other was told. */
  evidence(run) {
    return notKept(run) ?? oneSided(run)
  },
}

/** With fewer values it may be these that the node cannot keep. */
const leastValues = 2

/** Of all that clients sent with a digest that differed, the nodes kept nothing. */
function notKept(run: Run): string | undefined {
  const brought = broughtTo(run).filter(({ request }) => request === 'digest_sync')
  const [first] = brought
  if (first === undefined || brought.length < leastValues || brought.some(({ kept }) => kept))
    return undefined
  // A node that keeps nothing at all has another fault.
  if (run.index.replicaState.size === 0) return undefined
  const { at, node, list } = first
  const ignored = brought
    .filter((one) => one.node === node && one.at === at)
    .map(({ value }) => formatValue(value))
  return `At ${formatTime(at)} ${node} got a "digest_sync" with ${formatValue(list)} in remote_messages. It answered with its own values, and never knew ${formatList(ignored)} afterwards; nor did it keep any other value that came so.`
}

function oneSided(run: Run): string | undefined {
  const found = oneWayIn(run)
  if (found === undefined || tellsNothing(run, found)) return undefined
  const { learner, exchanges, first } = found
  const other =
    learner === 'other'
      ? 'the node that had begun it learned nothing'
      : 'the node that was asked learned nothing'
  return `${pluralize(exchanges, 'exchange')} taught a node something, and each time ${other}. At ${formatTime(first.learn.at)} ${first.learn.node} learned from one that ${first.beginner} had begun.`
}
