import { formatTime, type Mistake, pluralize } from '#checks'
import { settledReadings } from '../checks/settled-reads.ts'
import { versionText } from '../checks/version-words.ts'

export const neverExchanges: Mistake = {
  slug: 'never-exchanges',
  title: 'Nodes tell each other nothing',
  cause: 'Each node keeps what its own clients write, and no other ever hears of it.',
  fix: 'Send what the node holds to another one, again and again (node.every), and merge what comes.',
  /** No node sent another a single message. */
  evidence(run) {
    const { nodes } = run.trace.plan
    if (nodes.length === 1 || run.index.serverMessages.length > 0) return undefined
    for (const { reading, expected } of settledReadings(run, 0)) {
      const foreign = expected.find(({ operation }) => operation.node !== reading.node)
      if (foreign !== undefined)
        return `${foreign.operation.node} took ${versionText(foreign)} at ${formatTime(foreign.arrival.at)}. Until the end of the run, at ${formatTime(run.trace.end.at)}, none of the ${pluralize(nodes.length, 'node')} sent another a message.`
    }
    return undefined
  },
}
