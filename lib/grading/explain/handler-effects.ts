import {
  type CodeStep,
  dropImpliedChanges,
  type VariableChange,
} from '../../runtime/program/code-recording.ts'
import { isClient, type Value, valueKey } from '../../simulator/protocol/message.ts'
import { containsValue, type SentMessage } from '../../simulator/trace/trace-index.ts'
import type { Run } from '../checks/run.ts'
import { findCauseStep, type HandlerEffect, type StateChange, type Step } from '../checks/steps.ts'
import { hasArrived } from '../checks/values/link-traffic.ts'
import type { CheckResult } from '../report/report.ts'

/** These keep a report short enough for one screen. */
const maxEffects = 3
const maxChanges = 2
/** Summarizing takes quadratic time, and a step with more changes has no decisive one. */
const maxRecordedChanges = 300

/** What the receivers did with the messages in a failure's steps. Prefers the cause, then peers' messages, then late steps. */
export function findHandlerEffects(
  { steps = [], value }: CheckResult,
  run: Run,
  codeSteps: CodeStep[],
): Map<Step, HandlerEffect> {
  const handlers = new Map(codeSteps.map((codeStep) => [codeStep.eventId, codeStep]))
  const cause = findCauseStep(steps)
  const rank = (step: Step) => (step === cause || step.passesIf ? 0 : step.link ? 1 : 2)
  const isRelevant = ({ kind }: HandlerEffect, step: Step, message: SentMessage) => {
    // Only a filter ran, and the step already says that it rejected the message.
    if (kind === 'unchanged' && !hasArrived(message)) return false
    // A store's comparison already shows what changed, in the task's terms.
    if (kind === 'changed' && step.comparison?.rows.every(({ element }) => !element)) return false
    // If the failure is about what a node sent, such as its timing, the receiver is beside the point.
    if (step.link && step.kind === 'send' && !steps.some((other) => other.kind === 'missing')) return false
    if (step === cause || step.passesIf) return true
    if (isClient(message.event.src)) return step.kind === 'deliver'
    // It's no news that a message about something else changed nothing.
    return kind === 'changed' || step.value !== undefined
  }
  const effects = new Map<Step, HandlerEffect>()
  for (const step of steps.toReversed().sort((a, b) => rank(a) - rank(b))) {
    const event = run.trace.events[step.eventId ?? -1]
    if (effects.size === maxEffects || (event?.kind !== 'send' && event?.kind !== 'deliver')) continue
    const message = run.index.sent[event.message] as SentMessage
    // The copies of a duplicated message may have different effects, and a send doesn't say which one it means.
    const [delivery, duplicate] = event.kind === 'deliver' ? [event] : message.deliveries
    if (delivery === undefined || duplicate !== undefined) continue
    // Each delivery is described once, in the last step about it.
    if (steps.slice(steps.indexOf(step) + 1).some(({ eventId }) => eventId === delivery.id)) continue
    const handler = handlers.get(delivery.id)
    const effect = handler && describeHandler(handler, message, listSubjects(step.value ?? value, run), run)
    if (effect && isRelevant(effect, step, message)) effects.set(step, effect)
  }
  return effects
}

/** Variables hold a store entry's key and value, not its ID. */
function listSubjects(value: Value | undefined, { index }: Run): string[] {
  if (value === undefined) return []
  const parts = Object.values(index.replicaState.get(valueKey(value))?.record ?? { value })
  return parts.flatMap((part) => [String(part), JSON.stringify(part)])
}

