import { formatTime, pluralize } from '../format.ts'
import type { Run } from '../run.ts'

export function detectMessageToSelf({ index }: Run): string | undefined {
  const selfSends = index.serverMessages.filter(({ event }) => event.src === event.dest)
  const [first] = selfSends
  if (first === undefined) return undefined
  const { src, at } = first.event
  const nodeSelfSends = selfSends.filter(({ event }) => event.src === src)
  const nodeSends = index.serverMessages.filter(({ event }) => event.src === src)
  return `${src} sent ${nodeSelfSends.length} of its ${pluralize(nodeSends.length, 'message')} to itself, starting at ${formatTime(at)}.`
}
