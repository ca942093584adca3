import { formatType } from '../../common/format.ts'
import { isService } from './message.ts'

/** Completes a sentence about a node or a handler that sent a message to one of Maelstrom's services in a task. */
export function describeServiceCall(type: unknown, service: string): string {
  return `sent ${formatType(type)} to ${service}, but no task provides that Maelstrom service`
}

/** Completes a sentence about a read handler that sent this message. */
export function describeSendInRead(
  type: unknown,
  dest: unknown,
  { services }: { services?: boolean },
): string {
  return !services && typeof dest === 'string' && isService(dest)
    ? `${describeServiceCall(type, dest)}. Reply from the node's own state`
    : describeSideEffect('sent a message')
}

export function describeSideEffect(effect: string): string {
  return `${effect}, but reads must not have side effects`
}
