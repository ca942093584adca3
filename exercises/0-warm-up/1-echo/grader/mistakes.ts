import { cite, format, type Mistake } from '#checks'
import { missingReply } from '#mistakes'

export const mistakes: Mistake[] = [
  {
    slug: 'missing-in-reply-to',
    title: "A message to the client doesn't name its request",
    cause:
      "The message's in_reply_to is missing or wrong. A one-way send doesn't set that field. " +
      'A client can have several requests pending, so it ignores messages without the right in_reply_to.',
    fix: "Send echo_ok as a reply, which gets the request's msg_id as its in_reply_to. Return it, or in Go call Reply.",
    *evidence(run) {
      for (const operation of run.requests('echo').filter(({ reply }) => !reply)) {
        const { client, node, request, invokedAt } = operation
        const sent = run
          .events('send')
          .find(({ src, dest, at }) => src === node && dest === client && at >= invokedAt)
        // A message that names a request may be a late reply to an earlier one.
        if (!sent || ('in_reply_to' in sent.body && run.triggerOf(sent).message !== operation.sent)) continue
        const detail = 'in_reply_to' in sent.body ? 'with the wrong' : 'without'
        const messageType = format.type(sent.body.type)
        const sentAt = format.time(sent.at)
        const requestedAt = format.time(invokedAt)
        const text =
          `${node} sent ${client} ${messageType} ${detail} "in_reply_to" at ${sentAt}, ` +
          `and request ${request.msg_id}, sent at ${requestedAt}, got no reply.`
        yield cite([operation, sent], text)
      }
    },
  },
  missingReply,
]
