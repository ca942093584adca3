import { formatTime, type Mistake } from '#checks'
import { findEchoes } from '../checks/echo-replies.ts'

export const reusesRequestType: Mistake = {
  slug: 'same-type',
  title: "The reply reuses the request's type",
  cause: 'The handler returns the request body unchanged, so its type is still "echo".',
  fix: 'Set the type of the reply to "echo_ok".',
  evidence(run) {
    const echo = findEchoes(run).find(({ operation }) => operation.reply?.body.type === 'echo')
    if (echo === undefined) return undefined
    const { client, node, invokedAt } = echo.operation
    return `${client} sent ${node} an "echo" at ${formatTime(invokedAt)}, and the reply also had the type "echo".`
  },
}
