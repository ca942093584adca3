import type { Run } from '#checks'
import type { Operation } from '#trace'
import { aloneIn, entriesBy, shownBy, shows } from './answers-alone.ts'
import type { Entry } from './entry-order.ts'
import { Replica } from './replica.ts'

// Answers of nodes that hear of no other, beside those that they should have given.

export type Read = { operation: Operation; key: string; held: Entry | undefined; isRight: boolean }

/** All reads, with what the node should have held. */
export function readsIn(run: Run): Read[] {
  return [...aloneIn(run).values()].flatMap((operations) => {
    const replica = new Replica()
    return operations.flatMap((operation): Read[] => {
      const { node, request, reply } = operation
      for (const [key, entry] of entriesBy(node, request, reply?.body)) replica.take(key, entry)
      if (request.type !== 'kv_read') return []
      const key = request.key as string
      const held = replica.get(key)
      return [{ operation, key, held, isRight: shows(shownBy(reply?.body), held) }]
    })
  })
}
