import { formatType } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import { type Step, step } from '../steps.ts'
import type { DeliveredMessage, ReorderedRemoval } from './reordered-removal.ts'
import type { WaitChain } from './wait-chain.ts'

const maxWaitsShown = 4

export function describeWaitChain(waits: WaitChain, at: number): Step {
  const [from = '', to = ''] = waits.nodes
  return step.cause(step.note(at, formatWaitChain(waits), { node: from, link: { from, to } }))
}

function formatWaitChain({ nodes, end }: WaitChain): string {
  const waits = nodes.slice(1).map((node, i) => `${nodes[i]}${i === 0 ? ' waited' : ''} for ${node}`)
  if (end === 'cycle') return `${waits.join(', ')}: a circular wait.`
  const rest = waits.length > maxWaitsShown ? `, and so on through ${nodes.length} nodes` : ''
  const text = `${waits.slice(0, maxWaitsShown).join(', ')}${rest}.`
  return end === 'no-reply' ? `${text} ${nodes.at(-1)} never replied.` : text
}

export function describeReorderedRemoval(
  node: string,
  value: Value,
  { removed, added }: ReorderedRemoval,
): Step[] {
  const source = ({ sent: { event } }: DeliveredMessage) => `${formatType(event.body.type)} from ${event.src}`
  return [
    step.event(removed.delivery, `${node} received the removal first, in ${source(removed)}.`, value),
    step.cause(
      step.event(added.delivery, `${node} then received the element in ${source(added)} and stored it.`),
    ),
  ]
}
