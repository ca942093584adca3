import { formatObserved } from '../common/format.ts'
import type { ExplainedEvent, Explanation, Picture } from './explanation.ts'

/** What an explanation finds wrong. A view that doesn't draw the whole explanation marks this, and nothing else. */
export type Blame = {
  /** The event that Why points at. There's none if the failure is a count, because no single event is wrong. */
  event: ExplainedEvent | undefined
  marks: BlameMark[]
}

/** A node that is wrong at the simulated time `at`: in one event, or in its state, which `text` describes, as in "lacks 7". */
export type BlameMark = { node: string; at: number } & (
  | { kind: 'event'; event: ExplainedEvent }
  | { kind: 'state'; text: string }
)

export function getBlame({ picture, events, opensOn }: Explanation): Blame {
  const eventMarks = events.flatMap((event): BlameMark | [] => {
    const node = findWrongNode(event)
    return node === undefined ? [] : { kind: 'event', node, at: event.at, event }
  })
  return {
    event: picture.kind === 'tally' ? undefined : events[opensOn],
    marks: [...eventMarks, ...listStateMarks(picture)],
  }
}

export const isWrongEvent = ({ kind }: Pick<ExplainedEvent, 'kind'>) => kind === 'missing' || kind === 'error'

function findWrongNode(event: ExplainedEvent): string | undefined {
  const { comparison, node } = event
  if (comparison?.rows.some(({ role }) => role === 'has' || role === 'assigned')) return comparison.node
  return isWrongEvent(event) ? node : undefined
}

function listStateMarks(picture: Picture): BlameMark[] {
  switch (picture.kind) {
    case 'sequence': {
      const { at = 0, states = [] } = picture.outcome ?? {}
      return states.flatMap(({ node, text, isWrong }) => (isWrong ? { kind: 'state', node, at, text } : []))
    }
    case 'spread':
      return picture.rows.flatMap(({ nodes, arrivesAt, isWrong }) => {
        const value = formatObserved(picture)
        const text = arrivesAt === undefined ? `never got ${value}` : `got ${value} late`
        const at = arrivesAt ?? picture.to
        return isWrong ? nodes.map((node) => ({ kind: 'state', node, at, text })) : []
      })
    // These pictures are about messages and links, and not about what a replica has.
    case 'tally':
    case 'tree':
      return []
  }
}

/** Where a time axis has its one cross: at the last mark, or else at the blamed event. */
export function getBlameTime({ event, marks }: Blame): number | undefined {
  return marks.length > 0 ? Math.max(...marks.map(({ at }) => at)) : event?.at
}
