import { formatTime, type Mistake, pluralize } from '#checks'
import { detectOneWayFlow, isPullOnly } from '../checks/push-pull.ts'

export const pullWithoutPush: Mistake = {
  slug: 'asks-and-never-tells',
  title: 'Pull without push',
  cause:
    "The initiator takes the responder's values and stops there. The responder doesn't catch up until it initiates its own exchange.",
  fix: 'On a mismatch, find the values missing from local_messages and send them to the same node, for example as remote_messages in a second digest_sync.',
  evidence(run) {
    const flow = detectOneWayFlow(run)
    if (flow === undefined || !isPullOnly(run, flow)) return undefined
    const { exchanges, first } = flow
    return `The initiator learned values in ${pluralize(exchanges, 'exchange')}. For example, ${first.learn.node} did at ${formatTime(first.learn.at)}. Nodes sent values only in responses.`
  },
}
