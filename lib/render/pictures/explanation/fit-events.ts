import { sum } from '../../../common/collections.ts'
import { pluralize } from '../../../common/format.ts'
import type { ExplainedEvent, Explanation } from '../../../report/explanation.ts'
import type { RenderOptions } from '../../format/render-options.ts'

/** An event's rows, with and without the variables that it changed. `bare` is a lost message's arrow alone. */
export type EventBlock = { event: ExplainedEvent; full: string[]; brief: string[]; bare: string[] }

/**
 * Fills `height` rows with the selected event, then with the others by priority, and last with their variables.
 * `omitted` counts the rest, on each side of the selection.
 */
export function fitEvents(
  blocks: EventBlock[],
  { selected, opensOn, height }: { selected: number; height: number } & Pick<Explanation, 'opensOn'>,
  { width, symbols: { arrows } }: RenderOptions,
): { rows: string[]; omitted: string } {
  const getPriority = (index: number) => {
    if (index === selected) return -2
    if (index === opensOn) return -1
    return blocks[index]?.event.priority ?? 0
  }
  const order = [...blocks.entries()].sort(
    ([a], [b]) => getPriority(a) - getPriority(b) || Math.abs(a - opensOn) - Math.abs(b - opensOn),
  )
  const drawn = blocks.map(({ full }, index) => (index === selected ? full : []))
  const draw = (index: number, rows: string[]) => {
    if (drawn.with(index, rows).flat().length <= height) drawn[index] = rows
  }
  for (const [index, { bare, brief }] of order.slice(1)) {
    draw(index, bare)
    draw(index, brief)
  }
  for (const [index, { full }] of order) draw(index, full)

  const describeSide = (arrow: string, side: number) => {
    const hidden = blocks.filter(
      (_, index) => drawn[index]?.length === 0 && Math.sign(index - selected) === side,
    )
    if (hidden.length === 0) return []
    const counts = countEvents(hidden.map(({ event }) => event))
    // The code's title shares this row.
    return [`${arrow} ${counts.length <= width / 3 ? counts : `${hidden.length} more`}`]
  }
  return {
    rows: [...drawn.flat(), ...Array<string>(height).fill('')].slice(0, height),
    omitted: [...describeSide(arrows.up, -1), ...describeSide(arrows.down, 1)].join('  '),
  }
}

/** "2 requests, 1 fault, 3 more" */
function countEvents(events: ExplainedEvent[]): string {
  const named = ['request', 'fault'].flatMap((kind) => {
    const count = sum(events.map(({ standsFor }) => (standsFor?.kind === kind ? standsFor.count : 0)))
    return count > 0 ? pluralize(count, kind) : []
  })
  const others = events.filter(({ standsFor }) => !standsFor).length
  return [...named, ...(others > 0 ? [`${others} more`] : [])].join(', ')
}
