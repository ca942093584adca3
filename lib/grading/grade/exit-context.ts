import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { formatTime, formatValue } from '../checks/format.ts'

/**
 * What was special on the node on which a run ended, in sentences: that it is alone or had just come back, and the
 * message in hand. Whoever looks at the line alone may think of none of it.
 */
export function describeExitContext({ plan, events, end }: Trace): string[] {
  if (!('node' in end) || end.node === '') return []
  const { node } = end
  const start = events.findLast((event) => event.kind === 'start' && event.node === node)
  const arrivals = events.filter(
    (event): event is EventOf<'deliver'> =>
      event.kind === 'deliver' && event.dest === node && event.id > (start?.id ?? -1),
  )
  const bodyOf = ({ message }: EventOf<'deliver'>) =>
    events.find((event): event is EventOf<'send'> => event.kind === 'send' && event.message === message)?.body
  const [last] = arrivals.slice(-1)
  const said: string[] = []
  if (last !== undefined && end.while.startsWith('the handler of'))
    said.push(`It was handling ${formatValue(bodyOf(last))} from ${last.src}.`)
  else if (last !== undefined && end.while === protocolViolation)
    said.push(
      `The last message it got was ${formatValue(bodyOf(last))} from ${last.src}, at ${formatTime(last.at)}.`,
    )
  if (plan.nodes.length === 1) said.push(`${node} is alone in this run: it has no peers.`)
  else if (plan.topology?.[node]?.length === 0)
    said.push(`The topology of this run gives ${node} no neighbours.`)
  if (start?.kind === 'start' && start.again)
    said.push(`${node} had been down, and started at ${formatTime(start.at)} with nothing remembered.`)
  return said
}
