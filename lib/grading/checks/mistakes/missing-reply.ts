import { cite, type Evidence } from '../evidence.ts'
import { formatTime, formatType } from '../format.ts'
import { couldReply, findLateReply } from '../requests/replies.ts'
import type { Run } from '../run.ts'
import type { Mistake } from './mistake.ts'

/** Detects a request of one of these types that was delivered but never got a reply. */
export function* detectMissingReply(run: Run, types: string[]): Iterable<Evidence> {
  const { end } = run.trace
  for (const operation of run.index.operations) {
    const { request, sent, reply, client, node, invokedAt } = operation
    if (!types.includes(request.type) || reply !== undefined || sent.drops.length > 0) continue
    if (!couldReply(run, operation) || findLateReply(operation) !== undefined) continue
    if (end.kind === 'capped' && end.at < invokedAt + 1000) continue
    yield cite(
      [operation],
      `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}, and ${node} never replied.`,
    )
  }
}

export const missingReply: Mistake = {
  slug: 'missing-reply',
  title: 'Missing reply',
  cause: 'The handler returns nothing or never finishes, so the client times out.',
  fix: 'Return the reply from every handler, even for a repeated request. An arrow function with braces needs an explicit return.',
  exampleTask: '0.1',
  evidence: (run) => detectMissingReply(run, Object.keys(run.plan.contract)),
}
