// The other checks judge the lists that the workbench reads. This one judges the lists that clients get.
import { fail, type Run, step } from '#checks'
import { getMemberHistory } from '#gossip'

export function* omitsDroppedMembers(run: Run) {
  for (const { operation, node, reply } of run.exchanges('members')) {
    const members = Array.isArray(reply.members) ? (reply.members as ({ node?: string } | null)[]) : []
    for (const { node: member } of run.events('crash')) {
      const last = getMemberHistory(run, member).findLast(({ observer }) => observer === node)
      const isListed = members.some((entry) => entry?.node === member)
      if (last?.state !== 'dropped' || last.at >= operation.invokedAt || !isListed) continue
      yield fail({
        reason: 'stale-list',
        message: `${node} had dropped ${member}, but still listed it in its reply to ${operation.client}.`,
        value: member,
        steps: [
          step.event(last.event, `${node} dropped ${member}.`),
          step.requested(operation),
          step.replied(operation),
        ],
      })
    }
  }
}