function describeHandler(
  { node, at, changes, sends, end }: CodeStep,
  { event: { src, body } }: SentMessage,
  subjects: string[],
  { trace }: Run,
): HandlerEffect | undefined {
  if (end === undefined || end.accuracy === 'mixed' || changes.length > maxRecordedChanges) return undefined
  // Many client requests are reads, which aren't meant to change anything.
  if (changes.length === 0)
    return end.accuracy === 'complete' && !isClient(src)
      ? { kind: 'unchanged', node, lastLine: end.line }
      : undefined
  const bodies = sends
    .map(({ eventId }) => trace.events[eventId])
    .map((sent) => sent?.kind === 'send' && sent.body)
  const isInMessage = (text = '') => [body, ...bodies].some((other) => containsValue(other, Number(text)))
  const isAboutSubject = ({ parts }: Summary) =>
    parts.some(({ path, from = '', to = '' }) => [...path, from, to].some((text) => subjects.includes(text)))
  const isNoise = (summary: Summary) => {
    const { path, from, to } = summary.change
    // A step already says that a client wrote the value, so storing it is no news.
    if (isClient(src) && from === undefined && isAboutSubject(summary)) return true
    const isCounter = path.length === 1 && Number(to) === Number(from) + 1
    const isCurrentTime = Math.abs(Number(to) - at) < 1
    return (isCounter || isCurrentTime) && !isInMessage(to)
  }
  const score = (summary: Summary) => 2 * Number(isAboutSubject(summary)) + Number(isUpdate(summary.change))
  const all = summarizeChanges(changes.map(({ line: _, ...change }) => change))
  const relevant = all.filter((summary) => !isNoise(summary)).sort((a, b) => score(b) - score(a))
  // Among many changes, two arbitrary ones would suggest that they matter.
  const candidates = relevant.length > 2 * maxChanges ? relevant.filter(isAboutSubject) : relevant
  const shown = candidates.slice(0, maxChanges).map(({ change }) => change)
  return shown.length === 0
    ? undefined
    : { kind: 'changed', node, changes: shown, omitted: all.length - shown.length }
}

/** `parts` are the recorded changes that `change` stands for. */
type Summary = { change: StateChange; parts: VariableChange[] }

/** One change for each value that was added, removed or updated. */
function summarizeChanges(changes: VariableChange[]): Summary[] {
  const resized = changes.filter((change) => isUpdate(change) && isList(change.to))
  // Removing an array's first element changes every index, so such an array is described by its length.
  const shifted = resized.filter((array) =>
    changes.some((change) => isUpdate(change) && isWithin(change, array)),
  )
  // A value that became an object, or stopped being one, is one change as well.
  const replaced = changes.filter(
    (change) => isUpdate(change) && (change.from === 'Object' || change.to === 'Object'),
  )
  const wholes = [...shifted, ...replaced]
  const outermost = [...new Set([...wholes, ...dropImpliedChanges(changes)])].filter(
    (change) => !wholes.some((whole) => isWithin(change, whole)),
  )
  return outermost.map((change) => {
    const parts = changes.filter((part) => part === change || isWithin(part, change))
    if (isUpdate(change)) return { change, parts }
    const value = { [change.to === undefined ? 'from' : 'to']: formatWhole(change, parts) }
    const owner = resized.find((list) => isChild(change, list))
    return {
      change: owner ? { path: owner.path, ...value, isMember: true } : { path: change.path, ...value },
      parts,
    }
  })
}

/** A value that was added or removed together with its parts: `{seq: 1, values: [7]}`. */
function formatWhole(whole: VariableChange, parts: VariableChange[]): string {
  const text = whole.to ?? whole.from ?? ''
  const entries = parts
    .filter((part) => isChild(part, whole))
    .map((part) => (isList(text) ? '' : `${part.path.at(-1)}: `) + formatWhole(part, parts))
  if (entries.length === 0) return text
  return isList(text) ? `[${entries.join(', ')}]` : `{${entries.join(', ')}}`
}

const isUpdate = ({ from, to }: VariableChange) => from !== undefined && to !== undefined

const isList = (text = '') => /^(Set|Array)\(/.test(text)

const isWithin = ({ path }: VariableChange, outer: VariableChange) =>
  path.length > outer.path.length && outer.path.every((key, depth) => path[depth] === key)

const isChild = (change: VariableChange, outer: VariableChange) =>
  change.path.length === outer.path.length + 1 && isWithin(change, outer)
