import {
  type CodeStep,
  dropImpliedChanges,
  type VariableChange,
} from '../../runtime/sandbox/recording/code-recording.ts'
import { isClient, type Value, valueKey } from '../../simulator/protocol/message.ts'
import { containsValue, type SentMessage } from '../../simulator/trace/trace-index.ts'
import type { Run } from '../checks/run.ts'
import { findCauseStep, type HandlerEffect, type StateChange, type Step } from '../checks/steps.ts'
import type { CheckResult } from './report.ts'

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
  const rank = (step: Step) => (step === cause ? 0 : step.link ? 1 : 2)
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
    if (effect !== undefined) effects.set(step, effect)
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
  const isAboutSubject = ({ path, from = '', to = '' }: StateChange) =>
    [...path, from, to].some((text) => subjects.includes(text))
  const isNoise = (change: StateChange) => {
    const { path, from, to } = change
    // A step already says that a client wrote the value, so storing it is no news.
    if (isClient(src) && from === undefined && isAboutSubject(change)) return true
    const isCounter = path.length === 1 && Number(to) === Number(from) + 1
    const isCurrentTime = Math.abs(Number(to) - at) < 1
    return (isCounter || isCurrentTime) && !isInMessage(to)
  }
  const isUpdate = ({ from, to }: StateChange) => from !== undefined && to !== undefined
  const score = (change: StateChange) => 2 * Number(isAboutSubject(change)) + Number(isUpdate(change))
  const all = summarizeChanges(changes)
  const relevant = all.filter((change) => !isNoise(change)).sort((a, b) => score(b) - score(a))
  // Among many changes, two arbitrary ones would suggest that they matter.
  const candidates = relevant.length > 2 * maxChanges ? relevant.filter(isAboutSubject) : relevant
  const shown = candidates.slice(0, maxChanges)
  return shown.length === 0
    ? undefined
    : { kind: 'changed', node, changes: shown, omitted: all.length - shown.length }
}

/** One change for each value that was added, removed or updated. */
function summarizeChanges(changes: VariableChange[]): StateChange[] {
  const isWithin = (path: string[], outer: string[]) =>
    path.length > outer.length && outer.every((key, depth) => path[depth] === key)
  const listParts = (outer: string[]) =>
    changes.filter(({ path }) => path.length === outer.length + 1 && isWithin(path, outer))
  const resized = changes.filter(({ from, to }) => from !== undefined && /^(Set|Array)\(/.test(to ?? ''))
  // Removing an array's first element changes every index, so such an array is described by its length.
  const shifted = resized.filter(({ path: outer }) =>
    changes.some(({ path, from, to }) => from !== undefined && to !== undefined && isWithin(path, outer)),
  )
  const others = dropImpliedChanges(changes).filter(
    ({ path }) => !shifted.some((array) => isWithin(path, array.path)),
  )
  return [
    ...shifted,
    ...others.map((change): StateChange => {
      const { path, from, to } = change
      if (from !== undefined && to !== undefined) return change
      const side = to === undefined ? 'from' : 'to'
      const value = { [side]: formatWhole(change, listParts) }
      const owner = resized.find(
        (other) => other.path.length === path.length - 1 && isWithin(path, other.path),
      )
      return owner ? { path: owner.path, ...value, isMember: true } : { path, ...value }
    }),
  ]
}

/** A value that was added or removed together with its parts: `{seq: 1, values: [7]}`. */
function formatWhole(
  { path, from, to }: VariableChange,
  listParts: (path: string[]) => VariableChange[],
): string {
  const text = to ?? from ?? ''
  const isList = /^(Set|Array)\(/.test(text)
  const parts = listParts(path).map(
    (part) => (isList ? '' : `${part.path.at(-1)}: `) + formatWhole(part, listParts),
  )
  if (parts.length === 0) return text
  return isList ? `[${parts.join(', ')}]` : `{${parts.join(', ')}}`
}
