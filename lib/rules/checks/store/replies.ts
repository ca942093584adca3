import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { fail, type Violation } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'

/** Whether the reply is Maelstrom's error 20, `key-does-not-exist`. */
export function isKeyNotFound({ reply }: Operation): boolean {
  return reply?.body.type === 'error' && reply.body.code === 20
}

/** Fails if one of the observer's own reads got an unusable reply or had side effects. */
export function findUnreadableStore({ trace }: Run): Violation | undefined {
  const event = trace.events.find((event) => event.kind === 'unreadable')
  if (event === undefined) return undefined
  return fail({
    reason: 'unreadable-state',
    message: `Couldn't read ${event.node}'s state: ${event.detail}.`,
    steps: [step.event(event, `The workbench tried to read ${event.node}'s state.`)],
  })
}
