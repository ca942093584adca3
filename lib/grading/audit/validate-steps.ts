import type { Trace } from '../../simulator/trace/trace.ts'
import type { Step } from '../checks/steps.ts'

export type StepProblem =
  | 'no-anchor'
  | 'out-of-order'
  | 'unknown-event'
  | 'wrong-time'
  | 'wrong-node'
  | 'wrong-link'

/** Checks a finding's steps against the trace that they explain. `dev check` does this for every known mistake. */
export function validateSteps(steps: Step[], { events, plan }: Trace): StepProblem | undefined {
  if (!steps.some(({ eventId, kind }) => eventId !== undefined || kind === 'missing')) return 'no-anchor'
  for (const [index, { at, eventId, node, link }] of steps.entries()) {
    if (!(at >= (steps[index - 1]?.at ?? 0))) return 'out-of-order'
    if (node !== undefined && !plan.nodes.includes(node)) return 'wrong-node'
    if (eventId === undefined) continue
    const event = events[eventId]
    if (event === undefined) return 'unknown-event'
    if (event.at !== at) return 'wrong-time'
    const involved = 'src' in event ? [event.src, event.dest] : 'node' in event ? [event.node] : []
    if (node !== undefined && !involved.includes(node)) return 'wrong-node'
    if (link !== undefined && (link.from !== involved[0] || link.to !== involved[1])) return 'wrong-link'
  }
  return undefined
}
