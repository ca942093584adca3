import { type CopyResult, matchesCopy } from '../../simulator/protocol/json-copy.ts'
import type { Body } from '../../simulator/protocol/message.ts'

/**
 * Copies a node's replies to state queries, or returns an error message. An unchanged reply yields the same copy, so
 * that the observer can compare by identity.
 */
export function createReplyCache(
  copy: (body: object, previous: Body | undefined) => CopyResult,
): (index: number, body: object) => Body | string {
  const cache: { [index: number]: Body } = Object.create(null)
  return (index, body) => {
    try {
      const previous = cache[index]
      if (previous !== undefined && matchesCopy(body, previous)) return previous
      const copied = copy(body, previous)
      switch (copied.kind) {
        case 'copied':
          cache[index] = copied.body
          return copied.body
        case 'invalid':
          return copied.detail
        case 'too-large':
          return 'it exceeds the message size limit'
      }
    } catch {
      // The program's getters and proxy traps run here, and their errors must not reach the host.
      return 'reading its fields threw an error'
    }
  }
}
