import { cite, formatTime, type Mistake } from '#checks'
import { findEchoes } from '../checks/echo-replies.ts'

export const reusesRequestType: Mistake = {
  slug: 'same-type',
  title: "The reply reuses the request's type",
  cause: 'The handler returns the request body, or copies its type into the reply.',
  fix: 'Set the type of the reply to "echo_ok".',
  *evidence(run) {
    for (const { operation } of findEchoes(run))
      if (operation.reply?.body.type === 'echo')
        yield cite(
          [operation],
          `${operation.client} sent ${operation.node} an "echo" at ${formatTime(operation.invokedAt)}, and the reply also had the type "echo".`,
        )
  },
}
