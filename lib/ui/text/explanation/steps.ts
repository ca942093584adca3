import { formatValue } from '../../../grading/checks/format.ts'
import type { CheckResult } from '../../../grading/grade/report.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import type { FocusedLink, NetworkView } from '../network/network.ts'
import { toPayloadValue } from '../network/transmissions.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'
import type { DiagramAnchor } from '../space-time/diagram.ts'

/** A sentence of why a check failed, with the moment, the node and the edge that it speaks of. */
export type ExplanationStep = {
  text: string
  at: number
  node: string | undefined
  focus: FocusedLink | undefined
}

/** Why a check failed, on the run that shows it. */
export type FailureExplanation = {
  check: CheckResult
  steps: ExplanationStep[]
  /** When the run is wrong for the first time, what the check says of that, and the step that shows it best. */
  violation: ExplanationStep & { step: number | undefined }
  /** The value that it is about, if it is about one. */
  value: PropagatedValue | undefined
}

/**
 * Finds in the trace what the sentences of a failed check speak of. They name nodes, values and times as people write
 * them, so that a time stands for the event that it was rounded from.
 */
export function buildExplanation(check: CheckResult, network: NetworkView): FailureExplanation {
  const { trace, propagation } = network
  const told = readStep(check.message, trace, trace.end.at)
  let last = check.at ?? told.at
  const steps = check.chain.map((text) => {
    const step = readStep(text, trace, last)
    last = step.at
    return step
  })
  const silence = steps.findLastIndex(({ focus }) => focus?.unsent)
  const culprit = steps[silence]
  const at = Math.max(check.at ?? told.at, culprit?.at ?? 0)
  // Whoever ended the run is to blame, whomever else its error names.
  const ender =
    'node' in trace.end && trace.end.node !== '' && at >= trace.end.at ? { node: trace.end.node } : {}
  const end =
    culprit === undefined
      ? { ...told, at, step: findStepIndexAt(steps, at), ...ender }
      : { ...told, at, node: culprit.node, focus: culprit.focus, step: silence }
  const words = [...check.chain, check.message].join(' ')
  return {
    check,
    steps,
    violation: end,
    value:
      valueIn(words.replace(quoted, ''), propagation.values) ??
      valueIn(words, propagation.values) ??
      valueSent(end, network),
  }
}

/** A message quoted whole, or its beginning: what it is about is seldom the first value in it. */
const quoted = /\{"(?:[^{}…]|\{[^{}…]*\})*(?:\}|…)/g

/** The step that is told at a moment: the last that has happened by then. */
export function findStepIndexAt(steps: ExplanationStep[], at: number): number | undefined {
  const found = steps.findLastIndex((step) => step.at <= at)
  return found === -1 ? undefined : found
}

/** The moments that a drawing of the run must not leave out: each step, and where it goes wrong. */
export function getDiagramAnchors({ steps, violation: wrong }: FailureExplanation): DiagramAnchor[] {
  return [...steps, wrong].map(({ at, focus }) => ({ at, link: focus?.unsent ? undefined : focus }))
}

function readStep(text: string, trace: Trace, before: number): ExplanationStep {
  const nodes = [...text.matchAll(/\b[nc]\d+\b/g)].map(([name]) => name)
  // A value may name nodes that this run doesn't have.
  const [first] = nodes.filter((name) => trace.plan.nodes.includes(name))
  return { text, at: timeIn(text, nodes, trace) ?? before, node: first, focus: focusIn(text) }
}

/** The last moment that a sentence names is the one at which all that it tells has happened. */
function timeIn(text: string, names: string[], { events }: Trace): number | undefined {
  const [, number, unit] = [...text.matchAll(moment)].at(-1) ?? []
  if (number === undefined) return undefined
  const scale = unit === 's' ? 1000 : 1
  const told = Number(number.replaceAll(',', '')) * scale
  const rounding = (unit === 's' ? 0.005 : 0.05) * scale
  const score = (event: TraceEvent) => names.filter((name) => takesPart(event, name)).length
  let best: TraceEvent | undefined
  for (const event of events) {
    if (event.at > told + rounding + tiny) break
    if (event.at < told - rounding - tiny) continue
    if (best === undefined || score(event) >= score(best)) best = event
  }
  return best?.at ?? told
}

const moment = /\b(?:at|by|from|until|since|to) ([\d,]+(?:\.\d+)?) (ms|s)\b/gi
/** What sums of fractions may be off. */
const tiny = 1e-6

function takesPart(event: TraceEvent, name: string): boolean {
  if ('node' in event) return event.node === name
  return 'src' in event && (event.src === name || event.dest === name)
}

/** From whom to whom a sentence says that a message went, or should have gone. */
function focusIn(text: string): FocusedLink | undefined {
  const [, partial, ignored] = /\b(n\d+) sent\b.*\bnone to (n\d+)\b/.exec(text) ?? []
  if (partial !== undefined && ignored !== undefined) return { from: partial, to: ignored, unsent: true }
  const [, sender, negation, receiver] =
    /\b(n\d+) (never |did not )?(?:sent|(?<=not )send|told|tell)\b.*?\bto (n\d+)\b/.exec(text) ?? []
  if (sender !== undefined && receiver !== undefined)
    return { from: sender, to: receiver, unsent: negation !== undefined }
  const [, silent, neglected] = /\b(n\d+) sent (n\d+) nothing\b/.exec(text) ?? []
  if (silent !== undefined && neglected !== undefined) return { from: silent, to: neglected, unsent: true }
  const [, to, from] = /\b(n\d+)\b.*?\bfrom (n\d+)\b/.exec(text) ?? []
  return from === undefined || to === undefined ? undefined : { from, to, unsent: false }
}

/** The value that a text names first, written as checks write it; what a store holds it may name without its key. */
function valueIn(text: string, values: PropagatedValue[]): PropagatedValue | undefined {
  let first: { value: PropagatedValue; place: number } | undefined
  for (const value of values) {
    const held = typeof value.value === 'string' ? value.value.split(' = ')[1] : undefined
    for (const name of [formatValue(value.value), ...(held === undefined ? [] : [held])]) {
      const place = placeOf(name, text)
      if (place !== -1 && (first === undefined || place < first.place)) first = { value, place }
    }
  }
  return first?.value
}

/** The value in the message that a sentence speaks of, where it names none itself. */
function valueSent(
  { at, focus }: ExplanationStep,
  { trace, index, propagation }: NetworkView,
): PropagatedValue | undefined {
  const sent = index.serverMessages.find(
    ({ event }) => event.at === at && event.src === focus?.from && event.dest === focus.to,
  )
  return propagation.values.find(({ value }) =>
    containsValue(sent?.event.body, toPayloadValue(value, trace.plan)),
  )
}

/** A number is not looked for inside longer ones, names of nodes, lengths of time, or counts of what runs consist of. */
function placeOf(name: string, text: string): number {
  if (!/^-?[\d.]+$/.test(name)) return text.indexOf(name)
  return text.search(
    new RegExp(`(?<![\\w.,])${name.replace('.', '\\.')}(?!\\w|[.,]\\d| (?:m?s|${counted})\\b)`),
  )
}

const counted =
  'nodes|others|peers|values|elements|messages|forwards|sends|requests|runs|rounds|edges|times|checks'
