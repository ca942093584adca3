import type { Run } from '#checks'
import type { SentMessage } from '#trace'

/** For each add or remove, its node's next message that reaches a peer. That shows how the program records the update. */
export function listMessagesAfterUpdates(run: Run): SentMessage[] {
  const delivered = run.messages().filter(({ deliveries }) => deliveries.length > 0)
  return run
    .requests('add', 'remove')
    .flatMap(
      ({ node, invokedAt }) =>
        delivered.find(({ event }) => event.src === node && event.at >= invokedAt) ?? [],
    )
}
