import { checkNeighborsOnly, type Finding, fail, type Run, step } from '#checks'

/** Like `checkNeighborsOnly`, but also rejects messages that a node sends to itself. */
export function checkRecipients(run: Run): Finding {
  const toSelf = run.index.serverMessages.find(({ event }) => event.src === event.dest)
  if (toSelf === undefined) return checkNeighborsOnly(run)
  return fail({
    reason: 'message-to-self',
    message: `${toSelf.event.src} sent a message to itself. Nodes should send only to their neighbors.`,
    steps: [step.sent(toSelf)],
  })
}
