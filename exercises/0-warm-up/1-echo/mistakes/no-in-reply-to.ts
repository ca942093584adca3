import { cite, formatTime, formatType, type Mistake } from '#checks'
import { findEchoes } from '../checks/echo-replies.ts'

export const noInReplyTo: Mistake = {
  slug: 'no-in-reply-to',
  title: 'Reply without in_reply_to',
  cause:
    "node.send doesn't link the message to a request. A client can have several requests pending, so it ignores messages without in_reply_to.",
  fix: "Return { type: 'echo_ok', echo } from the handler: in_reply_to is filled in with the request's msg_id.",
  *evidence(run) {
    for (const { operation } of findEchoes(run)) {
      const { client, node, request, invokedAt, reply } = operation
      if (reply !== undefined) continue
      const sent = run.index.sent.find(
        ({ event: { src, dest, body, at } }) =>
          src === node && dest === client && at >= invokedAt && body.in_reply_to === undefined,
      )
      if (sent === undefined) continue
      yield cite(
        [operation, sent],
        `${node} sent ${client} ${formatType(sent.event.body.type)} without "in_reply_to" at ${formatTime(sent.event.at)}, so request ${request.msg_id}, sent at ${formatTime(invokedAt)}, got no reply.`,
      )
    }
  },
}
