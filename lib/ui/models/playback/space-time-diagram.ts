import { isClient } from '../../../simulator/protocol/message.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { PropagatedValue } from '../cluster/propagation.ts'
import { buildDiagramEvents, type DiagramEvent } from './message-events.ts'

/** Built once per trace, so that any viewport renders quickly. */
export type SpaceTimeDiagram = {
  nodes: string[]
  hasClients: boolean
  /** Sorted by time. */
  rows: DiagramRow[]
}

/** `messages` restricts the diagram, `node` always gets a column, and `allEvents` avoids rereading the trace. */
export type DiagramFilter = {
  messages?: ReadonlySet<number> | undefined
  /** The value that `messages` carry. Changes to unrelated values are omitted. */
  value?: PropagatedValue | undefined
  node?: string | undefined
  allEvents?: DiagramEvent[]
}

/** When a check starts failing. `unsent` is the link on which an expected message was never sent. */
export type FailureMarker = {
  at: number
  check: string
  isStar?: boolean
  unsent?: { from: string; to: string }
}

export type DiagramRow =
  | { kind: 'event'; at: number; event: DiagramEvent }
  | { kind: 'unsent'; at: number; from: string; to: string }
  | ({ kind: 'failure' } & FailureMarker)

export function buildDiagram(
  trace: Trace,
  failure: FailureMarker | undefined,
  filter: DiagramFilter = {},
): SpaceTimeDiagram {
  const { messages, value, node, allEvents = buildDiagramEvents(trace) } = filter
  let diagram: SpaceTimeDiagram | undefined
  function build(): SpaceTimeDiagram {
    const events =
      messages === undefined ? allEvents : allEvents.filter((event) => passesFilter(event, messages, value))
    const { nodes } = trace.plan
    // In a large cluster, omit the nodes that aren't involved.
    const involved =
      messages === undefined || nodes.length <= smallClusterSize
        ? nodes
        : [node, ...listParticipantColumns([failure?.unsent ?? {}, ...events])]
    return {
      nodes: nodes.filter((name) => involved.includes(name)),
      hasClients: involvesClients(events),
      rows: buildRows(events, failure, messages && value),
    }
  }
  // A live run gets a new diagram on every frame, and most frames don't show it.
  const get = () => (diagram ??= build())
  return {
    get nodes() {
      return get().nodes
    },
    get hasClients() {
      return get().hasClients
    },
    get rows() {
      return get().rows
    },
  }
}

const smallClusterSize = 8

/** Faults always pass the filter, and log lines never do. In a store, all writes to the value's key are related. */
function passesFilter(
  { message, kind, about }: DiagramEvent,
  messages: ReadonlySet<number>,
  selected: PropagatedValue | undefined,
): boolean {
  if (message !== undefined) return messages.has(message)
  if (about === undefined) return kind !== 'note'
  if ('message' in about) return messages.has(about.message)
  const key = selected?.record?.key
  return key === undefined ? about.value === selected?.value : about.record?.key === key
}

function buildRows(events: DiagramEvent[], failure?: FailureMarker, value?: PropagatedValue): DiagramRow[] {
  const follow = (event: DiagramEvent) => (value && event.follow?.(value.value)) ?? event
  const rows: DiagramRow[] = events.map((event) => ({ kind: 'event', at: event.at, event: follow(event) }))
  if (failure === undefined) return rows
  const next = rows.findIndex(({ at }) => at > failure.at)
  const { at, unsent } = failure
  const cause: DiagramRow[] = unsent ? [{ kind: 'unsent', at, from: unsent.from, to: unsent.to }] : []
  return rows.toSpliced(next === -1 ? rows.length : next, 0, ...cause, { kind: 'failure', ...failure })
}

/** In order of first appearance. */
export function listParticipantColumns(events: Pick<DiagramEvent, 'from' | 'to'>[]): string[] {
  const columns = new Set<string>()
  for (const { from, to } of events)
    for (const name of [columnOf(from), columnOf(to)]) if (name !== undefined) columns.add(name)
  return [...columns]
}

export function involvesClients(events: DiagramEvent[]): boolean {
  return events.some(({ from, to }) => columnOf(from) === clientColumn || columnOf(to) === clientColumn)
}

/** All clients share one column, because a workload may have hundreds. */
export const clientColumn = 'c*'

export function columnOf(name: string | undefined): string | undefined {
  return name !== undefined && isClient(name) ? clientColumn : name
}
