import type { Mistake } from '#checks'
import { detectMissingReply } from '#mistakes'
import { findEchoes } from '../checks/echo-replies.ts'

export const handlerReturnsNothing: Mistake = {
  slug: 'answers-nothing',
  title: 'The handler returns nothing',
  cause: "A handler's return value is its reply. This handler returns nothing, so the client times out.",
  fix: "Return { type: 'echo_ok', echo }. An arrow function with braces needs an explicit return.",
  *evidence(run) {
    const clients = new Set(findEchoes(run).map(({ operation }) => operation.client))
    if (!run.index.sent.some(({ event }) => clients.has(event.dest))) yield* detectMissingReply(run, ['echo'])
  },
}
