import type { Run } from '#checks'
import { type Body, type Operation, withoutIds } from '#trace'

// The requests of the task that calculates fanouts.

export type Calculation = { nodes: number; target: number; rounds: number }
export type Simulation = { nodes: number; fanout: number; rounds: number; trials: number }

/** A request, and what came back; the answer is undefined when none came. */
export type Asked<Question> = { question: Question; operation: Operation; answer: Body | undefined }

export type Model = 'independent' | 'epidemic'

/** Without a `model` the independent one is meant. */
export function isOf(request: Body, model: Model): boolean {
  return (request.model ?? 'independent') === model
}

/** The calculations of one model that a run asks for. */
export function calculationsIn(run: Run, model: Model): Asked<Calculation>[] {
  return asked(run, 'calc_fanout', (request) => {
    const { nodes, target_prob: target, rounds } = request
    return isOf(request, model) ? ({ nodes, target, rounds } as Calculation) : undefined
  })
}

export function simulationsIn(run: Run): Asked<Simulation>[] {
  return asked(run, 'simulate_gossip', (request) => request as unknown as Simulation)
}

function asked<Question>(
  { index }: Run,
  type: string,
  read: (request: Body) => Question | undefined,
): Asked<Question>[] {
  return index.operations.flatMap((operation) => {
    const { request, reply } = operation
    const question = request.type === type ? read(request) : undefined
    return question === undefined ? [] : [{ question, operation, answer: reply?.body }]
  })
}

/** A request or an answer in words: calc_fanout with nodes 25, target_prob 0.99 and rounds 5. */
export function bodyText(body: Body): string {
  const { type, ...fields } = withoutIds(body)
  const parts = Object.entries(fields).map(([name, value]) => `${name} ${JSON.stringify(value)}`)
  if (parts.length === 0) return type
  const last = parts.at(-1)
  return `${type} with ${parts.length === 1 ? last : `${parts.slice(0, -1).join(', ')} and ${last}`}`
}
