import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { containsValue } from '#trace'
import { updatesOf } from '../checks/updates.ts'

export const mergesNumbersFirst: Mistake = {
  slug: 'merges-numbers-first',
  title: 'What is new is taken for removed',
  cause:
    'The numbers seen are merged before the elements are compared. After that every addition of the other has a number that was seen, and what was seen and is not here counts as removed.',
  fix: 'Compare the elements first, by the numbers seen until then. Merge the numbers last.',
  supersedes: ['removes-by-name', 'removed-for-good'],
  /** Nodes told others of elements, and in the whole run nobody ever took one from another. */
  evidence(run) {
    const { events } = run.trace
    const hasTaken = events.some((event) => {
      const cause = event.kind === 'learn' ? events[event.cause ?? -1] : undefined
      return cause?.kind === 'deliver' && run.trace.plan.nodes.includes(cause.src)
    })
    const add = updatesOf(run).find(({ kind }) => kind === 'add')
    if (hasTaken || add === undefined) return undefined
    const told = run.index.serverMessages.filter(
      ({ event, deliveries }) =>
        event.src === add.node && deliveries.length > 0 && containsValue(event.body, add.value),
    )
    const [first] = told
    if (first === undefined) return undefined
    return `${add.node} had ${formatValue(add.value)} from ${formatTime(add.at)} on, and told of it in ${pluralize(told.length, 'message')} that arrived, first to ${first.event.dest}. In the whole run no node came to show an element because of what another told it.`
  },
}
