import { type Finding, fail, formatNumber, formatTime, holds, pluralize, type Run, step } from '#checks'
import { maxLoad, maxNodesPerMessage } from '../bounds.ts'

export function checkLoad({ trace: { plan, end }, index }: Run): Finding {
  const { length } = index.serverMessages
  // Round the duration up, because a program may send at both the start and the end of the run.
  const load = length / plan.nodes.length / Math.ceil(plan.until / 1000)
  if (load <= maxLoad) return holds
  const countSent = (node: string) => index.serverMessages.filter(({ event }) => event.src === node).length
  const busiest = plan.nodes.reduce((a, b) => (countSent(b) > countSent(a) ? b : a))
  const last = index.serverMessages.findLast(({ event }) => event.src === busiest)
  return fail({
    reason: 'load-too-high',
    message: `${pluralize(plan.nodes.length, 'node')} sent ${pluralize(length, 'message')} in ${formatTime(end.at)} without any faults: at least ${formatNumber(Math.floor(load * 10) / 10)} per node per second. The limit is ${maxLoad}.`,
    expected: maxLoad,
    actual: load,
    steps: [
      last &&
        step.event(
          last.event,
          `${busiest} had sent ${pluralize(countSent(busiest), 'message')}, the most of any node.`,
        ),
    ],
  })
}

export function checkMessageSize({ index }: Run): Finding {
  for (const sent of index.serverMessages) {
    const nodeCount = new Set(JSON.stringify(sent.event.body).match(/\bn\d+\b/g)).size
    if (nodeCount <= maxNodesPerMessage) continue
    return fail({
      reason: 'message-too-large',
      message: `A message from ${sent.event.src} mentions ${nodeCount} nodes. The limit is ${maxNodesPerMessage}.`,
      expected: maxNodesPerMessage,
      actual: nodeCount,
      steps: [step.sent(sent)],
    })
  }
  return holds
}
