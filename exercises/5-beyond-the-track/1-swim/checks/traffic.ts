import { type Finding, formatNumber, formatTime, formatType, holds, pluralize, type Run } from '#checks'
import { mostLoad, mostNamed } from '../bounds.ts'

export function loadIsLow({ trace: { plan, end }, index }: Run): Finding {
  const { length } = index.serverMessages
  // A round at the very start and one at the very end both count.
  const load = length / plan.nodes.length / Math.ceil(plan.until / 1000)
  if (load <= mostLoad) return holds
  return {
    kind: 'fails',
    message: `${pluralize(plan.nodes.length, 'node')} sent ${pluralize(length, 'message')} in ${formatTime(end.at)} while nothing failed: at least ${formatNumber(Math.floor(load * 10) / 10)} per node and second, where ${mostLoad} are allowed.`,
  }
}

export function messagesAreSmall({ index }: Run): Finding {
  for (const { event } of index.serverMessages) {
    const named = new Set(JSON.stringify(event.body).match(/\bn\d+\b/g)).size
    if (named <= mostNamed) continue
    return {
      kind: 'fails',
      at: event.at,
      message: `${event.src} sent ${formatType(event.body.type)} to ${event.dest} at ${formatTime(event.at)} that names ${named} nodes; the star allows ${mostNamed}.`,
    }
  }
  return holds
}
