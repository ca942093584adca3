import { cite, type Evidence } from '../evidence.ts'
import { formatTime, formatType, pluralize } from '../format.ts'
import type { Run } from '../run.ts'

export function* detectMessageToSelf({ index }: Run): Iterable<Evidence> {
  const selfSends = index.serverMessages.filter(({ event }) => event.src === event.dest)
  for (const { event } of selfSends)
    yield cite(
      [event],
      `${event.src} sent ${formatType(event.body.type)} to itself at ${formatTime(event.at)}. The run had ${pluralize(selfSends.length, 'such message')}.`,
    )
}
