import { type Finding, holds } from '../../../../lib/check/finding.ts'
import type { Run } from '../../../../lib/check/run.ts'
import { aType, count, number, time } from '../../../../lib/check/words.ts'
import { mostLoad, mostNamed } from '../bounds.ts'

export function loadIsLow({ trace: { plan, end }, facts }: Run): Finding {
  const { length } = facts.serverMessages
  // A round at the very start and one at the very end both count.
  const load = length / plan.nodes.length / Math.ceil(plan.until / 1000)
  if (load <= mostLoad) return holds
  return {
    kind: 'fails',
    message: `${count(plan.nodes.length, 'node')} sent ${count(length, 'message')} in ${time(end.at)} while nothing failed: at least ${number(Math.floor(load * 10) / 10)} per node and second, where ${mostLoad} are allowed.`,
  }
}

export function messagesAreSmall({ facts }: Run): Finding {
  for (const { event } of facts.serverMessages) {
    const named = new Set(JSON.stringify(event.body).match(/\bn\d+\b/g)).size
    if (named <= mostNamed) continue
    return {
      kind: 'fails',
      at: event.at,
      message: `${event.src} sent ${aType(event.body.type)} to ${event.dest} at ${time(event.at)} that names ${named} nodes; the star allows ${mostNamed}.`,
    }
  }
  return holds
}
