import { type CopyResult, matchesCopy } from '../../../simulator/protocol/json-copy.ts'
import type { Body } from '../../../simulator/protocol/message.ts'

/**
 * What a node replies when it is asked outside the network, for others to look at: a copy, or what is wrong with it.
 * As long as a reply has not changed its copy is the same, which saves whoever looks the comparing.
 */
export function createReplyCache(
  copy: (body: object, before: Body | undefined) => CopyResult,
): (index: number, body: object) => Body | string {
  const last: { [index: number]: Body } = Object.create(null)
  return (index, body) => {
    try {
      const before = last[index]
      if (before !== undefined && matchesCopy(body, before)) return before
      const copied = copy(body, before)
      switch (copied.kind) {
        case 'copied':
          last[index] = copied.body
          return copied.body
        case 'refused':
          return copied.problem
        case 'too-large':
          return tooLarge
      }
    } catch {
      // Getters and proxies of the program's own run here. Whatever they throw stays theirs.
      return untouchable
    }
  }
}

const tooLarge = 'it is larger than a message may be'
const untouchable = 'reading its fields threw an error'
