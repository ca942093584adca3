import type { IndexedTrace } from '../../rules/checks/memoize-per-run.ts'
import { harnessClientId } from '../../simulator/protocol/message.ts'

/** The fields with which the tasks' requests add data. Reads, removes and settings have none of them. */
const dataFields = ['message', 'element', 'elements', 'add_set', 'value', 'entries', 'delta']

/** Whether every write that was answered by time `at` got an error, as from a stub. Such replicas are equal, but useless. */
export function rejectsEveryWrite({ index }: IndexedTrace, at: number): boolean {
  const replies = index.operations
    .filter(
      ({ client, request }) => client !== harnessClientId && dataFields.some((field) => field in request),
    )
    .flatMap(({ reply }) => (reply && reply.at <= at ? reply.body : []))
  return replies.length > 0 && replies.every(({ type }) => type === 'error')
}
