import { type Finding, formatNumber, formatTime, formatValue, holds, pluralize, type Run } from '#checks'
import { gammaTail } from '#statistics'
import { fewestGaps, newsEveryMs, normalModel, tolerance } from '../bounds.ts'
import { recordIn } from './heartbeats.ts'
import { mean, type Reading, type Rules, replay, rightReplay, rightRules } from './replay.ts'

export function phiFits(run: Run): Finding {
  const wrong = rightReplay(run).readings.find((reading) => !fits(reading))
  return wrong === undefined ? holds : failure(wrong)
}

/** Evidence for a mistake: some φ is wrong, and all are what one of these changes to the rules makes them. */
export function explainedBy(run: Run, how: string, ...changes: Partial<Rules>[]): string | undefined {
  const wrong = rightReplay(run).readings.find((reading) => !fits(reading))
  if (wrong === undefined) return undefined
  const isExplained = changes.some((change) =>
    replay(run, { ...rightRules, ...change }).readings.every((one) => fits(one)),
  )
  return isExplained ? `${mismatch(wrong)} Every φ in the run is what comes out if ${how}.` : undefined
}

export function normalPhiFits(run: Run): Finding {
  const { readings } = rightReplay(run)
  const unanswered = run.index.operations.find(({ reply }) => reply?.body.type !== 'suspicion_ok')
  if (unanswered !== undefined) {
    const { node, reply, invokedAt: at } = unanswered
    return {
      kind: 'fails',
      at,
      message: `${node} was asked for the normal model at ${formatTime(at)}, and answered ${formatValue(reply?.body)}.`,
    }
  }
  for (const reading of readings) {
    const given =
      typeof reading.given === 'number' ? Math.min(reading.given, normalModel.upTo) : reading.given
    // "The standard deviation" may divide by n or by n − 1.
    const allowed = [normalPhi(reading, 0), normalPhi(reading, 1)]
    if (!allowed.some((expected) => fits({ given, expected }, normalModel.tolerance)))
      return failure({ ...reading, expected: allowed[0] })
  }
  return holds
}

function normalPhi({ heard, at, expected }: Reading, correction: 0 | 1): number | undefined {
  if (heard === undefined || heard.gaps.length < fewestGaps) return expected
  const usual = mean(heard.gaps)
  const squares = heard.gaps.reduce((sum, gap) => sum + (gap - usual) ** 2, 0)
  const deviation = Math.max(
    normalModel.leastDeviationMs,
    Math.sqrt(squares / (heard.gaps.length - correction)),
  )
  const z = (at - heard.at - usual) / deviation
  const tail = gammaTail(0.5, (z * z) / 2) / 2
  return Math.min(normalModel.upTo, -Math.log10(z > 0 ? tail : 1 - tail))
}

export function suspectsFit({ index, trace }: Run): Finding {
  for (const { node, request, reply } of index.operations) {
    if (reply?.body.type !== 'suspicion_ok') continue
    const { suspects } = reply.body
    const phi = recordIn(reply.body.phi) ?? {}
    const over = (peer: string) => Number(phi[peer] ?? 0) - Number(request.threshold)
    const expected = trace.plan.nodes.filter((peer) => over(peer) > 0)
    // A φ that was rounded to the threshold may have been over it.
    const listed = Array.isArray(suspects) ? suspects.filter((peer) => over(String(peer)) !== 0) : undefined
    if (listed?.length === expected.length && expected.every((peer) => listed.includes(peer))) continue
    return {
      kind: 'fails',
      at: reply.at,
      message: `The suspects should be ${formatValue(expected)} by ${node}'s own φ and threshold ${formatValue(request.threshold)} at ${formatTime(reply.at)}, but it answered ${formatValue(suspects)}.`,
    }
  }
  return holds
}

export function newsIsPassedOn(run: Run): Finding {
  const { nodes, until } = run.trace.plan
  const { news } = rightReplay(run)
  const everyMs = (until * nodes.length * (nodes.length - 1)) / news
  if (everyMs <= newsEveryMs) return holds
  const seen = news === 0 ? 'never did' : `did every ${formatTime(everyMs)}`
  return {
    kind: 'fails',
    message: `News of one node should reach another every ${formatTime(newsEveryMs)} on average, and ${seen}.`,
  }
}

/** A φ of 0 for a node that one hasn't heard of does no harm. */
function fits(
  { given, expected }: Pick<Reading, 'given' | 'expected'>,
  { share, amount } = tolerance,
): boolean {
  if (expected === undefined) return given === undefined || given === 0
  return typeof given === 'number' && Math.abs(given - expected) <= Math.max(amount, share * expected)
}

/** The peer is named first: the chart of the run is about the first node named. */
function mismatch({ node, peer, at, given, expected }: Reading): string {
  const said = typeof given === 'number' ? formatNumber(given) : formatValue(given)
  return `φ of ${peer} should be ${expected === undefined ? 'left out' : formatNumber(expected)} on ${node} at ${formatTime(at)}, but it answered ${said}.`
}

function failure(reading: Reading): Finding {
  const { node, peer, at, heard } = reading
  if (heard === undefined) return { kind: 'fails', at, message: mismatch(reading) }
  const { gaps, entry, from } = heard
  const usual =
    gaps.length < fewestGaps ? `fewer than ${fewestGaps}` : `with a mean of ${formatTime(mean(gaps))}`
  const chain = [
    `${node} got its last news of ${peer}, ${formatValue(entry)}, from ${from} at ${formatTime(heard.at)}.`,
    `${node} should then hold ${pluralize(gaps.length, 'gap')} of that generation, ${usual}.`,
    `${node} was asked ${formatTime(at - heard.at)} later, at ${formatTime(at)}.`,
  ]
  return { kind: 'fails', at, message: mismatch(reading), chain }
}
