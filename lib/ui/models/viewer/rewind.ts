import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { buildPropagation } from '../cluster/build-propagation.ts'
import { findTrigger } from '../playback/explanation.ts'
import { findSameValue, type RunViewerState } from './viewer-state.ts'

/** Too short to appear in any displayed time. */
const instantMs = 1e-6

/**
 * Panes show the state at the end of the clock's instant, but one instant can hold several steps, such as an add and a
 * remove. This returns a viewer to draw, in which the changes that follow the selected step haven't happened yet.
 */
export function rewindToStep(viewer: RunViewerState): RunViewerState {
  const { network, explanation, flow, step = -1, at, node } = viewer
  const { trace } = network
  const eventId = explanation?.check.steps?.[step]?.eventId
  if (explanation === undefined || eventId === undefined) return viewer
  const lastId = Math.max(eventId, findTrigger(network, eventId)?.id ?? 0)
  const isChange = (event: TraceEvent) => event.kind === 'learn' || event.kind === 'forget'
  // A handler's changes are observed after it returns, so they belong to the event that caused them.
  const isLater = (event: TraceEvent) =>
    event.at === at && ((isChange(event) ? event.cause : undefined) ?? event.id) > lastId
  const isAboutAnyValue = explanation.value === undefined && !viewer.chart
  const isVisible = (event: TraceEvent) =>
    (event.kind === 'crash' ||
      (isChange(event) &&
        (isAboutAnyValue || explanation.steps.some(({ value }) => value?.value === event.value)))) &&
    event.node === node
  if (!trace.events.some((event) => isLater(event) && isVisible(event))) return viewer
  const events = trace.events.map((event) => (isLater(event) ? { ...event, at: at + instantMs } : event))
  const { violation } = explanation
  const rewound = {
    ...network,
    propagation: buildPropagation({ ...trace, events }),
    rewoundTo: { id: lastId, at },
  }
  return {
    ...viewer,
    network: rewound,
    flow: { ...flow, value: findSameValue(rewound, flow.value) },
    // The failure can't be marked before the changes that lead to it.
    explanation: {
      ...explanation,
      value: undefined,
      violation: { ...violation, at: Math.max(violation.at, at + instantMs) },
    },
  }
}
