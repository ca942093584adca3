import type { GradeEvent } from '../../report/grade-event.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Execution } from '../../rules/grader/execution.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import type { SandboxRunOptions } from '../../runtime/sandbox/sandbox.ts'
import { createCutoffEnd, getHandlerLabel, type TraceEvent } from '../../simulator/trace/event.ts'
import { getContentKey } from '../../simulator/trace/lazy-body.ts'
import { defaultCaps } from '../../simulator/trace/plan.ts'
import { evaluateRun } from './evaluate.ts'
import { classifyRun } from './run-outcome.ts'

/** About a second of CPU time in Go. */
const messagesPerUpdate = 1000

/** Average copies of a message on a link. A flood that ends by itself, as with a counter for each rumor, sends a few. */
const minCopies = 50

/**
 * A Go program needs a minute or more to reach a plan's cap on messages. So this reports a run's progress, and judges
 * the run whenever its message count doubles. A runaway ends there if it's a storm or has failed a required check.
 * Traffic that is merely heavy continues. The cutoff depends only on the run, so a replay ends at the same message.
 */
export function stopRunawaysEarly(
  grader: Grader,
  { execution, onEvent }: { execution: Execution; onEvent?(event: GradeEvent): void },
): SandboxRunOptions {
  if (!execution.stopsRunawaysEarly) return {}
  const counts = new WeakMap<TraceEvent[], number>()
  return {
    findCutoff(events, from, plan) {
      let count = counts.get(events) ?? 0
      for (let index = from; index < events.length; index++) {
        const { kind, at } = events[index] as TraceEvent
        if (kind !== 'send') continue
        // As at a cap, the run ends with the first message beyond the limit.
        const messages = count++
        if (messages === 0 || messages % messagesPerUpdate !== 0) continue
        onEvent?.({ kind: 'traffic', scenario: plan.scenario, messages, at, until: plan.until })
        const isHeadingForCap = messages * plan.until > (plan.caps?.messages ?? defaultCaps.messages) * at
        if (!isHeadingForCap || !Number.isInteger(Math.log2(messages / messagesPerUpdate))) continue
        const end = createCutoffEnd('messages', messages, at)
        const run = new Run({ version: 1, plan, events: events.slice(0, index + 1), end })
        if (isRepetitive(run) && classifyRun(evaluateRun(grader, run)) !== 'inconclusive')
          return { length: index + 1, end: { ...end, ...findLastHandler(run) } }
      }
      counts.set(events, count)
      return undefined
    },
  }
}

/** Lets the report say which message a storm was responding to. */
function findLastHandler(run: Run) {
  const last = run.index.serverMessages.at(-1)
  if (last === undefined || last.event !== run.trace.events.at(-1)) return undefined
  const trigger = run.triggerOf(last)
  return trigger.kind === 'node'
    ? { node: last.event.src, while: getHandlerLabel(trigger.body.type) }
    : undefined
}

function isRepetitive({ index: { serverMessages } }: Run): boolean {
  const keys = serverMessages.map(({ event: { src, dest, body } }) => `${src} ${dest} ${getContentKey(body)}`)
  return keys.length > minCopies * new Set(keys).size
}
