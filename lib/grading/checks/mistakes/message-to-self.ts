import { formatTime, pluralize } from '../format.ts'
import type { Run } from '../run.ts'

/** A node sent messages over the network to itself. */
export function detectMessageToSelf({ index }: Run): string | undefined {
  const own = index.serverMessages.filter(({ event }) => event.src === event.dest)
  const [first] = own
  if (first === undefined) return undefined
  const { src, at } = first.event
  const its = own.filter(({ event }) => event.src === src)
  const all = index.serverMessages.filter(({ event }) => event.src === src)
  return `${src} sent ${its.length} of its ${pluralize(all.length, 'message')} to itself, the first at ${formatTime(at)}.`
}
