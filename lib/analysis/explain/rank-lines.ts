import type { CodeLine, CodeStep } from '../../runtime/program/code-recording.ts'
import { startupLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { type RankContext, weigh } from './rank-calls.ts'
import type { IndexedLine } from './source-index.ts'

/** What makes a line worth one of the few rows below a picture. */
const lineWeights = {
  ran: 3,
  sameFunction: 1.5,
  timer: 2.5,
  wroteInput: 3,
  constant: 2.5,
  definition: 1.5,
  dependency: 1,
  ranInOrigin: 1,
  leadsUp: 1.5,
  ranInCited: 1.5,
  namesVariable: 0.5,
  decision: 1,
  mutation: 1,
  number: 1.5,
  arithmetic: 0.5,
  wraps: -0.5,
  boilerplate: -3,
  punctuation: -6,
}

/** The share of its neighbors' scores that a line gets, because code reads better in runs than scattered. */
const neighborShare = 0.15

/** A callback makes sense only together with the lines that registered it. */
const maxLeadUp = 4

const patterns = {
  decision: /\b(if|for|while)\s*\(|\s(\?|[<>]=?|[!=]==?|&&|\|\|)\s|\.(filter|some|every|sort|slice)\(/,
  mutation: /^(?!const |let ).*(\s[-+]?=\s|\+\+|\.(set|delete|clear|push|splice)\()/,
  number: /(?<![\w$.])([2-9]|\d[\d_]+)\b/,
  arithmetic: /\s[-+*/%]=?\s|\+\+|Math\./,
  constant: /([\w$]+)(?:: \w+)? = [\d_.]+(?: [*/] [\d_.]+)*;?$/,
  definition: /^(?:const|let) ([\w$]+)/,
  boilerplate:
    /^(import|export default|type|interface)\b|^return \{ type: '' \};?$|^(try|\} (else|catch.*)) \{$|^\w+$|= (new \w+(<.*>)?\(\)|\[\]|\{\});?$/,
}

/** The program's lines, from the most to the least likely to explain what `call` did. Blank lines and comments are left out. */
export function rankLines(call: CodeStep, { subject, calls, cited }: RankContext): IndexedLine[] {
  const { source } = calls
  const toLines = (items: { line?: CodeLine | undefined }[]) =>
    source.expand(items.flatMap(({ line }) => line ?? []))
  const ranIn = (others: (CodeStep | undefined)[]) =>
    source.expand(others.flatMap((other) => other?.lines ?? []))
  const inputs = calls.findInputs(call)
  const fired = calls.firedTimer(call)
  const ran = ranIn([call])
  const functions = new Set(
    call.activity === startupLabel ? [] : [...ran].map(({ file, owner }) => `${file} ${owner}`),
  )
  // If something never happened, a timer from startup may be too slow.
  const timers = calls
    .timersOf(call.node)
    .filter(
      (timer) =>
        timer === fired ||
        timer.setBy === call ||
        (subject.cause?.kind === 'missing' && timer.setBy.activity === startupLabel),
    )
  const timerLines = new Set(timers.flatMap(({ line }) => (line && source.get(line)) ?? []))
  const names = new Set([...ran, ...timerLines].flatMap(({ words }) => words))
  const variables = [...calls.stateOf(call).variables.parts.keys()].filter((name) => names.has(name))
  const wroteInput = toLines(inputs.map(({ edit }) => edit))
  const [ranInOrigin, ranInCited] = [ranIn([findOrigin(call, calls)]), ranIn(cited)]
  const dependencies = source.findDefinitions(names)
  const indirectNames = new Set([...names, ...[...dependencies, ...ranInCited].flatMap(({ words }) => words)])
  const [first] = call.lines

  const lines = source.lines.filter(({ code }) => code !== '')
  const scores = lines.map((line) => {
    const { code, file, owner } = line
    const isInFunction = functions.has(`${file} ${owner}`)
    const isElsewhere = !ran.has(line)
    const isUsed = (pattern: RegExp, among = names) =>
      isElsewhere && !isInFunction && among.has(pattern.exec(code)?.[1] ?? '')
    return weigh(lineWeights, {
      ran: ran.has(line),
      decision: patterns.decision.test(code),
      sameFunction: isInFunction,
      timer: timerLines.has(line),
      constant: isUsed(patterns.constant, indirectNames),
      definition: isUsed(patterns.definition),
      wroteInput: isElsewhere && wroteInput.has(line),
      ranInOrigin: isElsewhere && ranInOrigin.has(line),
      leadsUp:
        isElsewhere &&
        first?.file === file &&
        first.line - maxLeadUp <= line.line &&
        line.line < first.line &&
        (ranInOrigin.has(line) || isInFunction),
      ranInCited: isElsewhere && ranInCited.has(line),
      namesVariable: variables.some((name) => line.words.includes(name)),
      arithmetic: patterns.arithmetic.test(code),
      dependency: isElsewhere && dependencies.has(line),
      mutation: patterns.mutation.test(code),
      number: patterns.number.test(code),
      wraps: code.length > 68,
      punctuation: !/\w/.test(code),
      boilerplate: patterns.boilerplate.test(code),
    })
  })
  const getScore = (index: number) =>
    (scores[index] ?? 0) + neighborShare * ((scores[index - 1] ?? 0) + (scores[index + 1] ?? 0))
  return [...lines.keys()]
    .sort((a, b) => getScore(b) - getScore(a))
    .map((index) => lines[index] as IndexedLine)
}

/** The call that this one continues: the one that set its timer, or sent the message or the request that it answers. */
function findOrigin(call: CodeStep, calls: CallIndex): CodeStep | undefined {
  const { run } = calls
  const trigger = run.trace.events[call.eventId ?? -1]
  if (trigger?.kind !== 'deliver') {
    const setBy = calls.firedTimer(call)?.setBy
    return setBy?.activity === startupLabel ? undefined : setBy
  }
  const message = run.messageOf(trigger)
  const origin = calls.callOf((message.isReply ? run.triggerOf(message).message : message)?.event)
  return origin === call ? undefined : origin
}
