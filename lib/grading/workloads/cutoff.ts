import type { RunEnd, TraceEvent } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { estimateEventBytes, estimatePlanBytes, traceLimitBytes, traceLimitMb } from './memory-budget.ts'
import { findStormCutoff } from './message-storm.ts'
import { findSendLoopCutoff } from './send-loop.ts'

type Cutoff = { length: number; end: RunEnd }

/** Returns a function that scans each new batch of events, which starts at `from`, for a reason to stop the test. */
export function createCutoffFinder(plan: Plan, { isRealTime }: { isRealTime: boolean }) {
  let bytes = 0
  const findMemoryCutoff = (events: TraceEvent[], from: number): Cutoff | undefined => {
    // The sandbox may start a run over.
    if (from === 0) bytes = estimatePlanBytes(plan.operations.length)
    for (let index = from; index < events.length; index++) {
      const event = events[index] as TraceEvent
      bytes += estimateEventBytes(event)
      if (bytes <= traceLimitBytes) continue
      const site = { at: event.at, node: '', while: '', stack: '' }
      return { length: index + 1, end: { kind: 'capped', cap: 'trace-size', limit: traceLimitMb, ...site } }
    }
    return undefined
  }
  return (events: TraceEvent[], from: number): Cutoff | undefined =>
    [
      findSendLoopCutoff(events, from),
      isRealTime ? undefined : findStormCutoff(events, from, plan),
      findMemoryCutoff(events, from),
    ]
      .filter((cutoff) => cutoff !== undefined)
      // Taking the earliest makes the result independent of how events are batched.
      .sort((a, b) => a.length - b.length)[0]
}
