import { formatTime, type Mistake, pluralize } from '#checks'
import { oneWayIn, tellsNothing } from '../checks/learns-both-ways.ts'

export const asksAndNeverTells: Mistake = {
  slug: 'asks-and-never-tells',
  title: 'Whoever asks takes, and gives nothing back',
  cause:
    'An exchange brings the node that begins it what the other holds, and ends there. What the other lacks stays where it is, until that one asks by itself.',
  fix: 'When the answer says that the digests differ, look for the values that its list (local_messages) lacks, and send them to the same node, for example as the remote_messages of a second digest_sync.',
  /** All exchanges taught those who had begun them, and nobody but in answers ever sent a value. */
  evidence(run) {
    const found = oneWayIn(run)
    if (found === undefined || !tellsNothing(run, found)) return undefined
    const { exchanges, first } = found
    return `${pluralize(exchanges, 'exchange')} taught the node that had begun it something, such as ${first.learn.node} at ${formatTime(first.learn.at)}. No node ever sent another a value but in an answer.`
  },
}
