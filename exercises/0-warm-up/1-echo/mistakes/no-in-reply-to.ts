import { formatTime, formatType, type Mistake } from '#checks'
import { echoedIn } from '../checks/echo-answers.ts'

export const noInReplyTo: Mistake = {
  slug: 'no-in-reply-to',
  title: 'The answer does not say what it answers',
  cause:
    'The value goes back in a message of its own, by node.send, and names no request. A client may wait for several answers at once, so it takes none that does not say which it is.',
  fix: "Return { type: 'echo_ok', echo } from the handler: in_reply_to is filled in with the request's msg_id.",
  supersedes: ['answers-nothing'],
  /** A client that waited in vain was sent a message by the node it had asked, one without "in_reply_to". */
  evidence(run) {
    for (const { operation } of echoedIn(run)) {
      const { client, node, request, invokedAt, reply } = operation
      if (reply !== undefined) continue
      const sent = run.index.sent.find(
        ({ event: { src, dest, body, at } }) =>
          src === node && dest === client && at >= invokedAt && body.in_reply_to === undefined,
      )
      if (sent === undefined) continue
      return `${node} sent ${client} ${formatType(sent.event.body.type)} at ${formatTime(sent.event.at)} without "in_reply_to", and the request with "msg_id" ${request.msg_id}, of ${formatTime(invokedAt)}, was never answered.`
    }
    return undefined
  },
}
