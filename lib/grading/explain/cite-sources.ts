import path from 'node:path'
import { groupBy } from '../../common/collections.ts'
import type { CodeLine, CodeStep } from '../../runtime/program/code-recording.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'
import type { Step } from '../checks/steps.ts'
import type { CheckResult } from '../report/report.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { findHandlerEffects } from './handler-effects.ts'
import { placeEffects } from './place-effects.ts'
import { selectVariableHistory } from './select-history.ts'

/** Beyond these sizes, the extra run would noticeably delay the report. */
const maxEvents = 2000
const maxCodeLength = 50_000

type CitedRun = { task: string; sandbox: ProgramRunner; bundle: Bundle; trace: Trace; addsHistory?: boolean }

/**
 * Adds `source` and `effect` to the steps of the checks that failed in this run. Reruns it, unless it's large. With
 * `addsHistory`, the first of those checks also gets its `history`.
 */
export async function citeSources(checks: CheckResult[], run: CitedRun): Promise<CheckResult[]> {
  const { task, sandbox, bundle, trace } = run
  const runId = runIdForPlan(task, trace.plan)
  const isCitable = ({ replay, steps = [] }: CheckResult) => replay === runId && steps.some(isAboutMessage)
  const isSmall = trace.events.length <= maxEvents && bundle.code.length <= maxCodeLength
  if (!isSmall || sandbox.record === undefined || !checks.some(isCitable)) return checks
  const { recordCode } = await import('../../runtime/recording/record-code.ts')
  const recording = await recordCode(sandbox, bundle, trace, { auditsWrites: true })
  if (recording.kind !== 'recorded') return checks
  const failedRun = new Run(trace)
  const lines = mapEventsToLines(recording.steps, failedRun)
  const toSource = ({ file, line }: CodeLine) => ({
    file: path.relative(path.dirname(bundle.file), file).replaceAll(path.sep, '/'),
    line,
  })
  // A traffic rule is about what the nodes sent, not about their state.
  const candidates = run.addsHistory ? checks.filter((check) => isCitable(check) && !check.traffic) : []
  const featured = candidates.find(({ required }) => required) ?? candidates[0]
  return checks.map((check) => {
    if (!isCitable(check)) return check
    const effects = findHandlerEffects(check, failedRun, recording.steps)
    const cite = (step: Step): Step => {
      const source = isAboutMessage(step) ? lines.get(step.eventId ?? -1) : undefined
      const { effect } = step
      return {
        ...step,
        ...(source && { source: toSource(source) }),
        ...(effect && {
          effect: effect.kind === 'unchanged' ? { ...effect, lastLine: toSource(effect.lastLine) } : effect,
        }),
      }
    }
    const cited = { ...check, steps: placeEffects(check.steps ?? [], effects, failedRun).map(cite) }
    const history =
      check === featured ? selectVariableHistory(cited, failedRun, recording.steps, toSource) : []
    return history.length > 0 ? { ...cited, history } : cited
  })
}

function isAboutMessage({ kind }: Step): boolean {
  return kind === 'send' || kind === 'deliver'
}

/** A node's send gets the line that sent it. A delivery, and a client's send, get the first line of its handler. */
function mapEventsToLines(steps: CodeStep[], run: Run): Map<number, CodeLine> {
  const cited = new Map<number, CodeLine>()
  for (const { eventId, line } of steps.flatMap(({ sends }) => sends)) if (line) cited.set(eventId, line)
  const handlers = steps.flatMap(({ eventId = -1, lines }) => {
    const event = run.trace.events[eventId]
    return event?.kind === 'deliver' && lines.length > 0 ? { event, lines } : []
  })
  for (const group of groupBy(handlers, ({ event }) => isClient(event.src)).values()) {
    // A line that runs for every message is a filter or a dispatcher, unless all the messages are handled alike.
    const isShared = ({ file, line }: CodeLine) =>
      group.every(({ lines }) => lines.some((other) => other.file === file && other.line === line))
    const types = new Set(group.map(({ event }) => run.messageOf(event).event.body.type))
    for (const { event, lines } of group) {
      const first = ((types.size > 1 && lines.find((line) => !isShared(line))) || lines[0]) as CodeLine
      cited.set(event.id, first)
      if (event.cause !== undefined && isClient(event.src)) cited.set(event.cause, first)
    }
  }
  return cited
}
